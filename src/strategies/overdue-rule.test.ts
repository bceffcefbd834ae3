import { createHash } from 'node:crypto';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../apps/cli/command.fixture.ts';
import { deriveKey } from '../base/random/index.ts';
import { star } from '../graph/generators/index.ts';
import overdue from './builtin/overdue.ts';
import overdueBetweenness from './builtin/overdue_betweenness.ts';
import overdueReach from './builtin/overdue_reach.ts';
import timetable from './builtin/timetable.ts';
import { createLearnerFactory } from './learner.ts';

/** Returns the learner of a node with three neighbors, and a function that returns their weights in a round. */
function begin(strategy, ofNeighbors = {}) {
  const measures = Object.fromEntries(
    Object.entries(ofNeighbors).map(([name, values]) => [
      name,
      Float64Array.of(...values, 0, 0, 0),
    ]),
  );
  const origin = { parameters: { patience: 0.4 }, measures, attributes: {}, numbers: null };
  const learner = createLearnerFactory(strategy, origin)(star(4));
  learner.begin(new Float64Array(4), deriveKey([1]));
  function weigh(round) {
    const weights = new Float64Array(3);
    learner.weigh(0, 0, round, weights);
    return [...weights].map((weight) => Number(weight.toPrecision(4)));
  }
  return { learner, weigh };
}

test('a weight grows with the silence, and falls with each unanswered call until a message arrives', () => {
  const { learner, weigh } = begin(overdue);
  for (const slot of [0, 0, 0, 1, 1]) learner.call(slot);
  learner.receive(0, 1, 0, 4, new Float64Array(0), 0);
  assert.equal(weigh(5), [0.32, 1, 5]);
});

test('every fourth round ignores the unanswered calls to the next neighbor', () => {
  const { learner, weigh } = begin(overdue);
  for (const slot of [0, 1, 2]) learner.call(slot);
  assert.equal([4, 6, 8, 12, 16].map(weigh), [
    [1.6, 4, 1.6],
    [2.4, 2.4, 2.4],
    [3.2, 3.2, 8],
    [12, 4.8, 4.8],
    [6.4, 16, 6.4],
  ]);
});

const REACH = { degree: [1, 5, 19], commonNeighbors: [0, 2, 2] };

test('overdue_reach weighs by (the nodes that only the neighbor reaches + 0.1) ^ 0.75', () => {
  assert.equal(begin(overdueReach, REACH).weigh(1), [0.1778, 1.744, 8.037]);
});

test('overdue_betweenness adds 3 % of the highest betweenness, and is overdue if all are 0', () => {
  const weigh = (betweenness) => begin(overdueBetweenness, { betweenness }).weigh(2);
  assert.equal(weigh([0, 0.1, 0.5]), [0.03, 0.23, 1.03]);
  assert.equal(weigh([0, 0, 0]), [2, 2, 2]);
});

test('timetable prefers the planned neighbor up to round 31, and is otherwise overdue_reach', () => {
  const { weigh } = begin(timetable, { ...REACH, plannedRounds: [1, 2 ** 30, 0] });
  const highest = (round) => weigh(round).indexOf(Math.max(...weigh(round)));
  assert.equal([1, 2, 31].map(highest), [0, 2, 1]);
  for (const round of [2, 32, 33, 63])
    assert.equal(weigh(round), begin(overdueReach, REACH).weigh(round));
});

const FOUR = '--algorithm overdue,overdue_reach,overdue_betweenness,timetable';

function simulate(graph, flags) {
  return inFolder({}, async (results) => {
    const line = `${FOUR} --start source --redraw run --seed 1 --history none ${flags}`;
    await gossip('run', graph, ...line.split(' '), '--results', results);
    return JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
  });
}

test('all four recover from a long partition', async () => {
  const flags = '--partition 0.5@1-30 --max-rounds 100 --repetitions 3';
  const runs = await simulate('examples/gnutella.yaml', flags);
  assert.equal(
    runs.map(({ converged }) => converged),
    Array(12).fill(true),
  );
});

// Ids do not cover built-in code, so stored results verify only as long as these runs stay the same.
test('the released runs do not change', async () => {
  const hash = createHash('sha256');
  for (const loss of [0, 0.3]) {
    const runs = await simulate(KARATE, `--loss ${loss}`);
    assert.is(runs.length, 120);
    for (const run of runs)
      hash.update(`${[run.num_rounds, run.useful, run.max_load, run.traffic]};`);
  }
  assert.is(hash.digest('hex').slice(0, 16), '664df2899aa89d66');
});

test.run();
