import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { transitivity } from '../measures/triangles.ts';
import { rows } from './check-simple.fixture.ts';
import barabasiAlbert from './families/barabasi-albert.ts';
import holmeKim from './families/holme-kim.ts';
import scaleFree from './families/scale-free.ts';
import { type FamilyParameters, generate } from './generate.ts';
import { createGrowingNeighbors } from './growth.ts';

const make = (family: string, parameters: FamilyParameters) =>
  generate({ family, parameters, seed: 1, connect: 'none' }).graph;

/** Returns the number of neighbors that each node had when it was added. */
const earlier = (graph: ReturnType<typeof make>) =>
  rows(graph).map((row, node) => row.filter((neighbor) => neighbor < node).length);

test('adds the requested number of edges per node, or one more by the fraction', () => {
  for (const [family, more] of [
    ['barabasi-albert', {}],
    ['holme-kim', { triangleProbability: 0.7 }],
  ] as const) {
    const whole = earlier(make(family, { ...more, nodeCount: 2000, newEdges: 5 }));
    assert.ok(
      whole.slice(6).every((count) => count === 5),
      family,
    );
    const counts = earlier(make(family, { ...more, nodeCount: 10_000, newEdges: 2.25 })).slice(4);
    assert.ok(
      counts.every((count) => count === 2 || count === 3),
      family,
    );
    // Binomial, level 0.001.
    const rounded = counts.filter((count) => count === 3).length;
    assert.ok(Math.abs(rounded - 2500) < 3.29 * Math.sqrt(2500 * 0.75), `${family}: ${rounded}`);
  }
});

test('puts each new node into a triangle if every second edge closes one', () => {
  const graph = make('holme-kim', { nodeCount: 300, newEdges: 2, triangleProbability: 1 });
  const all = rows(graph);
  for (let node = 4; node < 300; node++) {
    const [a, b] = all[node];
    assert.ok(all[a].includes(b), `${node}`);
  }
  const without = make('holme-kim', { nodeCount: 300, newEdges: 2, triangleProbability: 0 });
  assert.ok(transitivity(without) < transitivity(graph) / 2);
});

test('draws unmarked neighbors uniformly: chi-square, level 0.001', () => {
  const neighbors = createGrowingNeighbors(40, 1);
  for (let other = 1; other < 40; other++) neighbors.join(0, other);
  for (let other = 1; other < 30; other++) neighbors.mark(other, 7);
  const counts = new Array(40).fill(0);
  const draw = sequence(deriveKey([1]));
  for (let i = 0; i < 10_000; i++) counts[neighbors.draw(0, 7, draw)]++;
  const chiSquare = counts.slice(30).reduce((sum, count) => sum + (count - 1000) ** 2 / 1000, 0);
  assert.ok(chiSquare < 27.88, `${chiSquare}, 9 degrees of freedom`);
  neighbors.mark(0, 7);
  assert.is(neighbors.draw(5, 7, draw), -1);
});

test('uses the names of the published system', () => {
  const parameters = { nodeCount: 1000, newEdges: 1.02374, triangleProbability: 0.32258 };
  assert.is(holmeKim.nameOf!(parameters), 'holme-n1000-e1.0237-t0.3226');
  assert.is(barabasiAlbert.nameOf!({ nodeCount: 1000, newEdges: 2 }), 'barab-n1000-e2.0');
  const shares = { alpha: 0.41, beta: 0.54, gamma: 0.05 };
  assert.is(
    scaleFree.nameOf!({ nodeCount: 1000, ...shares, edgeMultiplier: 1.5 }),
    'scale-n1000-a0.41-b0.54-g0.05-e1.5',
  );
});

test('merges a scale-free graph with a share of the next one', () => {
  const count = (edgeMultiplier: number) =>
    make('scale-free', { nodeCount: 5000, alpha: 0.5, beta: 0, gamma: 0.5, edgeMultiplier })
      .edgeCount;
  const [one, half, two] = [1, 1.5, 2].map(count);
  assert.ok(Math.abs((half - one) / (two - one) - 0.5) < 0.03, `${one}, ${half}, ${two}`);
  const parameters = { nodeCount: 100, alpha: 0.5, beta: 0.4, gamma: 0.05 };
  assert.throws(() => make('scale-free', parameters), /add up to 1/);
  assert.throws(
    () => make('scale-free', { ...parameters, beta: 1, alpha: 0, gamma: 0 }),
    /beta must be below 1/,
  );
});

test('rejects too many new edges', () => {
  assert.throws(() => make('barabasi-albert', { nodeCount: 3, newEdges: 2.5 }), /at least 4 nodes/);
  assert.throws(
    () => make('barabasi-albert', { nodeCount: 2 ** 31, newEdges: 4 }),
    /edges are too many/,
  );
});

test.run();
