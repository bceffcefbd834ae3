import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraph, simulate } from '../apps/library/index.ts';
import { deriveKey } from '../base/random/index.ts';
import { complete, star } from '../graph/generators/index.ts';
import untold from './builtin/untold.ts';
import untoldBetweenness from './builtin/untold_betweenness.ts';
import { createLearnerFactory } from './learner.ts';

const NOTHING = new Float64Array(0);

/** Returns a learner whose nodes start with the value 9, and a function that returns a node's weights. */
function begin(strategy, graph = star(4), measures = {}) {
  const origin = { parameters: {}, measures, attributes: {}, numbers: null };
  const learner = createLearnerFactory(strategy, origin)(graph);
  learner.begin(new Float64Array(graph.nodeCount).fill(9), deriveKey([1]));
  function weigh(node, value, round) {
    const weights = new Float64Array(graph.offsets[node + 1] - graph.offsets[node]);
    learner.weigh(node, value, round, weights);
    return [...weights];
  }
  return { learner, weigh };
}

/** Compares weights without the factor that breaks ties. */
function assertWeights(actual, expected) {
  const isClose = actual.every(
    (weight, k) => weight >= expected[k] && weight < 1.001 * expected[k],
  );
  assert.ok(isClose, `${actual} is not ${expected}`);
}

test('neighbors are urgent once the value has changed, except the one that brought it', () => {
  const { learner, weigh } = begin(untold);
  assertWeights(weigh(0, 9, 1), [1.25, 1.25, 1.25]);
  learner.receive(0, 1, 9, 2, NOTHING, 5);
  assertWeights(weigh(0, 5, 3), [39, 1.25, 39]);
  learner.receive(0, 0, 5, 3, NOTHING, 5);
  assertWeights(weigh(0, 5, 5), [2.25, 3.25, 63]);
});

test('unanswered calls lower a weight, and the fourth ends the urgency', () => {
  const { learner, weigh } = begin(untold);
  for (const slot of [0, 0, 0, 1, 1, 1, 1]) learner.call(slot);
  assertWeights(weigh(0, 5, 5), [63 / 16, 5.25 / 25, 63]);
});

test('every fourth round ignores the unanswered calls to the next neighbor', () => {
  const { learner, weigh } = begin(untold);
  for (const slot of [0, 1, 2]) learner.call(slot);
  assertWeights(weigh(0, 9, 4), [4.25 / 4, 4.25, 4.25 / 4]);
  assertWeights(weigh(0, 9, 8), [8.25 / 4, 8.25 / 4, 8.25]);
});

test('untold_betweenness multiplies by the betweenness, plus 3 % of the highest', () => {
  const betweenness = Float64Array.of(0, 0.1, 0.5, 0, 0, 0);
  const { weigh } = begin(untoldBetweenness, star(4), { betweenness });
  assertWeights(weigh(0, 9, 1), [0.015 * 1.25, 0.115 * 1.25, 0.515 * 1.25]);
});

test('each node breaks ties in its own order', () => {
  const { weigh } = begin(untold, complete(100));
  const favorites = Array.from({ length: 100 }, (_, node) => {
    const weights = weigh(node, 9, 1);
    const k = weights.indexOf(Math.max(...weights));
    return k < node ? k : k + 1;
  });
  // Independent picks give 63 on average.
  assert.ok(new Set(favorites).size > 50, `${new Set(favorites).size}`);
});

test('both recover from a long partition', async () => {
  const karate = await readGraph(readFileSync('examples/karate.yaml'), 'karate.yaml');
  const { rows } = await simulate(karate, {
    algorithm: ['untold', 'untold_betweenness'],
    start: 'source',
    faults: { partition: { share: 0.5, from: 1, until: 300 } },
    runningFor: 40,
    maxRounds: 310,
    repetitions: 5,
    seed: 1,
  });
  assert.is(rows.filter((row) => row.converged && row.num_rounds >= 300).length, 10);
});

test.run();
