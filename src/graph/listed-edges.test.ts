import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { sourceHash } from './content-hash.ts';
import { createCollector } from './formats/collector.ts';
import { parseGraphResource, toGraphResource } from './formats/index.ts';
import { type GraphSource, orderNodes, pickNodes, useAttributes } from './index.ts';
import { filterEdges, valuesByEntry } from './listed-edges.ts';

const WEIGHT = { usedEdgeAttributes: ['weight'] };

/** Returns the source of lines such as "a b 2". */
function sourceOf(...lines: string[]): GraphSource {
  const into = createCollector('g.txt');
  for (const [from, to, weight] of lines.map((line) => line.split(' '))) {
    into.edge(from, to);
    if (weight !== undefined) into.edgeAttribute('weight', Number(weight));
  }
  return into.finish({ format: 'edge list' });
}

function weightsOf({ graph, listedEdges }: GraphSource) {
  const { values, summed } = valuesByEntry(graph, listedEdges!, 'weight');
  return { values: [...values], summed };
}

function resourceOf(adjacencyList: string[], weight: string): GraphSource {
  const spec = { adjacencyList, edgeAttributes: { weight } };
  const resource = { apiVersion: 'gossip.io/v1', kind: 'Graph', metadata: { name: 'g' }, spec };
  return parseGraphResource(resource, 'g.yaml', () => undefined);
}

test('both directions of an edge have its number; repeats are added, and loops dropped', () => {
  assert.equal(weightsOf(sourceOf('a b 2', 'c b 0.5', 'b a 3', 'a b 1', 'c c 9')), {
    values: [6, 6, 0.5, 0.5],
    summed: 1,
  });
});

test('edges that are all listed in both directions count once', () => {
  const mirrored = sourceOf('a b 2', 'b a 2', 'b c 3', 'c b 3');
  assert.equal(weightsOf(mirrored), { values: [2, 2, 3, 3], summed: 0 });
});

test('an edge has no number if one of its lines has none, or if it is not listed', () => {
  assert.equal(weightsOf(sourceOf('a b 2', 'a b', 'b c 3')).values, [NaN, NaN, 3, 3]);
  const source = sourceOf('a b 2', 'b c 3');
  const listedEdges = filterEdges(source.listedEdges!, (edge) => edge === 1);
  assert.equal(weightsOf({ ...source, listedEdges }).values, [NaN, NaN, 3, 3]);
});

test('a part has the numbers that its edges have in the whole graph', () => {
  const whole = sourceOf('a b 2', 'b a 2', 'c d 3');
  assert.equal(weightsOf(pickNodes(whole, Uint32Array.of(0, 1))).values, [4, 4]);
});

test('only used numbers enter the hash and the resource, which gives the same hash again', () => {
  const one = sourceOf('c b 1e-7', 'b a -2', 'a c');
  const other = sourceOf('c b 5', 'b a -2', 'a c');
  assert.is(sourceHash(one), sourceHash(sourceOf('c b', 'b a', 'a c')));
  assert.not('edgeAttributes' in toGraphResource(one).spec);
  const used = useAttributes(one, WEIGHT);
  assert.is.not(sourceHash(used), sourceHash(one));
  assert.is.not(sourceHash(used), sourceHash(useAttributes(other, WEIGHT)));
  const resource = toGraphResource(used);
  assert.equal(resource.spec.edgeAttributes, { weight: '1e-7,,-2' });
  const back = parseGraphResource(resource, 'g.yaml', () => undefined);
  assert.is(sourceHash(back), sourceHash(used));
  assert.is(sourceHash(orderNodes(back, 'name')), sourceHash(orderNodes(used, 'name')));
  assert.is(sourceHash(useAttributes(back)), sourceHash(one));
});

test('a resource has a number per edge in ascending order, and warns if its list has another', () => {
  const sorted = resourceOf(['0 1 2', '1 2', '2'], '1, 2, 3');
  assert.equal(weightsOf(sorted).values, [1, 2, 1, 3, 2, 3]);
  assert.equal(sorted.warnings, []);
  assert.match(resourceOf(['0 2 1', '1 2', '2'], '1,2,3').warnings.at(-1)!, 'but');
  assert.throws(
    () => resourceOf(['0 1 2', '1', '2'], '1'),
    /weight.*1 entry, but the graph has 2 edges/,
  );
  assert.throws(() => resourceOf(['0 1 2', '1', '2'], '1,heavy'), /"heavy" is not a number/);
});

test.run();
