import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphYaml, inFolder, simulationYaml } from '../../apps/cli/command.fixture.ts';
import type { RunFlags } from '../../apps/cli/flags/run-flags.ts';
import { planFromFlags } from '../../apps/cli/run/plan-from-flags.ts';
import { needs } from '../../base/needs.fixture.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import { planOn } from '../../simulator/plan/index.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import { floodModule } from '../../simulator/programs/programs.fixture.ts';
import { simulationResource, splitResourceSpec } from '../../simulator/requests/index.ts';
import { CONFIG_MAP } from '../api/index.ts';
import { GRAPH, type RawGraph, SIMULATION } from '../api/kinds.ts';
import { type ClientFixture, clientFixture } from '../operator/client.fixture.ts';
import { readAssignedGraphs } from '../runner-pod/graphs.ts';
import { type Submitted, submit } from './submit.ts';

const OF_NODES = {
  apiVersion: 'gossip.io/v1',
  kind: 'Simulation',
  metadata: { name: 'a', namespace: 'n' },
  spec: { live: true, protocol: 'gossipsub', nodes: 40 },
};
const FILES = {
  'ring.txt': '0 1\n1 2\n2 0\n',
  'path.txt': 'a b\nb c\n',
  'names.txt': 'd b\nb a\n',
  'star.yaml': graphYaml('star', ['0 1 2 3', '1', '2', '3']),
  'sim.yaml': simulationYaml('sim', 'repetitions: 2'),
  'nodes.json': JSON.stringify(OF_NODES),
  'clubs.json': JSON.stringify({
    nodes: [0, 1, 2].map((id) => ({ id, club: id % 2 })),
    links: [0, 1].map((source) => ({ source, target: source + 1 })),
  }),
  'two.yaml': ['planted', 'louvain']
    .map((which) =>
      simulationYaml(which, `communities: ${which}`).replace('series: tests', 'name: clubs'),
    )
    .join('---\n'),
  // The part of x and y has no rate for x, and no weight.
  'gaps.json': JSON.stringify({
    nodes: [{ id: 'x' }, ...[...'yabc'].map((id, rate) => ({ id, rate }))],
    links: [
      { source: 'x', target: 'y' },
      ...[...'bc'].map((target) => ({ source: 'a', target, weight: 2 })),
    ],
  }),
  'calls.csv': 'source,target,weight\nb,a,2\nb,c,0.5\nx,y,\n',
  'titled.txt': '# round trips in seconds\na b 0.1\n',
  'copied.csv': 'source,target,weight,rtt\na,b,100,100\n',
  'units.csv': 'source,target,latency\na,b,50 ms\n',
  'ring.csv': '0,x\n1,y\n2,x\n',
  'strategies/mine.ts': `export default {
  summary: 'all alike', measures: [], parameters: {}, weigh: (_, __, out) => { out.fill(1); } };`,
};
const FLAGS: RunFlags = { jobs: 1, format: 'table' };

/** Creates the simulations of files and flags in a cluster, and returns the notices. */
async function bring(
  cluster: ClientFixture,
  folder: string,
  files: readonly string[],
  flags: Partial<RunFlags> = {},
  deployment = {},
) {
  const said: string[] = [];
  const paths = files.map((file) => join(folder, file));
  const all = await planFromFlags(paths, { ...FLAGS, ...flags });
  const begun: Submitted[] = [];
  const options = {
    cluster,
    namespace: 'n',
    deployment,
    strategies: flags.strategies === undefined ? [] : [flags.strategies],
    protocols: flags.protocols === undefined ? [] : [flags.protocols],
    signal: new AbortController().signal,
    notice: (text: string) => void said.push(text),
  };
  await submit(all, options, begun);
  return { all, begun, said };
}

const inCluster = (use: (cluster: ClientFixture, folder: string) => Promise<void>) => () =>
  inFolder(FILES, (folder) => use(clientFixture(), folder));

/** Returns a field of a Simulation's spec. */
function field(cluster: ClientFixture, name: string, field: string): unknown {
  const { spec = {} } = cluster.find(SIMULATION, name);
  return (spec as Record<string, unknown>)[field];
}

/** Plans a simulation again, from the resources in a cluster. */
function planInCluster(cluster: ClientFixture, { name, graphs, seed }) {
  const resource = cluster.find(GRAPH, graphs[0].source.name);
  const graph = parseGraphResource(resource, 'Graph', () => undefined);
  const { spec } = splitResourceSpec(simulationResource.parse(cluster.find(SIMULATION, name)).spec);
  return planOn({ name, spec, place: 'spec' }, [graph], openStrategies(), seed);
}

async function refused(action: Promise<unknown>): Promise<string> {
  try {
    await action;
  } catch (error) {
    assert.is((error as Error).name, 'GossipError');
    return (error as Error).message;
  }
  return 'nothing was thrown';
}

test(
  'creates Graphs from every format, and a Simulation for each algorithm',
  inCluster(async (cluster, folder) => {
    const algorithm = ['default', 'weighted_factor_memory'];
    const { all } = await bring(cluster, folder, ['path.txt', 'ring.txt', 'star.yaml'], {
      algorithm,
      name: 'three',
      repetitions: 5,
    });
    assert.equal(cluster.changes, [
      'create Graph path',
      'create Graph ring',
      'create Graph star',
      'create Simulation three-default',
      'create Simulation three-weighted-factor-memory',
    ]);
    const [{ plan }] = all;
    for (const { source, sha256 } of plan.graphs) {
      const graph = cluster.find(GRAPH, source.name);
      const read = parseGraphResource(graph, 'Graph', () => undefined);
      assert.is(sourceHash(read), sha256);
      // Each of the three graphs has the label that selects them. Labels do not change the hash of a graph.
      const labels = Object.keys(read.labels).filter((label) => label.startsWith('gossip.io/set-'));
      assert.is(labels.length, 1);
    }
    const simulations = plan.graphs.length === 3 && [
      cluster.find(SIMULATION, 'three-default'),
      cluster.find(SIMULATION, 'three-weighted-factor-memory'),
    ];
    assert.ok(simulations);
    const specs = simulations.map(
      (simulation) => splitResourceSpec(simulationResource.parse(simulation).spec).spec,
    );
    assert.equal(
      specs.map(({ repetitions }) => repetitions),
      [5, 5],
    );
    // Both have the same seed, so that they can be compared.
    assert.equal(
      specs.map(({ seed }) => seed),
      [plan.seed, plan.seed],
    );
  }),
);

test(
  'creates Graphs with the communities of a file or of node attributes',
  inCluster(async (cluster, folder) => {
    await bring(cluster, folder, ['ring.txt'], { communities: join(folder, 'ring.csv') });
    const { all } = await bring(cluster, folder, ['clubs.json'], { communities: 'planted' });
    for (const name of ['ring', 'clubs']) {
      const read = parseGraphResource(cluster.find(GRAPH, name), 'Graph', () => undefined);
      assert.is(read.communities, '0,1,0');
      assert.is(field(cluster, `${name}-default`, 'communities'), 'planted');
      if (name === 'clubs') assert.is(sourceHash(read), all[0].plan.graphs[0].sha256);
    }
    assert.match(
      await refused(bring(clientFixture(), folder, ['clubs.json', 'two.yaml'])),
      /clubs\.json: the Simulations use the graph clubs with different communities/,
    );
  }),
);

test(
  'creates a Graph with the weights that are used, from which runners plan the same simulations',
  inCluster(async (cluster, folder) => {
    const weighted = { algorithm: ['edge_weighted'], orderNodes: 'name' as const };
    const asked = [
      ...(await bring(cluster, folder, ['calls.csv'], weighted)).all,
      ...(await bring(cluster, folder, ['calls.csv'])).all,
    ];
    const resource = cluster.find(GRAPH, 'calls');
    assert.equal(resource.spec.edgeAttributes, { weight: '2,0.5,' });
    for (const { simulation, plan } of asked) {
      const graphs = plan.graphs.map(({ sha256 }) => ({ name: 'calls', sha256 }));
      const assignment = { simulation: { namespace: 'n' }, spec: simulation.spec, graphs };
      const read = await readAssignedGraphs(assignment, async () => resource, null);
      assert.is((await planOn(simulation, read, openStrategies(), plan.seed)).id, plan.id);
    }
    const without = clientFixture();
    await bring(without, folder, ['calls.csv']);
    assert.match(
      await refused(bring(without, folder, ['calls.csv'], weighted)),
      'or missing node or edge attributes)',
    );
  }),
);

test(
  'creates a graph as it was read, independent of --order-nodes',
  inCluster(async (cluster, folder) => {
    await bring(cluster, folder, ['names.txt'], { orderNodes: 'name', name: 'one' });
    await bring(cluster, folder, ['names.txt'], { name: 'two' });
    const { nodeLabels } = cluster.find(GRAPH, 'names').spec as { nodeLabels?: unknown };
    assert.equal(nodeLabels, ['d', 'b', 'a']);
    assert.equal(
      ['one-default', 'two-default'].map((name) => field(cluster, name, 'orderNodes')),
      ['name', undefined],
    );
  }),
);

test(
  'creates nothing if two simulations have the same name',
  inCluster(async (cluster, folder) => {
    const asked = (repetitions: number) =>
      planFromFlags([join(folder, 'ring.txt')], { ...FLAGS, repetitions });
    const options = {
      cluster,
      namespace: 'n',
      deployment: {},
      strategies: [],
      protocols: [],
      notice: () => {},
      signal: new AbortController().signal,
    };
    const both = [...(await asked(2)), ...(await asked(3))];
    const message = await refused(submit(both, options, []));
    assert.match(message, /two simulations have the name ring-default/);
    assert.throws(() => cluster.find(SIMULATION, 'ring-default'));
  }),
);

test(
  'sets a given seed in the spec, and otherwise lets the operator draw it for a single simulation',
  inCluster(async (cluster, folder) => {
    await bring(cluster, folder, ['ring.txt'], {}, { nodesPerHost: 3 });
    assert.equal(cluster.find(SIMULATION, 'ring-default').spec, {
      graphSelector: { matchLabels: { name: 'ring' } },
      repetitions: 30,
      redraw: 'run',
      nodesPerHost: 3,
    });
    await bring(cluster, folder, ['ring.txt'], { seed: 4, name: 'other' });
    assert.is(field(cluster, 'other-default', 'seed'), 4);
  }),
);

test(
  'follows an equal existing Simulation, and rejects a different one',
  inCluster(async (cluster, folder) => {
    const algorithm = ['default'];
    const first = await bring(cluster, folder, ['ring.txt'], { algorithm });
    const { length } = cluster.changes;
    const again = await bring(cluster, folder, ['ring.txt'], { algorithm });
    assert.is(again.begun[0].uid, first.begun[0].uid);
    assert.equal(again.said, ['ring-default already exists; following it']);
    const other = bring(cluster, folder, ['ring.txt'], { algorithm, repetitions: 3 });
    assert.match(
      await refused(other),
      /Simulation ring-default, which differs from the requested Simulation \(spec\.repetitions: existing 30, requested 3\).*"name".*kubectl delete simulation ring-default -n n/,
    );
    const seeded = bring(cluster, folder, ['ring.txt', 'star.yaml'], { algorithm, seed: 3 });
    assert.match(
      await refused(seeded),
      /differs from the requested Simulation \(spec\.graphSelector/,
    );
    assert.is(cluster.changes.length, length);
    // Further algorithms use the seed of the existing Simulations.
    cluster.setStatus(SIMULATION, 'ring-default', { state: 'Running', seed: 99 });
    await bring(cluster, folder, ['ring.txt'], { algorithm: ['default', 'default_memory'] });
    assert.is(field(cluster, 'ring-default-memory', 'seed'), 99);
    // The graph may have changed since the Simulation was accepted.
    const accepted = [{ name: 'ring', sha256: '0'.repeat(64), nodes: 3 }];
    cluster.setStatus(SIMULATION, 'ring-default', { state: 'Running', accepted });
    assert.match(
      await refused(bring(cluster, folder, ['ring.txt'], { algorithm })),
      /differs from the requested Simulation \(in the graph ring\)/,
    );
  }),
);

test(
  'reuses an equal existing Graph, and does not change a different one',
  inCluster(async (cluster, folder) => {
    await bring(cluster, folder, ['star.yaml', 'ring.txt']);
    await bring(cluster, folder, ['star.yaml', 'path.txt'], { name: 'more' });
    const labels = Object.keys(cluster.find(GRAPH, 'star').metadata?.labels ?? {});
    assert.is(labels.filter((label) => label.startsWith('gossip.io/set-')).length, 2);
    assert.ok(labels.includes('series'));
    const metadata = { name: 'ring', namespace: 'n' };
    cluster.put(GRAPH, { metadata, spec: { adjacencyList: ['0 1', '1'] } } as RawGraph);
    const { length } = cluster.changes;
    const other = bring(cluster, folder, ['ring.txt'], { name: 'third' });
    assert.match(
      await refused(other),
      /the namespace n already has a Graph ring, which differs from the graph in .*ring\.txt: .*kubectl delete graph ring -n n/,
    );
    assert.is(cluster.changes.length, length);
  }),
);

test(
  'keeps the selector of a Simulation, and rejects it if it selects further Graphs',
  inCluster(async (cluster, folder) => {
    await bring(cluster, folder, ['star.yaml', 'sim.yaml']);
    assert.equal(cluster.find(SIMULATION, 'sim').spec, {
      graphSelector: { matchLabels: { series: 'tests' } },
      repetitions: 2,
      redraw: 'run',
    });
    const metadata = { name: 'further', namespace: 'n', labels: { series: 'tests' } };
    cluster.put(GRAPH, { metadata, spec: { adjacencyList: ['0 1', '1'] } } as RawGraph);
    const flags = { name: 'again' };
    assert.match(
      await refused(bring(cluster, folder, ['star.yaml', 'sim.yaml'], flags)),
      /^again selects Graphs with the labels series=tests, but the namespace n has other Graphs with these labels: further;/,
    );
  }),
);

test(
  'creates a ConfigMap with custom strategies, which is deleted with the Simulation',
  inCluster(async (cluster, folder) => {
    const flags = { strategies: join(folder, 'strategies'), algorithm: ['mine', 'default'] };
    const { begun } = await bring(cluster, folder, ['ring.txt'], flags);
    const strategies = String(field(cluster, 'ring-mine', 'strategies'));
    assert.match(strategies, /^ring-mine-strategies-[0-9a-f]{8}$/);
    const configMap = cluster.find(CONFIG_MAP, strategies);
    assert.equal(configMap.data, { 'mine.ts': FILES['strategies/mine.ts'] });
    const [owner] = configMap.metadata?.ownerReferences ?? [];
    assert.is(owner.uid, begun[0].uid);
    assert.is(field(cluster, 'ring-default', 'strategies'), undefined);
  }),
);

test('refuses a strategy with an import that its ConfigMap would lack', () => {
  const code = `import '../k.js';\n${FILES['strategies/mine.ts']}`;
  return inFolder({ ...FILES, 'strategies/mine.ts': code, 'k.js': '' }, async (folder) => {
    const cluster = clientFixture();
    const flags = { strategies: join(folder, 'strategies'), algorithm: ['mine'] };
    assert.match(await refused(bring(cluster, folder, ['ring.txt'], flags)), 'imports ../k.js');
    assert.throws(() => cluster.find(SIMULATION, 'ring-mine'));
  });
});

test(
  'a cluster plans the same part of a graph, also if only the other parts lack numbers',
  inCluster(async (cluster, folder) => {
    const flags = {
      algorithm: ['edge_weighted'],
      schedule: 'asynchronous',
      clock: { rate: 'rate' },
    };
    const [{ plan }] = (await bring(cluster, folder, ['gaps.json'], flags)).all;
    assert.equal([...plan.graphs[0].rates], [1, 2, 3]);
    const again = await planInCluster(cluster, plan);
    assert.equal([again.id, again.graphs[0].given.graph.nodeCount], [plan.id, 5]);
    // The Graph is recognized as the same.
    await bring(cluster, folder, ['gaps.json'], { ...flags, name: 'other' });
  }),
);

test(
  'a cluster has the latencies of a file whose title, cells or other columns say what they mean',
  inCluster(async (cluster, folder) => {
    for (const [file, more] of [
      ['titled.txt'],
      ['copied.csv'],
      ['units.csv', { latencyUnit: 's' }],
    ]) {
      const flags = { latency: 'edges', protocol: 'flood', ...more };
      const [{ plan }] = (await bring(cluster, folder, [file], flags)).all;
      const again = await planInCluster(cluster, plan);
      assert.equal([again.id, again.graphs[0].latency.delays[0]], [plan.id, 50_000], file);
    }
  }),
);

test(
  'creates a Simulation for each combination of lists, with one seed, and finds them again',
  inCluster(async (cluster, folder) => {
    const flags = { protocol: ['push', 'pull'], crash: [[{ count: 0 }, { count: 1, at: 2 }]] };
    const names = (await bring(cluster, folder, ['ring.txt'], flags)).begun.map(({ name }) => name);
    assert.equal(names.slice(0, 2), [
      'ring-push-crash-0-default',
      'ring-push-crash-count-1-at-2-default',
    ]);
    const seeds = names.map((name) => field(cluster, name, 'seed'));
    assert.type(seeds[0], 'number');
    assert.equal(seeds, Array(4).fill(seeds[0]));
    const { said } = await bring(cluster, folder, ['ring.txt'], flags);
    assert.is(said.filter((text) => text.includes('already exists')).length, 4);
  }),
);

test(
  'leaves the measurement to the operator, so that the same command follows a live Simulation',
  inCluster(async (cluster, folder) => {
    const flags = { live: true, name: 'once', repetitions: 1 };
    await bring(cluster, folder, ['ring.txt'], flags);
    const fields = ['measurement', 'deployment', 'repetitions'];
    assert.equal(
      fields.map((name) => field(cluster, 'once-default', name)),
      [undefined, undefined, 1],
    );
    const { said } = await bring(cluster, folder, ['ring.txt'], flags);
    assert.equal(said, ['once-default already exists; following it']);
    const byWorkers = bring(cluster, folder, ['ring.txt'], flags, { parallelism: 2 });
    assert.match(await refused(byWorkers), /^live runs execute on hosts/);
  }),
);

test(
  'follows a Simulation with nodes that kubectl has applied from the same file',
  inCluster(async (cluster, folder) => {
    cluster.put(SIMULATION, OF_NODES);
    const { said } = await bring(cluster, folder, ['nodes.json']);
    assert.equal(said, ['a already exists; following it']);
    const other = bring(cluster, folder, ['nodes.json'], { peers: 10 });
    assert.match(await refused(other), 'spec.peers: existing 20, requested 10');
  }),
);

needs(test, 'Node 24')(
  'names a module by its hash, and does not upload it',
  inCluster(async (cluster, folder) => {
    const first = await floodModule();
    const second = await floodModule('log("new")');
    const flags = { protocols: folder, protocol: ['mine'], name: 'a', seed: 1 };
    writeFileSync(join(folder, 'mine.wasm'), first);
    const { all, said } = await bring(cluster, folder, ['ring.txt'], flags);
    const { name } = all[0].plan;
    assert.equal(cluster.changes, ['create Graph ring', `create Simulation ${name}`]);
    assert.equal(
      ['moduleSha256', 'protocols', 'deployment'].map((key) => field(cluster, name, key)),
      [createHash('sha256').update(first).digest('hex'), undefined, 'memory'],
    );
    assert.match(said[0], 'image must contain the same file as /programs/mine.wasm');

    writeFileSync(join(folder, 'mine.wasm'), second);
    const rebuilt = await refused(bring(cluster, folder, ['ring.txt'], flags));
    assert.match(rebuilt, 'spec.moduleSha256: existing');
    const spec = { nodes: 4, protocol: 'mine', moduleSha256: 'a'.repeat(64) };
    writeFileSync(join(folder, 'stale.json'), JSON.stringify({ ...OF_NODES, spec }));
    const stale = await refused(bring(cluster, folder, ['stale.json'], { protocols: folder }));
    assert.match(stale, 'spec.moduleSha256 differs from the SHA-256 of');
  }),
);

test.run();
