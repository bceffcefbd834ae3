import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { formatRerunCommand, type Moment, momentText } from './words.ts';

const MOMENT: Moment = {
  position: { round: 3, exchange: null },
  last: 4,
  isWhole: true,
  exchanges: null,
  nodes: 34,
  holding: 30,
  final: 2,
  isMean: false,
  spread: 5,
};

test('describes the moment after a round', () => {
  assert.is(momentText(MOMENT), 'round 3 of 4: 30 of 34 nodes hold 2');
  assert.is(momentText({ ...MOMENT, isWhole: false }), 'round 3: 30 of 34 nodes hold 2');
});

test('describes a moment within a round', () => {
  const within = { ...MOMENT, position: { round: 3, exchange: 5 } };
  assert.is(
    momentText({ ...within, exchanges: 34 }),
    'round 3 of 4, exchange 5 of 34: 30 of 34 nodes hold 2',
  );
  assert.is(momentText(within), 'round 3 of 4, exchange 5: 30 of 34 nodes hold 2');
});

test('for mean, counts nodes within the tolerance only after rounds', () => {
  const mean = { ...MOMENT, isMean: true, final: 50.123456789, spread: 0.25 };
  assert.is(
    momentText(mean),
    'round 3 of 4: 30 of 34 nodes are within the tolerance of 50.1235, spread 0.25',
  );
  const within = { ...mean, position: { round: 3, exchange: 5 } };
  assert.is(momentText(within), 'round 3 of 4, exchange 5: the mean is 50.1235');
});

test('returns the command that runs a simulation again', () => {
  assert.is(
    formatRerunCommand('./results', 'karate-default-1a2b3c4d'),
    'gossip run --from ./results/karate-default-1a2b3c4d/manifest.json',
  );
  assert.is(formatRerunCommand('s3://bucket/', 'a-1'), 'gossip verify s3://bucket/a-1');
  assert.is(
    formatRerunCommand("it's $HOME", 'a'),
    "gossip run --from 'it'\\''s $HOME/a/manifest.json'",
  );
});

test('an epidemic counts its three states, which include the nodes that are down', () => {
  const moment = {
    position: { round: 2, exchange: null },
    last: 5,
    isWhole: true,
    nodes: 10,
    holding: 4,
    active: 3,
  };
  const text = 'round 2 of 5: 6 susceptible, 3 active, 1 stopped';
  assert.is(momentText(moment), text);
  assert.is(
    momentText({ ...moment, affected: { down: Uint8Array.of(3) } }),
    `${text} (of all these, 2 down)`,
  );
});

test.run();
