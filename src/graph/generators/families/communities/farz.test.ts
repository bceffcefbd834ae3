import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../../base/random/index.ts';
import { transitivity } from '../../../measures/triangles.ts';
import { checkSimple } from '../../check-simple.fixture.ts';
import farz from './farz.ts';
import { planted } from './planted.fixture.ts';

const DEFAULTS = { beta: 0.8, alpha: 0.5, gamma: 0.5, phi: 1, epsilon: 1e-7, b: 0 };

/**
 * Networks of 1,000 nodes and phi 10 made by the authors' program (C. Sirocchi, A. Bogliolo: Community-based gossip
 * algorithm for distributed averaging, DAIS 2023; repository ChristelSirocchi/gossip_modularity, MIT). The columns are
 * k, m, beta, alpha, gamma, and the measured values: average and deviation of the degree, modularity, share of edges
 * between communities, transitivity.
 */
const PUBLISHED = [
  [11, 6, 0.8733, 0.8359, 0.3214, 11.324, 10.671, 0.7704, 0.131, 0.3855],
  [5, 7, 0.6657, 0.5132, 0.8107, 13.658, 13.786, 0.4634, 0.3301, 0.2745],
  [23, 8, 0.7262, 0.6493, 0.817, 14.05, 11.033, 0.6741, 0.275, 0.3686],
  [3, 10, 0.74, 0.7268, 0.7327, 19.666, 19.587, 0.3771, 0.2607, 0.3344],
  [6, 6, 0.5718, 0.2793, 0.7603, 11.708, 11.86, 0.4105, 0.4153, 0.2269],
  [6, 9, 0.59, 0.8214, 0.6761, 17.504, 17.252, 0.4273, 0.404, 0.2726],
  [14, 15, 0.894, 0.6998, 0.2461, 26.258, 19.107, 0.8069, 0.1125, 0.5633],
  [24, 10, 0.6883, 0.1385, 0.2728, 17.446, 13.713, 0.6251, 0.3267, 0.299],
];

test('makes graphs like published ones with the same parameters', () => {
  const sums = [0, 0, 0, 0, 0];
  PUBLISHED.forEach(([k, m, beta, alpha, gamma, ...published], i) => {
    const parameters = {
      ...DEFAULTS,
      nodeCount: 1000,
      communityCount: k,
      m,
      beta,
      alpha,
      gamma,
      phi: 10,
    };
    const made = farz.make(parameters, deriveKey([i]));
    checkSimple(made.graph);
    const { degrees, modularity, mixing } = planted(made);
    const average = degrees.reduce((sum, degree) => sum + degree, 0) / 1000;
    const variance = degrees.reduce((sum, degree) => sum + (degree - average) ** 2, 0) / 999;
    const found = [average, Math.sqrt(variance), modularity, mixing, transitivity(made.graph)];
    found.forEach((value, feature) => {
      const ratio = value / published[feature];
      assert.ok(ratio > 0.85 && ratio < 1.15, `network ${i}, feature ${feature}: ${ratio}`);
      sums[feature] += ratio;
    });
  });
  for (const sum of sums) {
    const ratio = sum / PUBLISHED.length;
    assert.ok(ratio > 0.93 && ratio < 1.07, `${sums.map((s) => s / PUBLISHED.length)}`);
  }
});

test('joins similar degrees by gamma, closes triangles by alpha, and evens sizes by phi', () => {
  const make = (change: Partial<typeof DEFAULTS>) =>
    farz.make({ ...DEFAULTS, nodeCount: 600, m: 5, communityCount: 6, ...change }, deriveKey([3]));
  const contrast = ({ graph }: ReturnType<typeof make>) => {
    let sum = 0;
    const degree = (node: number) => graph.offsets[node + 1] - graph.offsets[node];
    for (let node = 0; node < graph.nodeCount; node++) {
      for (let edge = graph.offsets[node]; edge < graph.offsets[node + 1]; edge++)
        sum += Math.abs(degree(node) - degree(graph.neighbors[edge]));
    }
    return sum / graph.neighbors.length;
  };
  const spread = (made: ReturnType<typeof make>) => {
    const { sizes } = planted(made);
    return Math.max(...sizes) - Math.min(...sizes);
  };
  assert.ok(contrast(make({ gamma: 1 })) < contrast(make({ gamma: -0.5 })) / 2);
  assert.ok(transitivity(make({ alpha: 0 }).graph) < transitivity(make({ alpha: 1 }).graph) / 1.5);
  assert.ok(spread(make({ phi: 1000 })) < spread(make({ phi: 1 })) / 2);
  assert.ok(make({ b: 0.2 }).graph.edgeCount > 1.1 * make({}).graph.edgeCount);
});

test('rejects impossible parameters', () => {
  const make = (nodeCount: number, m: number, communityCount: number) =>
    farz.make({ ...DEFAULTS, nodeCount, m, communityCount }, deriveKey([1]));
  assert.throws(
    () => make(20, 10, 2),
    /20 nodes are too few for 10 edges each: lower the parameter "m" below 10/,
  );
  assert.throws(() => make(20, 2, 21), /lower communityCount to 20 or less/);
  checkSimple(make(20, 2, 1).graph);
});

test.run();
