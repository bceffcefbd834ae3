import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../csr.ts';
import { complete, star } from '../generators/index.ts';
import { countCommonNeighbors } from './common-neighbors.ts';

test('the ends of an edge share no neighbor in a star, and all others in a complete graph', () => {
  assert.equal(countCommonNeighbors(star(4)), new Uint32Array(6));
  assert.equal(countCommonNeighbors(complete(5)), new Uint32Array(20).fill(3));
});

test('equals the size of the intersection of both lists of neighbors', () => {
  const edges = fc.array(fc.tuple(fc.nat(11), fc.nat(11)), { maxLength: 60, size: 'max' });
  const property = fc.property(edges, (pairs) => {
    const graph = graphFromEdges(
      12,
      ...[0, 1].map((end) => Uint32Array.from(pairs, (pair) => pair[end])),
    );
    const { offsets, neighbors } = graph;
    const rows = Array.from({ length: 12 }, (_, node) => [
      ...neighbors.subarray(offsets[node], offsets[node + 1]),
    ]);
    const expected = rows.flatMap((row) =>
      row.map((other) => rows[other].filter((third) => row.includes(third)).length),
    );
    assert.equal([...countCommonNeighbors(graph)], expected);
  });
  fc.assert(property, { seed: 1 });
});

test('counts once for each graph', () => {
  const graph = complete(5);
  assert.is(countCommonNeighbors(graph), countCommonNeighbors(graph));
});

test.run();
