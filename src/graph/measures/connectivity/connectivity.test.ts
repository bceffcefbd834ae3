import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { components } from '../../components.ts';
import { graphFromEdges } from '../../csr.ts';
import { generate } from '../../generators/index.ts';
import type { Graph } from '../../graph.ts';
import { edgeConnectivity, nodeConnectivity } from './connectivity.ts';

function isConnected(graph: Graph): boolean {
  return components(graph).count === 1;
}

test('matches the closed forms of connectivity', () => {
  for (const [family, parameters, nodes, edges] of [
    ['complete', { nodeCount: 7 }, 6, 6],
    ['complete', { nodeCount: 1 }, 0, 0],
    ['star', { nodeCount: 7 }, 1, 1],
    ['ring', { nodeCount: 9 }, 2, 2],
    ['grid', { rows: 4, columns: 5 }, 2, 2],
    ['grid', { rows: 4, columns: 5, torus: true }, 4, 4],
    ['hypercube', { dimension: 5 }, 5, 5],
  ] as const) {
    const { graph } = generate({ family, parameters, seed: 1, connect: 'none' });
    assert.is(nodeConnectivity(graph), nodes, family);
    assert.is(edgeConnectivity(graph), edges, family);
  }
});

test('finds the smallest set whose removal disconnects the graph', () => {
  const pairs: [number, number][] = [];
  for (let i = 0; i < 7; i++) for (let j = 0; j < i; j++) pairs.push([i, j]);
  const graphOf = (edges: [number, number][], nodes: readonly number[]) =>
    graphFromEdges(
      nodes.length,
      Uint32Array.from(edges, ([a]) => nodes.indexOf(a)),
      Uint32Array.from(edges, ([, b]) => nodes.indexOf(b)),
    );
  const all = [0, 1, 2, 3, 4, 5, 6];
  fc.assert(
    fc.property(fc.subarray(pairs, { minLength: 9 }), (edges) => {
      const graph = graphOf(edges, all);
      if (!isConnected(graph)) return;
      let leastNodes = all.length - 1;
      let leastEdges = edges.length;
      for (let set = 1; set < 2 ** all.length - 1; set++) {
        const isIn = (node: number) => ((set >> node) & 1) === 1;
        const cut = edges.filter(([a, b]) => isIn(a) !== isIn(b));
        leastEdges = Math.min(leastEdges, cut.length);
        const left = all.filter((node) => !isIn(node));
        const among = edges.filter(([a, b]) => !isIn(a) && !isIn(b));
        if (!isConnected(graphOf(among, left))) {
          leastNodes = Math.min(leastNodes, all.length - left.length);
        }
      }
      assert.is(nodeConnectivity(graph), leastNodes);
      assert.is(edgeConnectivity(graph), leastEdges);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test.run();
