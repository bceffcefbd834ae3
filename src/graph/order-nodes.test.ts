import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from './adjacency-text.ts';
import { createGraphBuilder } from './builder.ts';
import { sourceHash } from './content-hash.ts';
import { orderNodes } from './order-nodes.ts';
import type { GraphSource } from './source.ts';

type Edge = readonly [string, string];

/** Creates a source whose start values are the lengths of the labels. */
function sourceOf(edges: readonly Edge[]): GraphSource {
  const builder = createGraphBuilder();
  for (const [a, b] of edges) builder.addEdge(a, b);
  const { graph } = builder.build();
  return {
    ...{ name: 'g', labels: {}, graph, graphType: 'undefined', properties: {} },
    valueList: `${graph.labels?.map((label) => ` ${label.length}`) ?? '1,2'},`,
    ...{ adjacencyText: 'as written', file: 'g.txt', warnings: [] },
  };
}

test("sorts by name independently of the file's order, and keeps start values with their nodes", () => {
  const label = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 3 });
  const edges = fc.array(fc.tuple(label, label), { minLength: 1, maxLength: 30 });
  const two = edges.chain((some) =>
    fc.tuple(fc.constant(some), fc.shuffledSubarray(some, { minLength: some.length })),
  );
  fc.assert(
    fc.property(two, ([some, others]) => {
      const lines = [['a!', 'b!'] as const, ...some];
      const one = orderNodes(sourceOf(lines), 'name');
      const other = orderNodes(sourceOf([...others, ['b!', 'a!']]), 'name');
      const labels = one.graph.labels!;
      assert.equal(labels, [...labels].sort());
      assert.is(sourceHash(one), sourceHash(other));
      const values = (source: GraphSource) =>
        source.valueList!.replace(/,$/, '').split(',').map(Number);
      assert.equal(
        values(one),
        labels.map(({ length }) => length),
      );
      assert.equal(values(other), values(one));
      assert.is(sourceHash(orderNodes(one, 'name')), sourceHash(one));
    }),
    { seed: 1 },
  );
});

test('keeps the edges', () => {
  const source = sourceOf([
    ['d', 'b'],
    ['b', 'c'],
    ['a', 'd'],
  ]);
  const { graph, adjacencyText: written, valueList } = orderNodes(source, 'name');
  assert.equal([...graph.labels!], ['a', 'b', 'c', 'd']);
  assert.is(adjacencyText(graph), '0 3,1 2 3,2,3');
  assert.equal([written, valueList], [null, '1,1,1,1']);
});

test('changes nothing for the order file or for integer labels', () => {
  const source = sourceOf([['d', 'b']]);
  assert.is(orderNodes(source, 'file'), source);
  assert.is(orderNodes(source, undefined), source);
  const numbered = sourceOf([['10', '9']]);
  assert.is(orderNodes(numbered, 'name'), numbered);
});

test('keeps a list of start values with a wrong length', () => {
  const source = { ...sourceOf([['d', 'b']]), valueList: '1,2,3' };
  assert.is(orderNodes(source, 'name').valueList, '1,2,3');
});

test.run();
