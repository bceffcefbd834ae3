import * as fc from 'fast-check';
import { UndirectedGraph } from 'graphology';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../base/random/index.ts';
import { seededDraw } from '../../base/statistics/seeded-draw.fixture.ts';
import { graphFromEdges } from '../csr.ts';
import { toEdgeList } from '../edge-list.ts';
import { complete } from '../generators/families/complete.ts';
import { erdosRenyi } from '../generators/families/erdos-renyi.ts';
import { ring } from '../generators/families/ring.ts';
import { star } from '../generators/families/star.ts';
import type { Graph } from '../graph.ts';
import { communityProbabilities } from './community-probability.ts';
import { asGraphology, communities, communitySizes, louvain, modularity } from './louvain.ts';
import { roundTo } from './round.ts';
import { clustering, countTriangles, transitivity } from './triangles.ts';

/** Two triangles, 0 1 2 and 3 4 5, joined by the edge 2-3. */
const twoTriangles = graphFromEdges(
  6,
  Uint32Array.of(0, 0, 1, 3, 3, 4, 2),
  Uint32Array.of(1, 2, 2, 4, 5, 5, 3),
);

test('rounds like Python', () => {
  // Values from Python's round(): binary ties, and values that look like ties only in decimals.
  const rounded = [
    [5e-5, 4, 0.0001],
    [0.00015, 4, 0.0001],
    [0.00025, 4, 0.0003],
    [0.03125, 4, 0.0312],
    [0.09375, 4, 0.0938],
    [2.5, 0, 2],
    [-2.5, 0, -2],
    [-0.03125, 4, -0.0312],
    [2.675, 2, 2.67],
    [0.3333333333333333, 4, 0.3333],
    [1234567890.12345, 4, 1234567890.1235],
    [1e22, 4, 1e22],
    [0, 4, 0],
  ];
  for (const [value, decimals, expected] of rounded) {
    assert.is(roundTo(value, decimals), expected, `${value}`);
  }
  assert.is(roundTo(1 / 3, null), 1 / 3);
  fc.assert(
    fc.property(fc.double({ min: 0, max: 1, noNaN: true }), fc.nat(15), (value, decimals) => {
      const exact = roundTo(value, decimals);
      assert.ok(Math.abs(exact - value) <= 0.5 * 10 ** -decimals * (1 + 1e-9));
      assert.is(exact, Number(exact.toFixed(decimals)));
    }),
    { seed: 1, numRuns: 1000 },
  );
});

test('computes transitivity as in closed forms and by counting triangles', () => {
  assert.is(transitivity(complete(7)), 1);
  assert.is(transitivity(star(7)), 0);
  assert.is(transitivity(ring(7)), 0);
  assert.is(transitivity(complete(2)), 0);
  assert.is(transitivity(twoTriangles), 6 / 10);
  const graph = erdosRenyi(60, 0.2, deriveKey([8]));
  const isEdge = (a: number, b: number) =>
    graph.neighbors.subarray(graph.offsets[a], graph.offsets[a + 1]).includes(b);
  let closed = 0;
  let paths = 0;
  for (let a = 0; a < 60; a++) {
    for (let b = 0; b < 60; b++) {
      for (let c = 0; c < a; c++) {
        if (a === b || b === c || !isEdge(a, b) || !isEdge(b, c)) continue;
        paths++;
        if (isEdge(a, c)) closed++;
      }
    }
  }
  assert.is(transitivity(graph), closed / paths);
});

test('computes clustering as the share of joined pairs of neighbors', () => {
  assert.equal(
    [...clustering(twoTriangles, countTriangles(twoTriangles))],
    [1, 1, 1 / 3, 1 / 3, 1, 1],
  );
  assert.equal([...clustering(star(4), countTriangles(star(4)))], [0, 0, 0, 0]);
});

test('numbers communities by their first node, and depends only on the draws', () => {
  assert.equal([...communities(twoTriangles, seededDraw(1))], [0, 0, 0, 1, 1, 1]);
  const graph = erdosRenyi(200, 0.03, deriveKey([2]));
  const partition = communities(graph, seededDraw(3));
  assert.equal(partition, communities(graph, seededDraw(3)));
  let highest = -1;
  for (const community of partition) {
    assert.ok(community <= highest + 1);
    highest = Math.max(highest, community);
  }
  const others = [4, 5, 6, 7, 8, 9].map((seed) => communities(graph, seededDraw(seed)));
  assert.ok(
    others.some((other) => other.join() !== partition.join()),
    'the draws matter',
  );
  const none = graphFromEdges(3, new Uint32Array(0), new Uint32Array(0));
  assert.equal([...communities(none, seededDraw(1))], [0, 1, 2]);
});

test('Louvain finds the same communities in the view of a graph as in a copy in graphology', () => {
  const cases = [fc.integer({ min: 2, max: 400 }), fc.nat()] as const;
  fc.assert(
    fc.property(...cases, (nodeCount, seed) => {
      const graph = erdosRenyi(nodeCount, Math.min(1, 4 / nodeCount), deriveKey([seed]));
      const copy = new UndirectedGraph();
      for (let node = 0; node < nodeCount; node++) copy.addNode(node);
      const { sources, targets } = toEdgeList(graph);
      for (let edge = 0; edge < graph.edgeCount; edge++) copy.addEdge(sources[edge], targets[edge]);
      const [found, expected] = [asGraphology(graph), copy].map((one) =>
        louvain(one, { rng: seededDraw(seed), getEdgeWeight: null }),
      );
      assert.equal(found, expected);
    }),
    { seed: 1, numRuns: 30 },
  );
});

test('computes modularity', () => {
  const partition = Uint32Array.of(0, 0, 0, 1, 1, 1);
  assert.ok(Math.abs(modularity(twoTriangles, partition) - (6 / 7 - 2 * 0.25)) < 1e-12);
  assert.ok(Math.abs(modularity(twoTriangles, new Uint32Array(6))) < 1e-12);
  assert.equal([...communitySizes(partition)], [3, 3]);
});

/** Computes P_j(c(i)) by its definition. */
function share(graph: Graph, partition: Uint32Array, i: number, j: number): number {
  const row = [...graph.neighbors.subarray(graph.offsets[j], graph.offsets[j + 1])];
  return row.filter((node) => partition[node] === partition[i]).length / row.length;
}

test('computes community probabilities by definition, never as 0', () => {
  const graph = erdosRenyi(80, 0.1, deriveKey([6]));
  const partition = Uint32Array.from({ length: 80 }, (_, node) => (node * 7) % 5);
  const exact = communityProbabilities(graph, partition, null);
  const rounded = communityProbabilities(graph, partition, 4);
  for (let i = 0; i < 80; i++) {
    for (let slot = graph.offsets[i]; slot < graph.offsets[i + 1]; slot++) {
      assert.is(exact[slot], share(graph, partition, i, graph.neighbors[slot]));
      assert.is(rounded[slot], roundTo(exact[slot], 4));
    }
  }
  const wide = communityProbabilities(
    star(30),
    Uint32Array.from({ length: 30 }, (_, i) => i),
    1,
  );
  assert.is(wide[29], 1 / 29, 'of a leaf at the center: 0.0 if rounded');
  assert.is(wide[0], 1, 'of the center at a leaf');
});

test.run();
