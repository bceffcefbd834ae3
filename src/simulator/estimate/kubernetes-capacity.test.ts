import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { joinMessages, render, spellResource } from '../../base/errors/index.ts';
import type { DeploymentSpec } from '../requests/deployment.ts';
import type { Machine } from './fit.ts';
import { checkKubernetesCapacity } from './kubernetes-capacity.ts';
import type { SimulationSizes } from './sizes.ts';

const sizesOf = (nodes: number): SimulationSizes => ({
  name: 'simulation',
  executions: 1,
  repetitions: 30,
  memory: 'none',
  measures: [],
  aggregate: 'minimum',
  history: 'rounds',
  runsPerBlock: null,
  graphs: [
    {
      name: 'graph',
      nodes,
      edges: 4 * nodes,
      informed: 1 / nodes,
      resourceBytes: 1000,
      picturedRounds: 0,
      isDrawn: false,
    },
  ],
});

const machine = (pods: number, more: Partial<Machine> = {}): Machine => ({
  labels: {},
  taints: [],
  allocatable: { pods: `${pods}`, cpu: '16', memory: '64Gi' },
  ...more,
});
const small = (cpu: string, memory: string) =>
  machine(110, { allocatable: { pods: '110', cpu, memory } });
const asks = (requests: Record<string, string>) => ({ pod: { resources: { requests } } });

const GPU = { key: 'gpu', value: 'yes', effect: 'NoSchedule' };
const NOT_READY = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' };
const SSD = machine(300, { labels: { disk: 'ssd' } });

const ROWS: [
  what: string,
  nodes: number,
  deployment: DeploymentSpec,
  machines: Machine[],
  problem: RegExp | null,
][] = [
  ['all fit', 299, {}, [machine(300)], null],
  [
    'the runner needs room, too',
    300,
    {},
    [machine(300)],
    /needs 300 hosts.*can hold 299 if nothing else runs there: set "nodesPerHost: 2"$/,
  ],
  ['several machines together', 219, {}, [machine(110), machine(110)], null],
  [
    'a machine that is not ready does not count',
    219,
    {},
    [machine(110), machine(110, { taints: [NOT_READY] })],
    /the 1 machine available to the simulation can hold 109/,
  ],
  [
    'PreferNoSchedule does not exclude a machine',
    50,
    {},
    [machine(110, { taints: [{ ...GPU, effect: 'PreferNoSchedule' }] })],
    null,
  ],
  [
    'a tolerated taint',
    50,
    { pod: { tolerations: [{ key: 'gpu', value: 'yes' }] } },
    [machine(110, { taints: [GPU] })],
    null,
  ],
  [
    'a toleration with another value',
    50,
    { pod: { tolerations: [{ key: 'gpu', value: 'no' }] } },
    [machine(110, { taints: [GPU] })],
    /has 1 machine, but none on which the simulation's pods can be scheduled/,
  ],
  [
    'a toleration with another effect',
    50,
    { pod: { tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] } },
    [machine(110, { taints: [GPU] })],
    /but none on which the simulation's pods can be scheduled/,
  ],
  [
    'a matching nodeSelector',
    250,
    { pod: { nodeSelector: { disk: 'ssd' } } },
    [SSD, machine(10)],
    null,
  ],
  [
    'a nodeSelector that no machine matches',
    250,
    { pod: { nodeSelector: { disk: 'hdd' } } },
    [SSD, machine(10)],
    /has 2 machines, but none on which the simulation's pods can be scheduled: change spec\.pod\.nodeSelector or/,
  ],
  ['CPU', 30, asks({ cpu: '100m' }), [small('2', '64Gi')], /can hold 19 if/],
  [
    'memory',
    30,
    asks({ memory: '1Gi' }),
    [small('16', '8Gi')],
    /can hold 7 if.*set "nodesPerHost: 5"$/,
  ],
  [
    'hosts fit machine by machine',
    3,
    asks({ memory: '5Gi' }),
    [small('16', '8Gi'), small('16', '8Gi')],
    /needs 3 hosts, but the 2 machines .* hold 2 /,
  ],
  [
    'a host larger than any machine',
    3,
    asks({ memory: '9Gi' }),
    [small('16', '8Gi'), small('16', '8Gi')],
    /^a host requests 5m CPU and 9Gi memory, but the 2 machines .* cannot hold one beside the runner$/,
  ],
  [
    'a resource that no machine has',
    3,
    asks({ 'nvidia.com/gpu': '1' }),
    [machine(110)],
    /cannot hold one/,
  ],
  ['no room for any host', 300, {}, [machine(1)], /cannot hold one/],
  [
    'workers can run one after the other',
    1,
    { deployment: 'memory', parallelism: 8 },
    [small('2', '8Gi')],
    null,
  ],
  [
    'at least one worker must fit',
    1,
    { deployment: 'memory' },
    [small('250m', '8Gi')],
    /^a worker requests 500m CPU .* cannot hold one$/,
  ],
];

for (const [what, nodes, deployment, machines, problem] of ROWS) {
  test(`room on machines: ${what}`, () => {
    const { problems, notes } = checkKubernetesCapacity(machines, sizesOf(nodes), deployment);
    if (problem === null) {
      assert.equal(problems, []);
      assert.match(notes.join(), /can hold \d+ .*if nothing else runs there/);
    } else assert.match(render(joinMessages(problems, '; '), spellResource), problem);
  });
}

test('suggests a number of nodes per host that fits', () => {
  for (const nodes of [400, 5000, 100_000]) {
    const machines = [machine(300), small('1', '4Gi')];
    const [problem] = checkKubernetesCapacity(machines, sizesOf(nodes), {}).problems;
    const nodesPerHost = Number(/nodesPerHost: (\d+)"$/.exec(render(problem, spellResource))?.[1]);
    assert.equal(
      checkKubernetesCapacity(machines, sizesOf(nodes), { nodesPerHost }).problems,
      [],
      problem,
    );
  }
});

test('suggests a number of node services per pod that fits', () => {
  const deployment = 'node-services';
  for (const memory of ['1Gi', '2Gi', '4Gi', '8Gi']) {
    const machines = [small('16', memory)];
    const [problem] = checkKubernetesCapacity(machines, sizesOf(1000), { deployment }).problems;
    const nodesPerHost = Number(/nodesPerHost: (\d+)"$/.exec(render(problem, spellResource))?.[1]);
    assert.ok(nodesPerHost > 1, memory);
    const { problems } = checkKubernetesCapacity(machines, sizesOf(1000), {
      deployment,
      nodesPerHost,
    });
    assert.equal(problems, [], memory);
  }
});

test.run();
