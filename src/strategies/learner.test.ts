import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../base/random/index.ts';
import { star } from '../graph/generators/index.ts';
import labelPropagation from './builtin/community_label_propagation.ts';
import overdue from './builtin/overdue.ts';
import { createLearnerFactory } from './learner.ts';
import type { Strategy } from './strategy.ts';

const NOTHING = { parameters: {}, measures: {}, attributes: {}, numbers: null };
/** Node 0 with the neighbors 1, 2 and 3, which are in the slots 0, 1 and 2. */
const STAR = star(4);
const KEY = deriveKey([1]);

function learnerOf(strategy: Strategy, origin = {}) {
  return createLearnerFactory(strategy, { ...NOTHING, ...origin })(STAR);
}

test('community_label_propagation takes the most frequent label, and chooses communities uniformly', () => {
  const learner = learnerOf(labelPropagation);
  learner.begin(new Float64Array(4), KEY);
  const reported = new Float64Array(1);
  const weights = new Float64Array(3);
  // By round: the neighbor that node 0 hears, its label, then the label of node 0 and the weights of its neighbors.
  const steps = [
    [1, 1, 3, 1, 1, 1],
    [1, 3, 3, 1 / 2, 1, 1 / 2],
    [3, 2, 2, 1, 1 / 2, 1 / 2],
    [1, 2, 2, 1 / 3, 1 / 3, 1 / 3],
    [2, 9, 2, 1 / 2, 1, 1 / 2],
    [1, 9, 9, 1 / 2, 1 / 2, 1],
    [3, 1, 9, 1 / 2, 1 / 2, 1],
    // All labels are equally frequent, and node 0 keeps its own.
    [2, 5, 9, 1, 1, 1],
  ];
  learner.piggyback(0, 0, 1, reported);
  assert.is(reported[0], 0, 'a node begins with its own number');
  for (const [index, [neighbor, label, own, ...expected]] of steps.entries()) {
    learner.receive(0, neighbor - 1, 0, index + 1, Float64Array.of(label), 0);
    learner.piggyback(0, 0, index + 1, reported);
    learner.weigh(0, 0, index + 1, weights);
    assert.equal([reported[0], ...weights], [own, ...expected], `step ${index}`);
  }
  learner.begin(new Float64Array(4), KEY);
  learner.piggyback(0, 0, 1, reported);
  assert.is(reported[0], 0, 'a new run forgets everything');
});

test('shows each node its own state, and its neighbors by their numbers', () => {
  const seen: unknown[] = [];
  const strategy: Strategy = {
    summary: '',
    parameters: {},
    measures: ['degree'],
    attributes: ['battery'],
    learning: {
      numbers: { told: 1, node: 1, neighbor: 1 },
      hear({ node }, _, neighbor, reported) {
        node.keptForNeighbors[neighbor] = reported[0];
      },
    },
    weigh({ degree, measures, attributes, node }, _, out) {
      const { number, value, round } = node;
      const lists = [node.neighbors, node.lastMet, node.keptForNeighbors, measures.degree];
      seen.push([number, value, round, ...[...lists, attributes.battery].map((one) => [...one])]);
      out.fill(1, 0, degree);
    },
  };
  const learner = learnerOf(strategy, {
    numbers: Float64Array.of(10, 20, 30, 40),
    measures: { degree: Float64Array.of(1, 1, 1, 3, 3, 3) },
    attributes: { battery: Float64Array.of(0.2, 0.3, 0.4, 0.1, 0.1, 0.1) },
  });
  learner.begin(new Float64Array(4), KEY);
  learner.receive(0, 1, 5, 7, Float64Array.of(8), 5);
  learner.weigh(0, 6, 9, new Float64Array(3));
  learner.weigh(3, 4, 9, new Float64Array(3));
  assert.equal(seen, [
    [10, 6, 9, [20, 30, 40], [0, 7, 0], [0, 8, 0], [1, 1, 1], [0.2, 0.3, 0.4]],
    [40, 4, 9, [10], [0], [0], [3], [0.1]],
  ]);
});

test('refuses weights that are negative or infinite, and strategies that do not learn', () => {
  const { learning, ...plain } = labelPropagation;
  const wrong = learnerOf({ ...plain, learning, weigh: (_view, _, out) => void out.fill(-1) });
  wrong.begin(new Float64Array(4), KEY);
  assert.throws(
    () => wrong.weigh(0, 0, 3, new Float64Array(3)),
    /gives neighbor 1 of node 0 the weight -1 in round 3/,
  );
  assert.throws(() => learnerOf(plain), /does not learn/);
});

test('all nodes give a neighbor the same rank, which depends on its whole id and on the run', () => {
  const numbers = Float64Array.of(1, 5, 5 + 2 ** 32, 5 + 2 ** 33);
  const learner = learnerOf(overdue, { numbers });
  learner.begin(new Float64Array(4), KEY);
  const [one, two, three, ...ofCenter] = learner.ranks;
  assert.is(new Set([one, two, three]).size, 3);
  assert.equal(ofCenter, [ofCenter[0], ofCenter[0], ofCenter[0]]);
  learner.begin(new Float64Array(4), deriveKey([2]));
  assert.is.not(learner.ranks[0], one);
  assert.is(learnerOf(labelPropagation).ranks, null);
});

test.run();
