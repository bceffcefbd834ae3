import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ComparedSchema } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  maxLastRound,
  parseIntegerParam,
  standingAt,
  standingsText,
  standingText,
  toShownExecutions,
} from './executions.ts';

const ALL = ['default', 'default_memory'].map((algorithm, index) =>
  create(ComparedSchema, {
    algorithm,
    contestant: { folder: `${algorithm}-1`, graph: 'karate', execution: 1 },
    runs: [1, 2],
    rounds: [5 - 2 * index, 4],
    converged: [true, false],
  }),
);

test('all contestants show the same run, and link to the round shown', () => {
  const shown = toShownExecutions(ALL, 1);
  assert.is(
    standingsText(shown, 4),
    'Default strategy: round 4; Default with memory: converged after 3 rounds',
  );
  assert.is(
    standingsText(toShownExecutions(ALL, 2), 9).match(/not converged after 4 rounds/g)!.length,
    2,
  );
  assert.is(
    shown[1].runLink(4),
    '#/run?simulation=default_memory-1&graph=karate&execution=1&run=1&round=3',
  );
  assert.is(new Set(shown.map(({ color }) => color)).size, 2);
});

test('an epidemic ends, but a strategy with a parameter beta converges', () => {
  const fields = { protocol: 'sir', beta: '0.2' };
  const [epidemic, strategy] = ALL.map((compared) => ({ ...compared, fields }));
  assert.match(standingsText(toShownExecutions([epidemic], 1), 9), /: ended after 5 rounds$/);
  assert.match(standingsText(toShownExecutions([strategy], 1), 9), /: converged after 3 rounds$/);
});

test('an unfinished run has no last round', () => {
  const [first] = toShownExecutions(ALL, 7);
  assert.is(first.last, null);
  assert.is(standingsText([first], 3), 'Default strategy: round 3');
});

test.run();

test('each run stops at its last round', () => {
  const texts = (round: number) =>
    [5, 3, 1].map((last) => standingText(standingAt(round, last, 'converged')));
  assert.equal(texts(0), ['round 0', 'round 0', 'round 0']);
  assert.equal(texts(2), ['round 2', 'round 2', 'converged after 1 round']);
  assert.equal(texts(3), ['round 3', 'converged after 3 rounds', 'converged after 1 round']);
  assert.equal(texts(9), [
    'converged after 5 rounds',
    'converged after 3 rounds',
    'converged after 1 round',
  ]);
  assert.is(standingAt(9, 5, 'converged').round, 5);
});

test('distinguishes runs that did not converge from runs with an unknown end', () => {
  assert.is(standingText(standingAt(7, 4, 'not converged')), 'not converged after 4 rounds');
  assert.is(standingText(standingAt(7, null, '')), 'round 7');
});

test('playback ends with the longest run', () => {
  assert.is(maxLastRound([3, null, 7, 5]), 7);
  assert.is(maxLastRound([null]), 0);
  assert.is(maxLastRound([]), 0);
});

test('clamps numbers of a URL, and replaces other texts by the default', () => {
  assert.is(parseIntegerParam('3', 0, 9, 0), 3);
  assert.is(parseIntegerParam('30', 0, 9, 0), 9);
  assert.is(parseIntegerParam('0', 1, 9, 4), 1);
  for (const text of [null, '', '-1', '1.5', '1e3', 'x', '99999999999999999999', ' 3']) {
    assert.is(parseIntegerParam(text, 0, 9, 4), 4);
  }
});

test.run();
