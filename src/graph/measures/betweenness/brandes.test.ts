import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../csr.ts';
import { createBrandes, createKernelBrandes } from './brandes.ts';

/** Checks that the kernel has the same bits as the reference, and returns the last sums. */
function compare(nodeCount: number, edges: readonly (readonly number[])[]): Float64Array {
  const ends = (end: number) => Uint32Array.from(edges, (edge) => edge[end] % nodeCount);
  const { offsets, neighbors } = graphFromEdges(nodeCount, ends(0), ends(1));
  const kernel = createKernelBrandes(offsets, neighbors)!;
  const reference = createBrandes(offsets, neighbors);
  for (const sources of [[0, 1, nodeCount - 1], [nodeCount >> 1]]) {
    const expected = reference(sources);
    // A diff of long arrays would take many minutes.
    const node = kernel(sources).findIndex((sum, at) => !Object.is(sum, expected[at]));
    assert.is(node, -1, 'the first node with another sum');
  }
  return kernel([0]);
}

/** Returns edges between consecutive layers of 8 nodes, which multiply the number of paths. */
function joinLayers(layers: number): number[][] {
  const pairs = fc.sample(fc.tuple(fc.nat(7), fc.nat(7)), { seed: 1, numRuns: 60 * (layers - 1) });
  return pairs.map((pair, index) =>
    pair.map((node, end) => node + 8 * (Math.floor(index / 60) + end)),
  );
}

test('the kernel has the same bits as the reference on any graph', () => {
  const edges = fc.array(fc.tuple(fc.nat(99), fc.nat(99)), { maxLength: 200, size: 'max' });
  fc.assert(
    fc.property(fc.integer({ min: 2, max: 60 }), edges, (nodes, all) => void compare(nodes, all)),
    { seed: 1 },
  );
});

test('it rounds large numbers of paths in the same way, and reports too many', () => {
  assert.ok(compare(800, joinLayers(100)).every(Number.isFinite));
  assert.ok(compare(4800, joinLayers(600)).every(Number.isNaN));
});

test('it counts large numbers of paths at depths beyond 16 bits', () => {
  // A path from node 0 leads to the layers, and ends shortly before depth 2^16.
  const length = 2 ** 16 - 50;
  const path = Array.from({ length }, (_, node) => [node, node + 1]);
  const layers = joinLayers(100).map((edge) => edge.map((node) => node + length));
  assert.ok(compare(length + 800, [...path, ...layers]).every(Number.isFinite));
});

test.run();
