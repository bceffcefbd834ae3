import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseGraphResource, unlistedGraph } from '../../../graph/formats/index.ts';
import { simulationSpec } from '../../../simulator/model/settings.ts';
import { planOne } from '../../../simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../../simulator/plugins/index.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import { accept } from './accept.ts';

const resource = (name: string, spec: object) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name, labels: { series: 's' } },
  spec,
});
const nowhere = () => undefined;
const graph = (name: string, adjacencyList = ['0 1', '1 2', '2']) =>
  parseGraphResource(resource(name, { adjacencyList }), `Graph ${name}`, nowhere);
const unlisted = (name: string, nodes: number) =>
  unlistedGraph(resource(name, { source: { object: 'x/big.txt', nodes } }), name, nowhere)!;

const specOf = (fields: object = {}) =>
  simulationSpec.parse({
    graphSelector: { matchLabels: { series: 's' } },
    randomInitialization: true,
    ...fields,
  });

function judge(
  fields: object,
  graphs = [graph('a')],
  objects: ReturnType<typeof unlisted>[] = [],
  deployment: DeploymentSpec = {},
) {
  return accept({
    name: 'sim',
    namespace: 'n',
    spec: specOf(fields),
    deployment,
    selected: { graphs, unlisted: objects },
    limits: { hosts: 100 },
  });
}

async function accepted(...requested: Parameters<typeof judge>) {
  const acceptance = await judge(...requested);
  if (!acceptance.accepted) throw new Error(acceptance.message);
  return acceptance;
}

async function refused(...requested: Parameters<typeof judge>) {
  const acceptance = await judge(...requested);
  if (acceptance.accepted) throw new Error('it was accepted');
  return acceptance;
}

test('accepts the same plan as gossip run, with the same hashes and folder', async () => {
  const graphs = [graph('a'), graph('b', ['0 1', '1'])];
  const spec = { repetitions: 3, algorithm: 'weighted_factor', factor: [1.5, 2] };
  const acceptance = await accepted(spec, graphs);
  const simulation = { name: 'sim', spec: specOf(spec), place: 'x' };
  const plan = await planOne(simulation, graphs, openStrategies(), 42);
  assert.is(acceptance.folder?.(42), plan.folder);
  assert.equal(
    acceptance.graphs,
    plan.graphs.map(
      ({
        source: {
          name,
          graph: { nodeCount, edgeCount },
        },
        sha256,
      }) => ({
        name,
        sha256,
        nodes: nodeCount,
        edges: edgeCount,
      }),
    ),
  );
  assert.is(acceptance.runs, 12);
  assert.match(acceptance.message, /^2 graphs of 2 to 3 nodes, 3 node services, 12 runs$/);
});

test('a Simulation without a deployment gets node services only if they are known to run it', async () => {
  const kindOf = async (...requested) => (await accepted(...requested)).deployment;
  const requests = { memory: '64Mi' };
  for (const fields of [
    {},
    { tls: false },
    { nodesPerHost: 2 },
    { pod: { resources: { requests } } },
  ])
    assert.is(await kindOf({}, undefined, [], fields), 'node-services', JSON.stringify(fields));
  for (const fields of [
    { deployment: 'hosts' },
    { tls: true },
    { strategies: 'mine' },
    { protocols: 'mine' },
    { pod: { resources: { limits: requests } } },
  ])
    assert.is(await kindOf({}, undefined, [], fields), 'hosts', JSON.stringify(fields));
  for (const spec of [
    { fanOut: 2 },
    { aggregate: 'mean' },
    { algorithm: 'community_label_propagation' },
  ])
    assert.is(await kindOf(spec), 'hosts', JSON.stringify(spec));
  const path = Array.from({ length: 1000 }, (_, node) => `${node} ${node + 1}`);
  assert.is(
    await kindOf({}, [graph('a'), graph('b', [...path, '1000'])], [], { nodesPerHost: 100 }),
    'hosts',
  );
  assert.is(await kindOf({}, [graph('a')], [unlisted('b', 5)]), 'hosts');
  assert.is(await kindOf({ nodes: 20, graphSelector: undefined }, []), 'hosts');
  assert.is(await kindOf({}, undefined, [], { deployment: 'memory' }), 'memory');
});

test('a Simulation without a deployment gets hosts if only they fit into a quota', async () => {
  const within = (memory: string) =>
    accept({
      name: 'sim',
      namespace: 'n',
      spec: specOf(),
      deployment: {},
      selected: { graphs: [graph('a')], unlisted: [] },
      limits: { quotas: [{ name: 'q', hard: { 'requests.memory': memory } }] },
    });
  assert.is((await within('1Gi')).deployment, 'node-services');
  assert.is((await within('350Mi')).deployment, 'hosts');
  assert.is((await within('100Mi')).reason, 'DoesNotFit');
});

for (const [what, fields, graphs, reason, words] of [
  [
    'an unknown algorithm',
    { algorithm: 'defualt' },
    [graph('a')],
    'UnknownAlgorithm',
    /^spec\.algorithm: .*did you mean default\?/,
  ],
  [
    'all algorithms',
    { algorithm: 'all' },
    [graph('a')],
    'UnknownAlgorithm',
    /^spec\.algorithm: "all" stands for several algorithms.*gossip run --algorithm all/,
  ],
  [
    'no graph',
    {},
    [],
    'NoGraph',
    /^spec\.graphSelector \(series: s\) matches no Graph in the namespace n/,
  ],
  [
    'a source that is a part of its own',
    { start: 'source', source: 2 },
    [graph('a', ['0 1', '1', '2'])],
    'InvalidGraph',
    /^Graph a: .*source 2 has no neighbors/,
  ],
  [
    'a parameter out of bounds',
    { algorithm: 'default', parameters: { x: 1 } },
    [graph('a')],
    'InvalidSpec',
    /^spec: .*"x"/,
  ],
  [
    'a source that is not a node',
    { start: 'source', source: 9 },
    [graph('a')],
    'InvalidGraph',
    /9/,
  ],
] as const) {
  test(`refuses ${what}`, async () => {
    const { reason: said, message } = await refused(fields, [...graphs]);
    assert.is(said, reason, message);
    assert.match(message, words);
  });
}

test('leaves a custom algorithm to the runner', async () => {
  const { runs, folder, graphs } = await accepted(
    { algorithm: 'my_own', parameters: { x: [1, 2] } },
    [graph('a')],
    [],
    { strategies: 'mine' },
  );
  assert.equal([runs, folder, graphs.length], [null, null, 1]);
  const known = await accepted({}, [graph('a')], [], { strategies: 'mine' });
  assert.is(known.runs, 1);
});

test('leaves a newer built-in name to the runner, because a custom strategy may have it', async () => {
  const spec = { algorithm: 'timetable', protocol: 'push', parameters: { own: 1 } };
  const { runs, folder } = await accepted(spec, [graph('a')], [], { strategies: 'mine' });
  assert.equal([runs, folder], [null, null]);
  assert.is((await accepted({ algorithm: 'timetable' })).runs, 1);
});

test('accepts graphs that only the runner reads, in the order of names', async () => {
  const { graphs, folder, runs } = await accepted(
    {},
    [graph('a'), graph('c')],
    [unlisted('b', 90)],
  );
  assert.equal(
    graphs.map(({ name, nodes, sha256 }) => [name, nodes, sha256 !== undefined]),
    [
      ['a', 3, true],
      ['b', 90, false],
      ['c', 3, true],
    ],
  );
  assert.equal([folder, runs], [null, 3]);
  const alone = await accepted({ start: 'source', source: 77 }, [], [unlisted('b', 90)]);
  assert.equal(alone.graphs, [{ name: 'b', nodes: 90 }]);
  assert.is(
    (await refused({ algorithm: 'x' }, [], [unlisted('b', 90)])).reason,
    'UnknownAlgorithm',
  );
});

test("estimates a generated graph's size from its parameters", async () => {
  const generate = { family: 'complete', nodeCount: 80 };
  const made = unlistedGraph(resource('b', { generate }), 'b', nowhere)!;
  const { graphs } = await accepted({}, [], [made]);
  assert.equal(graphs, [{ name: 'b', nodes: 80, edges: 3160 }]);
});

test('refuses a Simulation that needs more hosts than allowed', async () => {
  const { reason, message } = await refused({}, [], [unlisted('b', 101)]);
  assert.is(reason, 'DoesNotFit');
  assert.match(message, /101.*100/);
  await accepted({}, [], [unlisted('b', 101)], { nodesPerHost: 2 });
});

test('refuses a Simulation that exceeds a ResourceQuota, and suggests nodesPerHost', async () => {
  const quotas = [{ name: 'small', hard: { pods: '3' } }];
  const request = { name: 'sim', namespace: 'n', spec: specOf(), limits: { quotas } };
  const selected = { graphs: [graph('a')], unlisted: [] };
  const { accepted: fits, message } = await accept({ ...request, deployment: {}, selected });
  assert.is(fits, false);
  assert.match(message, /4 pods.*ResourceQuota small.*3 pods.*nodesPerHost: 2/);
  const fewer = await accept({ ...request, deployment: { nodesPerHost: 2 }, selected });
  assert.is(fewer.accepted, true);
});

const NODES = { graphSelector: { matchLabels: {} }, randomInitialization: undefined, nodes: 5000 };

test('accepts nodes without a Graph, and leaves generating it to the workers', async () => {
  const fields = { ...NODES, protocol: 'flood', latency: 'regions' };
  const { graphs, folder } = await accepted(fields, [], [], { deployment: 'memory' });
  assert.equal(graphs, [{ name: '5000-nodes', nodes: 5000, edges: 50_000 }]);
  assert.is(folder, null);
  assert.match((await judge(fields, [])).message, /a timed simulation.*add "deployment: memory/);
  assert.match((await judge({ ...fields, peers: 5000 }, [])).message, /from 2 to 4999/);
});

test('a running cluster runs on workers, and not on hosts', async () => {
  const fields = { algorithm: 'untold', runningFor: 0 };
  await accepted(fields, [graph('a')], [], { deployment: 'memory' });
  for (const deployment of [{}, { deployment: 'hosts' }, { deployment: 'node-services' }]) {
    const { message } = await refused(fields, [graph('a')], [], deployment);
    assert.match(message, /runningFor.*"deployment: memory"/);
  }
});

test('a custom protocol may be a timed one', async () => {
  const own = { deployment: 'memory', protocols: 'mine' } as const;
  const fields = { ...NODES, nodes: 20_000, protocol: 'own' };
  for (const more of [{}, { items: 3, preset: 'x' }, { parameters: { d: 4 } }])
    assert.is((await accepted({ ...fields, ...more }, [], [], own)).graphs[0].edges, 200_000);
  const { message } = await judge({ ...fields, items: 3, latency: 'regions:mars' }, [], [], own);
  assert.match(message, /unknown region "mars"/);
});

test('sir is built in if it has beta, and may otherwise be a custom protocol', async () => {
  const custom = { deployment: 'memory', protocols: 'mine' } as const;
  const sir = { ...NODES, nodes: 20, protocol: 'sir' };
  await accepted(sir, [], [], custom);
  await accepted({ ...sir, beta: 0.1, gamma: 0.5 }, [], [], custom);
  assert.match((await judge({ ...sir, beta: 0.1 }, [], [], custom)).message, 'gamma');
});

test('a membership protocol has no edges, must fit, and may be a custom one of any name', async () => {
  const own = { deployment: 'memory', protocols: 'mine' } as const;
  const swim = { ...NODES, protocol: 'swim' };
  const { graphs } = await accepted(swim, [], [], { deployment: 'memory' });
  assert.equal(graphs, [{ name: '5000-nodes', nodes: 5000, edges: 0 }]);
  const { reason } = await judge({ ...swim, nodes: 40_000 }, [], [], { deployment: 'memory' });
  assert.is(reason, 'DoesNotFit');
  await accepted({ ...NODES, protocol: 'own+swim' }, [], [], own);
  await accepted({ ...NODES, protocol: 'own', items: 0 }, [], [], own);
  const { runs } = await accepted({ ...swim, peers: 4, parameters: { k: [1, 2] } }, [], [], own);
  assert.is(runs, null);
});

test('accepts a module by its hash alone, as a timed protocol', async () => {
  const module = { deployment: 'memory', moduleSha256: 'a'.repeat(64) } as const;
  const fields = { ...NODES, nodes: 20, protocol: 'mine', repetitions: 3 };
  for (const more of [{}, { items: 0 }, { parameters: { d: 4 } }]) {
    const { runs, folder } = await accepted({ ...fields, ...more }, [], [], module);
    assert.equal([runs, folder], [3, null]);
  }
  const onHosts = await refused(fields, [], [], { ...module, deployment: 'hosts' });
  assert.match(onHosts.message, 'a timed simulation runs on workers');
  await refused(fields, [], [], { deployment: 'memory' });
});

test('refuses what node services cannot run, without loading custom code', async () => {
  const nodes = { deployment: 'node-services', strategies: 'map', protocols: 'map' };
  assert.match(
    (await accepted({ algorithm: 'mine' }, [graph('a')], [], nodes)).message,
    '3 node services',
  );
  assert.match(
    (await accepted({}, [graph('a')], [unlisted('big', 200)], { ...nodes, nodesPerHost: 50 }))
      .message,
    '4 node service pods',
  );
  for (const [fields, stored, message] of [
    [
      { aggregate: 'mean' },
      [],
      'do not support "aggregate: mean": leave that out, or simulate it with "deployment: memory"',
    ],
    [{ protocol: 'mine' }, [], 'do not support "protocol: mine"'],
    [{}, [unlisted('big', 1001)], 'at most 1,000 node services'],
    [{}, [unlisted('big', 101)], 'set "nodesPerHost: 2"'],
  ]) {
    assert.match((await refused(fields, [graph('a')], stored, nodes)).message, message);
  }
});

test.run();
