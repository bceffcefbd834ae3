import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  memoryStorage,
  ownObjects,
  publishedObjects,
} from '../../../../analysis/results/storage.fixture.ts';
import { sourceHash } from '../../../../graph/content-hash.ts';
import { ring, star } from '../../../../graph/generators/index.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import { betweenness, eigenvector, measureGraph } from '../../../../graph/measures/index.ts';
import { type Manifest, parseManifest } from '../../../../simulator/manifests/index.ts';
import { openStrategies } from '../../../../simulator/plugins/index.ts';
import { graphKey, manifestKey } from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { MAIN_MEASURES } from '../../web/measures/words.ts';
import { openStoredReader } from './index.ts';
import { inResults, karate, reader, refused, runInto } from './reading.fixture.ts';

const PUBLISHED = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';

test('returns a graph with layout and communities', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'community_based', { spec: { repetitions: 1 } });
    const source = await karate();
    const client = reader(storage);
    const request = { folder: plan.folder, graph: 'karate' };
    const [first, second] = await Promise.all([client.getGraph(request), client.getGraph(request)]);
    assert.equal(first, second);
    const { name, names, sources, targets, x, y, communities } = first.graph!;
    assert.is(name, 'karate');
    assert.equal(
      names,
      Array.from({ length: 34 }, (_, node) => `${node}`),
    );
    const { offsets, neighbors } = source.graph;
    const edges = sources.map((from, index) => [from, targets[index]]);
    const expected: number[][] = [];
    for (let node = 0; node < 34; node++) {
      for (const other of neighbors.subarray(offsets[node], offsets[node + 1])) {
        if (other > node) expected.push([node, other]);
      }
    }
    assert.equal(edges, expected);
    assert.is(edges.length, 78);
    assert.equal([x.length, y.length], [34, 34]);
    assert.ok([...x, ...y].every(Number.isFinite));
    assert.is(new Set(x).size, 34);

    const bytes = (await storage.get(manifestKey(plan.folder)))!;
    const manifest: Manifest = parseManifest(bytes, '');
    assert.is(communities.join(' '), manifest.graphs[0].communities);
  }));

test('the layout depends only on the graph', () =>
  inResults(async (storage) => {
    const places: (readonly number[])[] = [];
    for (const seed of [1, 2]) {
      const { plan } = await runInto(storage, 'default', { seed, spec: { repetitions: 1 } });
      const { graph } = await reader(storage).getGraph({ folder: plan.folder, graph: 'karate' });
      places.push([...graph!.x, ...graph!.y]);
    }
    assert.equal(places[0], places[1]);
  }));

test('communities depend on the seed of the simulation', () =>
  inResults(async (storage) => {
    const graphs = [sourceOf('ring', ring(200))];
    const drawn = new Set<string>();
    for (const seed of [1, 2]) {
      const asked = { graphs, seed, spec: { repetitions: 1 } };
      const { plan } = await runInto(storage, 'community_based', asked);
      const { folder } = plan;
      const { graph } = await reader(storage).getGraph({ folder, graph: 'ring' });
      const manifest = parseManifest((await storage.get(manifestKey(folder)))!, '');
      assert.is(graph!.communities.join(' '), manifest.graphs[0].communities);
      drawn.add(graph!.communities.join(' '));
    }
    assert.is(drawn.size, 2);
  }));

test('returns measures in full precision', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'default', { spec: { repetitions: 1 } });
    const { graph } = await karate();
    const client = reader(storage);
    const request = { folder: plan.folder, graph: 'karate' };
    const valuesOf = async (measure: string) =>
      (await client.getMeasure({ ...request, measure })).values;
    assert.equal((await valuesOf('degree')).slice(0, 4), [16, 9, 10, 6]);
    assert.equal(await valuesOf('betweenness'), [...(await betweenness(graph)).scores]);
    assert.equal(await valuesOf('eigenvector'), [...eigenvector(graph).scores!]);
    const { graph: drawn } = await client.getGraph(request);
    assert.equal(await valuesOf('community'), drawn!.communities);
    const { graph: bare } = await client.getGraph({ ...request, withoutLayout: true });
    assert.equal(bare, { ...drawn!, x: [], y: [], communities: [] });
    const hubs = await valuesOf('hubScore');
    assert.ok(Math.abs(hubs.reduce((sum, value) => sum + value, 0) - 1) < 1e-9);
    for (const measure of ['', 'constructor', '<b>', 'degree ']) {
      const call = client.getMeasure({ ...request, measure });
      assert.match(
        await refused(call, Code.InvalidArgument),
        /Use one of these values: degree, community, betweenness/,
      );
    }
  }));

test('estimates the betweenness that sizes the nodes of a large graph', () =>
  inResults(async (storage) => {
    const labels = Array.from({ length: 5001 }, (_, node) => `node ${node}`);
    const graphs = [sourceOf('star', { ...star(5001), labels })];
    const { plan } = await runInto(storage, 'default', { graphs, spec: { repetitions: 1 } });
    const request = { folder: plan.folder, graph: 'star', measure: 'betweenness' };
    const [hub, ...leaves] = (await reader(storage).getMeasure(request)).values;
    const [exact] = (await betweenness(graphs[0].graph)).scores;
    assert.ok(hub !== exact && Math.abs(hub / exact - 1) < 0.01, `${hub} instead of ${exact}`);
    assert.is(Math.max(...leaves), 0);
  }));

test('returns measures of the whole graph for the seed of the simulation', () =>
  inResults(async (storage) => {
    const labels = Array.from({ length: 200 }, (_, node) => `node ${node}`);
    const graphs = [sourceOf('ring', { ...ring(200), labels })];
    const { plan } = await runInto(storage, 'default', { graphs, spec: { repetitions: 1 } });
    const request = { folder: plan.folder, graph: 'ring' };
    const client = reader(storage);
    const all = await client.measureGraph(request);
    const expected = await measureGraph(graphs[0].graph, { seed: plan.seed });
    assert.equal(
      all.measures.map(({ name, value }) => [name, value ?? null]),
      [...expected.findings].map(([name, { value }]) => [name, value]),
    );
    assert.equal(all.remarks, expected.remarks);
    const some = await client.measureGraph({ ...request, measures: ['diameter', 'density'] });
    assert.equal(
      some.measures.map(({ name, meaning, value }) => [name, meaning, value]),
      [
        ['density', 'share of node pairs that are joined by an edge', 2 / 199],
        ['diameter', 'longest distance between two nodes', 100],
      ],
    );
    const distinguishing = Object.keys(MAIN_MEASURES);
    assert.is(
      (await client.measureGraph({ ...request, measures: distinguishing })).measures.length,
      distinguishing.length,
    );
    const call = client.measureGraph({ ...request, measures: ['toString'] });
    assert.match(await refused(call, Code.InvalidArgument), /"toString" is unknown.* density/);
  }));

function sourceOf(name: string, graph: GraphSource['graph']): GraphSource {
  const shape = { labels: {}, graphType: 'undefined', valueList: null, properties: {} };
  return { name, graph, ...shape, adjacencyText: null, file: `${name}.txt`, warnings: [] };
}

test('explains why a measure is undefined', () =>
  inResults(async (storage) => {
    const graphs = [sourceOf('ring', ring(8))];
    const { plan } = await runInto(storage, 'default', { graphs, spec: { repetitions: 1 } });
    const call = reader(storage).getMeasure({
      folder: plan.folder,
      graph: 'ring',
      measure: 'hubScore',
    });
    assert.match(await refused(call, Code.InvalidArgument), /hub score is not defined .*bipartite/);
  }));

test('reads names from nodes.csv and start values from round 0', () =>
  inResults(async (storage) => {
    const labels = ['Bo', 'Al', '<b>"C,y"</b>', 'ß'];
    const source = { ...sourceOf('friends', { ...ring(4), labels }), valueList: '5,4,3,9' };
    const asked = { graphs: [source], spec: { repetitions: 1, randomInitialization: false } };
    const { plan } = await runInto(storage, 'default', asked);
    const { graph } = await reader(storage).getGraph({ folder: plan.folder, graph: 'friends' });
    assert.equal(graph!.names, labels);
  }));

test('returns the original graph for new simulations', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'default', { spec: { repetitions: 1 } });
    const reading = openStoredReader({
      storage,
      strategies: openStrategies(),
      graphs: new Map(),
      notice: () => {},
      ended: () => 0,
      signal: new AbortController().signal,
    });
    const source = await reading.graphOf(plan.folder, 'karate');
    assert.is(sourceHash(source), sourceHash(await karate()));
    await refused(reading.graphOf(plan.folder, '../karate'), Code.InvalidArgument);
    await refused(reading.graphOf('..', 'karate'), Code.InvalidArgument);
  }));

test('shows a graph that is in memory but not in the results', () =>
  inResults(async (storage) => {
    const source = sourceOf('random', ring(60));
    const asked = { graphs: [source], spec: { repetitions: 1 } };
    const { plan } = await runInto(storage, 'default', asked);
    const request = { folder: plan.folder, graph: 'random' };
    // Like a graph whose text is too long for the results.
    const bare: Storage = {
      ...storage,
      async get(key) {
        if (key === graphKey(request)) return null;
        const bytes = await storage.get(key);
        if (bytes === null || !key.endsWith('_summary.json')) return bytes;
        const { adj_list: _, ...rest } = JSON.parse(new TextDecoder().decode(bytes));
        return new TextEncoder().encode(JSON.stringify(rest));
      },
    };
    for (const graphs of [new Map(), new Map([[sourceHash(await karate()), source]])]) {
      const call = reader(bare, { graphs }).getGraph(request);
      assert.match(
        await refused(call, Code.FailedPrecondition),
        /random cannot be rebuilt .* values from such a file are stored only in run histories/,
      );
    }
    const graphs = new Map([[sourceHash(source), source]]);
    const { graph } = await reader(bare, { graphs }).getGraph(request);
    assert.is(graph!.sources.length, 60);
  }));

test('rebuilds graphs of the published system', async () => {
  const client = reader(memoryStorage(publishedObjects(PUBLISHED)).storage);
  const { graph } = await client.getGraph({ folder: PUBLISHED, graph: 'holme-n10' });
  assert.is(graph!.names.length, 10);
  const request = { folder: PUBLISHED, graph: 'holme-n10', measure: 'degree' };
  const { values } = await client.getMeasure(request);
  assert.is(
    values.reduce((sum, value) => sum + value, 0),
    2 * graph!.sources.length,
  );
});

test('rejects graphs that are too large before reading them', async () => {
  for (const [nodes, edges] of [
    [50_001, 10],
    [10, 500_001],
  ]) {
    const { folder, objects } = ownObjects('own', ['a'], 1);
    const manifest = JSON.parse(objects[manifestKey(folder)]);
    manifest.graphs[0] = { ...manifest.graphs[0], nodes, edges };
    objects[manifestKey(folder)] = JSON.stringify(manifest);
    const { storage, read } = memoryStorage(objects);
    const call = reader(storage).getGraph({ folder, graph: 'a' });
    assert.match(await refused(call, Code.ResourceExhausted), /up to 50000 nodes and 500000 edges/);
    assert.not(read.some((key) => key.endsWith('_summary.json')));
  }
});

test('rejects graphs of simulations without finished runs', async () => {
  const { folder, objects } = ownObjects('own', ['a'], 3, 0);
  const call = reader(memoryStorage(objects).storage).getGraph({ folder, graph: 'a' });
  assert.match(await refused(call, Code.FailedPrecondition), /no run of own-\S+ is finished yet/);
});

test.run();
