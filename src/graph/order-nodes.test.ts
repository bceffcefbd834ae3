import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from './adjacency-text.ts';
import { createGraphBuilder } from './builder.ts';
import { sourceHash } from './content-hash.ts';
import { createCollector } from './formats/collector.ts';
import { orderNodes, pickNodes } from './order-nodes.ts';
import type { GraphSource } from './source.ts';

type Edge = readonly [string, string];

/** Creates a source whose start values are the lengths of the labels. */
function sourceOf(edges: readonly Edge[]): GraphSource {
  const builder = createGraphBuilder();
  for (const [a, b] of edges) builder.addEdge(a, b);
  const { graph } = builder.build();
  return {
    name: 'g',
    labels: {},
    graph,
    graphType: 'undefined',
    properties: {},
    valueList: `${graph.labels?.map((label) => ` ${label.length}`) ?? '1,2'},`,
    adjacencyText: 'as written',
    file: 'g.txt',
    warnings: [],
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

/** c - a - b and x - y with the weights 1, 2 and 3. All nodes have a size, but x has no rate. */
function weighted(): GraphSource {
  const into = createCollector('g.txt');
  for (const [index, [a, b]] of ['ca', 'xy', 'ab'].entries()) {
    into.edge(a, b);
    into.edgeAttribute('weight', index + 1);
  }
  for (const [index, label] of [...'caxyb'].entries()) {
    into.nodeAttribute(label, 'size', `${index}`);
    if (label !== 'x') into.nodeAttribute(label, 'rate', `${10 + index}`);
  }
  return { ...into.finish({ format: 'test' }), valueList: '0,1,2,3,4', communities: '5,6,7,8,9' };
}

function edgesOf({ graph: { labels }, listedEdges: { sources, targets, attributes } }): string[] {
  return Array.from(
    sources,
    (a, i) => labels[a] + labels[targets[i]] + attributes.get('weight')[i],
  );
}

test('weights stay with their edges when nodes are sorted', () => {
  assert.equal(edgesOf(orderNodes(weighted(), 'name')), ['ca1', 'xy2', 'ab3']);
});

test('picked nodes keep all their data, also a number that only other nodes lack', () => {
  const whole = weighted();
  assert.is(whole.numericAttributes.get('rate'), 'x');
  const part = pickNodes(whole, Uint32Array.of(0, 1, 4));
  assert.equal([part.graph.labels, adjacencyText(part.graph)], [['c', 'a', 'b'], '0 1,1 2,2']);
  assert.equal([part.valueList, part.communities], ['0,1,4', '5,6,9']);
  assert.equal([...part.numericAttributes.get('size')], [0, 1, 4]);
  assert.equal([...part.numericAttributes.get('rate')], [10, 11, 14]);
  assert.equal([...part.attributes.get('size').keys()], ['c', 'a', 'b']);
  assert.equal(edgesOf(part), ['ca1', 'ab3']);
});

test.run();
