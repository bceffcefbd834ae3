import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { byName } from '../../base/schema/schema.ts';
import { createGraphBuilder } from '../../graph/builder.ts';
import { contentHash, sourceHash } from '../../graph/content-hash.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import { adjacencyText } from '../../graph/index.ts';
import type { GraphSource } from '../../graph/source.ts';
import { simulationSpec } from '../../simulator/model/settings.ts';
import { simulationResource, splitResourceSpec } from '../../simulator/requests/index.ts';
import {
  buildSimulationResource,
  resolveGraphSelector,
  setLabel,
  toClusterGraph,
} from './resources.ts';
import { findSpecDifference } from './submit.ts';

type Pair = readonly [string | number, string | number];

function sourceOf(pairs: readonly Pair[], more: Partial<GraphSource> = {}): GraphSource {
  const builder = createGraphBuilder();
  for (const [a, b] of pairs) builder.addEdge(a, b);
  return {
    name: 'g',
    labels: {},
    graph: builder.build().graph,
    graphType: 'undefined',
    valueList: null,
    properties: {},
    adjacencyText: null,
    file: 'g.txt',
    warnings: [],
    ...more,
  };
}

/** Returns an object as the API server does: as JSON, with maps sorted by name. */
function throughServer(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value, (_, part) =>
      typeof part === 'object' && part !== null && !Array.isArray(part) ? byName(part) : part,
    ),
  );
}

const readBack = (source: GraphSource) =>
  parseGraphResource(throughServer(toClusterGraph(source)), 'Graph', () => undefined);
const text = fc.string({ maxLength: 12 });
/** Readers reject this name, so it is not tested here. */
const key = text.filter((name) => name !== '__proto__');
const texts = fc.dictionary(key, text, { maxKeys: 4 }).map(byName);
const node = fc.oneof(
  fc.nat(30),
  fc.nat(Number.MAX_SAFE_INTEGER),
  fc.string({ minLength: 1, unit: fc.constantFrom(...'aZ09 ü,"\\-') }),
);
const edges = fc.array(fc.tuple(node, node), { minLength: 1, maxLength: 40 });

test('reads every graph back unchanged from its resource', () => {
  const properties = fc
    .dictionary(key, fc.oneof(text, fc.integer(), fc.boolean()), { maxKeys: 4 })
    .map(byName);
  fc.assert(
    fc.property(
      edges,
      texts,
      properties,
      fc.option(text),
      fc.oneof(text, fc.constant('undefined')),
      (pairs, labels, properties, valueList, graphType) => {
        const source = sourceOf(pairs, { labels, properties, valueList, graphType });
        const back = readBack(source);
        assert.equal(contentHash(back.graph), contentHash(source.graph));
        assert.is(sourceHash(back), sourceHash(source));
        assert.equal(back.labels, labels);
      },
    ),
    { seed: 1 },
  );
});

test('sends only the parameters of a generated graph, unless its origin is wrong', () => {
  const asked = { family: 'holme-kim', nodeCount: 300, newEdges: 2, triangleProbability: 0.4 };
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name: 'g' },
    spec: { generate: { ...asked, seed: 7 } },
  };
  const source = parseGraphResource(resource, 'Graph', () => undefined);
  assert.equal(toClusterGraph(source).spec, {
    generate: { ...asked, seed: 7, connect: 'edges' },
  });
  assert.is(sourceHash(readBack(source)), sourceHash(source));
  const other = { ...source, origin: { ...source.origin!, seed: 8 } };
  assert.is(toClusterGraph(other).spec.generate, undefined);
  assert.is(sourceHash(readBack(other)), sourceHash(source));
});

test('keeps the adjacency list of a resource unchanged', () => {
  const line = fc.array(fc.nat(9), { maxLength: 3 }).map((some) => some.join(' '));
  fc.assert(
    fc.property(fc.array(line, { minLength: 10, maxLength: 10 }), (lines) => {
      const adjacencyList = lines.map((more, at) => `${9 - at} ${more},`.replace(' ,', ','));
      const value = {
        apiVersion: 'gossip.io/v1',
        kind: 'Graph',
        metadata: { name: 'g' },
        spec: { adjacencyList },
      };
      const source = parseGraphResource(value, 'g.yaml', () => undefined);
      const back = readBack(source);
      assert.is(back.adjacencyText, source.adjacencyText);
      assert.is(sourceHash(back), sourceHash(source));
    }),
    { seed: 1 },
  );
});

test('rejects a graph that is too large for a resource, and suggests spec.source', () => {
  const line = 'x'.repeat(900);
  const large = sourceOf(Array.from({ length: 1700 }, (_, i) => [`${line}${i}`, `${line}0`]));
  assert.throws(() => toClusterGraph(large), /g\.txt: the graph g \(1700 nodes, .*spec\.source/);
  // The number of edges is enough to see this, without creating the resource.
  const edgeCount = 1e9;
  const huge = sourceOf([[0, 1]], { graph: { ...sourceOf([[0, 1]]).graph, edgeCount } });
  assert.throws(() => toClusterGraph(huge), /1000000000 edges/);
});

const simulation = (spec: object) => ({
  name: 'sim',
  spec: simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...spec }),
  place: 'the command line',
});
const WANTED = { matchLabels: { name: 'g' }, deployment: {}, seed: null };

test('creates a Simulation with the fields of flags and file, but without defaults', () => {
  const resource = buildSimulationResource(
    {
      ...simulation({
        algorithm: 'default_memory',
        repetitions: 30,
        source: '16',
        start: 'source',
      }),
      labels: { 'kueue.x-k8s.io/queue-name': 'lab' },
      hasDefaultRedraw: true,
    },
    { ...WANTED, deployment: { nodesPerHost: 5 }, seed: 7 },
  );
  assert.equal(resource, {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 'sim', labels: { 'kueue.x-k8s.io/queue-name': 'lab' } },
    spec: {
      graphSelector: { matchLabels: { name: 'g' } },
      algorithm: 'default_memory',
      repetitions: 30,
      start: 'source',
      source: '16',
      seed: 7,
      nodesPerHost: 5,
    },
  });
  const unseeded = buildSimulationResource({ ...simulation({}), hasDefaultRedraw: true }, WANTED);
  assert.equal(unseeded.spec, { graphSelector: { matchLabels: { name: 'g' } } });
});

test('names the field that the API server would reject', () => {
  const deployment = { deployment: 'memory', nodesPerHost: 2 } as const;
  assert.throws(
    () => buildSimulationResource(simulation({}), { ...WANTED, deployment }),
    /^sim: spec\.nodesPerHost: it is valid only with "deployment: hosts/,
  );
  assert.throws(
    () => buildSimulationResource({ ...simulation({}), name: 'x'.repeat(64) }, WANTED),
    /64 characters, .* at most 63: use a shorter "name"/,
  );
});

test('treats Simulations with equivalent specs as equal', () => {
  const there = (spec: object) =>
    splitResourceSpec(
      simulationResource.parse({
        apiVersion: 'gossip.io/v1',
        kind: 'Simulation',
        metadata: { name: 'sim' },
        spec: { graphSelector: { matchLabels: { name: 'g' } }, ...spec },
      }).spec,
    );
  const wanted = buildSimulationResource(simulation({ start: 'source', source: 3 }), WANTED);
  const same = { start: 'source', source: '3', suspend: true, ttlSecondsAfterFinished: 5 };
  assert.is(findSpecDifference(there(same), wanted, false), null);
  assert.is(findSpecDifference(there({ ...same, seed: 4 }), wanted, true), null);
  assert.is(
    findSpecDifference(there({ ...same, seed: 4 }), wanted, false),
    'spec.seed: existing 4, requested nothing',
  );
  assert.is(
    findSpecDifference(there({ ...same, repetitions: 2 }), wanted, false),
    'spec.repetitions: existing 2, requested 1',
  );
  assert.is(
    findSpecDifference(there({ ...same, nodesPerHost: 2 }), wanted, false),
    'spec.nodesPerHost: existing 2, requested nothing',
  );
});

test('selects graphs by the labels in the file, or by name, or by a label for the set', () => {
  const graphs = ['b', 'a'].map((name) => sourceOf([[0, 1]], { name }));
  const byLabel = simulation({ graphSelector: { matchLabels: { series: 's' } } });
  assert.equal(resolveGraphSelector(byLabel, graphs), { series: 's' });
  assert.equal(resolveGraphSelector(simulation({}), graphs.slice(1)), { name: 'a' });
  const [label] = Object.keys(resolveGraphSelector(simulation({}), graphs));
  assert.match(label, /^gossip\.io\/set-[0-9a-f]{8}$/);
  assert.is(setLabel(['a', 'b']), label);
  assert.is.not(setLabel(['a', 'c']), label);
});

test('creates the same adjacency list as the results', () => {
  const source = sourceOf([
    [7, 2],
    [2, 0],
  ]);
  assert.is(toClusterGraph(source).spec.adjacencyList?.join(','), adjacencyText(source.graph));
});

test('keeps redraw: graph, which the cluster would not choose', () => {
  const { spec } = buildSimulationResource(simulation({ redraw: 'graph' }), WANTED);
  assert.is(spec.redraw, 'graph');
});

test.run();
