import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { costOf, countNewRuns, planBudget } from './budget.ts';

const ROUNDS = 5.375;
/** The nodes and edges of the examples, of the graphs of e2e/analysis/statistics/best.ts, and of two at the limits. */
const SPARSE = {
  karate: [34, 78],
  gnutella: [1000, 1170],
  'erdos-renyi': [148, 333],
  'holme-kim': [150, 296],
  'random-regular': [150, 300],
  'random-geometric': [120, 570],
  'watts-strogatz': [100, 200],
  hypercube: [128, 448],
  'a mean degree of 16': [1000, 8000],
  'so many nodes that they raise the budget': [100_000, 300_000],
};

/** Returns a plan for each kind of candidate, and a field that has as many of each as the built-in one. */
function plansFor(nodeCount: number, edgeCount: number, runningFor = 0) {
  const planOf = (memory: string, strategy = {}) => ({
    graphs: [{ source: { graph: { nodeCount, edgeCount } } }],
    spec: { runningFor },
    algorithm: { memory, strategy },
  });
  const [fixed, plain, complex] = ['none', 'plain', 'complex'].map((memory) => planOf(memory));
  const learning = planOf('none', { learning: {} });
  const field = [
    ...Array(30).fill(fixed),
    ...Array(87).fill(plain),
    ...Array(87).fill(complex),
    ...Array(10).fill(learning),
  ];
  return { fixed, plain, complex, learning, field };
}

const plansForComplete = (nodes: number, runningFor = 0) =>
  plansFor(nodes, (nodes * (nodes - 1)) / 2, runningFor);

// These numbers decide the trials of a race, so a change to them changes the answer for a seed.
for (const [name, [nodes, edges]] of Object.entries(SPARSE)) {
  test(`only exchanges count on a sparse graph: ${name}`, () => {
    for (const earlier of [0, 100]) {
      const { fixed, plain, complex, learning, field } = plansFor(nodes, edges, earlier);
      const run = 600 + ROUNDS * nodes;
      assert.is(costOf(fixed, ROUNDS), run);
      assert.is(costOf(plain, ROUNDS), run + earlier * nodes);
      assert.is(costOf(complex, ROUNDS), run + earlier * nodes);
      assert.is(costOf(learning, ROUNDS), 600 + 4 * (ROUNDS + earlier) * nodes);

      const growth = earlier === 0 ? 1 : 3;
      assert.is(planBudget(field, ROUNDS, 1), growth * Math.max(1e8, 4 * field.length * run));
      const ofAll = 3 * run + 5 * earlier * nodes;
      assert.is(countNewRuns([fixed, complex, learning], ROUNDS, 50 * ofAll), 50);
      assert.is(countNewRuns([fixed, complex, learning], ROUNDS, 50 * ofAll - 1), 49);
    }
  });
}

test('on a dense graph, memory and learning cost by the degree, and fixed weights do not', () => {
  const [thin, thick, thicker] = [16, 116, 216].map((degree) => plansFor(1000, 500 * degree));
  const added = (plans, kind) => costOf(plans[kind], ROUNDS) - costOf(thin[kind], ROUNDS);
  assert.is(added(thicker, 'fixed'), 0);
  for (const [cheaper, kind] of [
    ['fixed', 'plain'],
    ['plain', 'complex'],
    ['complex', 'learning'],
  ]) {
    assert.ok(added(thick, kind) > added(thick, cheaper), kind);
    assert.is(added(thicker, kind), 2 * added(thick, kind), kind);
  }
});

test('an earlier round costs as much as a counted one', () => {
  for (const kind of ['plain', 'complex', 'learning'])
    assert.is(costOf(plansForComplete(400, 40)[kind], 5), costOf(plansForComplete(400)[kind], 45));
});

test('the budget of a dense graph buys about 4 runs of each candidate', () => {
  const { field } = plansForComplete(1000);
  const ofAll = field.reduce((sum, plan) => sum + costOf(plan, ROUNDS), 0);
  assert.is(Math.round(planBudget(field, ROUNDS, 1) / ofAll), 4);
});

test('a finalist that learns gets fewer new runs on a dense graph, but at least 10', () => {
  const counts = [100, 400, 4000].map((nodes) => {
    const { fixed, learning } = plansForComplete(nodes);
    return countNewRuns([fixed, learning], ROUNDS, 2e7);
  });
  assert.equal(counts, [200, 136, 10]);
});

test('trials that share a cluster share the cost of its earlier rounds', () => {
  const { complex } = plansFor(1000, 2000, 40);
  const drawn = { ...complex, spec: { runningFor: 40, start: 'source', redraw: 'run' } };
  const withFaults = (faults) => ({ ...drawn, graphs: [{ ...complex.graphs[0], faults }] });
  assert.is(costOf(withFaults(null), 5), 600 + (5 + 40 / 4) * 1000);
  assert.is(costOf(withFaults({ outages: [{}], partitions: [] }), 5), costOf(complex, 5));
});

test('the default earlier rounds are never refused', () => {
  const budgetFor = (earlier) => {
    const { fixed, learning } = plansFor(1e6, 4e6, earlier);
    return planBudget([fixed, ...Array(200).fill(learning)], 1, 1);
  };
  assert.ok(budgetFor(40) > 0);
  assert.throws(() => budgetFor(41), /give at most 40 rounds/);
});

test('more edges are no reason to refuse earlier rounds', () => {
  const budgetFor = (edges, earlier) => planBudget(plansFor(1000, edges, earlier).field, ROUNDS, 1);
  assert.throws(() => budgetFor(2000, 7010), /give at most 7,009 rounds/);
  for (const edges of [2000, 9000, 50_000, 499_500]) assert.ok(budgetFor(edges, 7009) > 0);
});

test.run();
