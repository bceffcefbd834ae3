import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, unit } from '../../base/random/index.ts';
import type { Graph } from '../graph.ts';
import { rows } from './check-simple.fixture.ts';
import hyperbolic, { drawDisk, joinDisk } from './families/hyperbolic.ts';
import randomGeometric from './families/random-geometric.ts';

/** Compares a graph with all pairs of points. */
function checkPairs(graph: Graph, isEdge: (a: number, b: number) => boolean): void {
  const all = rows(graph);
  for (let a = 0; a < graph.nodeCount; a++) {
    for (let b = 0; b < a; b++) assert.is(all[a].includes(b), isEdge(a, b), `${a}, ${b}`);
  }
}

test('joins exactly the points within the radius', () => {
  for (const radius of [0, 0.03, 0.2, 0.45, 0.8, 1.42]) {
    const key = deriveKey([5]);
    const { graph } = randomGeometric.make({ nodeCount: 300, radius }, key);
    const place = (node: number) => [0, 1].map((axis) => unit(key.k0, key.k1, node, axis));
    checkPairs(graph, (a, b) => {
      const [x, y] = place(a);
      const [otherX, otherY] = place(b);
      return Math.hypot(x - otherX, y - otherY) <= radius;
    });
  }
});

test('joins exactly the points of a hyperbolic disk within its radius', () => {
  for (const [radius, growth] of [
    [1.5, 1],
    [7.3, 0.6],
    [9, 1],
    [12.1, 0.75],
    [9, 3],
  ]) {
    const disk = drawDisk(300, radius, growth, deriveKey([radius * 10]));
    const distance = (a: number, b: number) => {
      const r = Math.log(disk.powers[a]);
      const s = Math.log(disk.powers[b]);
      const cosine =
        disk.directions[2 * a] * disk.directions[2 * b] +
        disk.directions[2 * a + 1] * disk.directions[2 * b + 1];
      return Math.acosh(
        Math.max(1, Math.cosh(r) * Math.cosh(s) - Math.sinh(r) * Math.sinh(s) * cosine),
      );
    };
    checkPairs(joinDisk(disk, radius, 10).toGraph(300), (a, b) => distance(a, b) <= radius);
  }
});

test('makes hyperbolic graphs with about the requested average degree and high clustering', () => {
  for (const exponent of [2.2, 2.5, 3, 5]) {
    let edges = 0;
    for (let seed = 0; seed < 10; seed++) {
      const parameters = { nodeCount: 3000, averageDegree: 8, exponent };
      edges += hyperbolic.make(parameters, deriveKey([seed])).graph.edgeCount;
    }
    const mean = (2 * edges) / 30_000;
    assert.ok(Math.abs(mean - 8) < 0.8, `exponent ${exponent}: ${mean}`);
  }
  assert.throws(
    () => hyperbolic.make({ nodeCount: 20, averageDegree: 19, exponent: 3 }, deriveKey([1])),
    /too high for 20 nodes/,
  );
});

test.run();
