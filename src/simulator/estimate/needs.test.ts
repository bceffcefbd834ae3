import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellResource } from '../../base/errors/index.ts';
import type { DeploymentSpec } from '../requests/deployment.ts';
import type { Limits } from './fit.ts';
import { estimateNeeds, type Needs } from './needs.ts';
import type { GraphSizes, SimulationSizes } from './sizes.ts';
import { scaleTime } from './time.ts';

const GIBIBYTE = 2 ** 30;

function graph(nodes: number, edges = 4 * nodes, name = 'graph'): GraphSizes {
  const resourceBytes = 10 * edges;
  const pictures = { picturedRounds: 0, isDrawn: false };
  return { name, nodes, edges, informed: 1 / nodes, loop: 'fast', resourceBytes, ...pictures };
}

function sizesOf(
  graphs: readonly GraphSizes[],
  more: Partial<SimulationSizes> = {},
): SimulationSizes {
  return {
    name: 'simulation',
    executions: 1,
    repetitions: 30,
    memory: 'none',
    measures: [],
    aggregate: 'minimum',
    history: 'rounds',
    runsPerBlock: null,
    graphs,
    ...more,
  };
}

function inCluster(nodes: number, deployment: DeploymentSpec = {}, limits: Limits = {}): Needs {
  return estimateNeeds(sizesOf([graph(nodes)]), { on: 'kubernetes', deployment }, limits);
}

test('counts one host per nodesPerHost nodes, and one pod for the runner', () => {
  const rows: [nodes: number, deployment: DeploymentSpec, hosts: number, pods: number][] = [
    [20, {}, 20, 21],
    [1000, { nodesPerHost: 100 }, 10, 11],
    [1001, { nodesPerHost: 100 }, 11, 12],
    [5, { nodesPerHost: 100 }, 1, 2],
    [1000, { deployment: 'memory' }, 1, 1],
    [1000, { deployment: 'memory', parallelism: 4 }, 4, 4],
  ];
  for (const [nodes, deployment, hosts, pods] of rows) {
    const { cluster } = inCluster(nodes, deployment);
    assert.is(cluster?.holders.count, hosts, JSON.stringify(deployment));
    assert.is(cluster?.pods, pods);
    assert.is(cluster?.objects.Pod, pods);
  }
});

test('estimates pods for the largest graph of a series, and keeps all runners', () => {
  const series = sizesOf([graph(100), graph(300, 400), graph(200)]);
  const { cluster, runs } = estimateNeeds(series, {
    on: 'kubernetes',
    deployment: { nodesPerHost: 10 },
  });
  assert.is(runs, 90);
  assert.is(cluster?.pods, 31);
  assert.equal(cluster?.objects, {
    Pod: 33,
    Job: 4,
    Service: 1,
    EndpointSlice: 1,
    Secret: 3,
    NetworkPolicy: 3,
  });
});

test('sums the requests of all pods', () => {
  const { cluster } = inCluster(100);
  const { holders, runner, requests, limits } = cluster!;
  const megabytes = (text: string) => Number(text.replace('Mi', '')) * 2 ** 20;
  assert.is(
    requests.memory,
    100 * megabytes(holders.requests.memory) + megabytes(runner!.requests.memory),
  );
  assert.is(Math.round(requests.cpu * 1000), 100 * 5 + 100);
  assert.is(limits.cpu, null);
  assert.ok(limits.memory! > requests.memory);
});

test('resources of a Simulation replace our estimates for hosts, but not for the runner', () => {
  const pod = { resources: { requests: { cpu: '1' }, limits: { memory: '1Gi' } } };
  const { cluster } = inCluster(10, { pod });
  assert.equal(cluster?.holders.requests, { cpu: '1', memory: '1Gi' });
  assert.equal(cluster?.holders.limits, { memory: '1Gi' });
  assert.is.not(cluster?.runner?.requests.cpu, '1');
  assert.ok(cluster!.requests.memory > 10 * GIBIBYTE && cluster!.requests.cpu > 10);
});

test('suggests a change for needs that exceed a limit', () => {
  const quota = (hard: Record<string, string>, scoped = false): Limits => ({
    quotas: [{ name: 'small', hard, scoped }],
  });
  const workers: DeploymentSpec = { deployment: 'memory', parallelism: 4 };
  const rows: [nodes: number, deployment: DeploymentSpec, limits: Limits, said: RegExp[]][] = [
    [200, {}, {}, []],
    [200, {}, { hosts: 200, pods: 201 }, []],
    [
      200,
      {},
      { hosts: 50 },
      [/^it needs 200 hosts, but at most 50 hosts are allowed: set "nodesPerHost: 4" or more$/],
    ],
    [
      200,
      {},
      { pods: 51 },
      [/^it needs 201 pods, but the limit is 51 pods: set "nodesPerHost: 4" or more$/],
    ],
    [200, {}, { pods: 1 }, [/it cannot run there$/]],
    [
      200,
      {},
      quota({ pods: '50' }),
      [/the ResourceQuota small allows 50 pods: set "nodesPerHost: 5" or more$/],
    ],
    [200, {}, quota({ pods: '50' }, true), []],
    [
      200,
      {},
      quota({ 'requests.cpu': '1', 'requests.storage': '1' }),
      [/^it requests 1.1 cores, but .* small allows 1 core \(requests.cpu\)$/],
    ],
    [200, {}, quota({ cpu: '1100m', memory: '100Gi', 'count/jobs.batch': '2' }), []],
    [
      200,
      {},
      quota({ memory: '1Gi' }),
      [/^it requests .* GiB of memory, but .* 1 GiB of memory \(memory\)$/],
    ],
    [
      200,
      {},
      quota({ 'count/jobs.batch': '1' }),
      [/^it needs 2 Jobs, but .* 1 Job \(count\/jobs.batch\)$/],
    ],
    [200, {}, quota({ pods: 'many' }), []],
    [200, workers, { pods: 3 }, [/^it needs 4 pods, .*: set "parallelism: 3" or less$/]],
    [200, workers, { hosts: 3 }, [/^it needs 4 workers, but at most 3 workers are allowed/]],
    [
      1_000_000,
      {},
      {},
      [
        /^it needs 1,000,000 hosts, but a Kubernetes Job has at most 100,000 hosts: set "nodesPerHost: 10" /,
      ],
    ],
  ];
  for (const [nodes, deployment, limits, said] of rows) {
    const problems = inCluster(nodes, deployment, limits).problems.map((text) =>
      render(text, spellResource),
    );
    const place = `${nodes} nodes, ${JSON.stringify(limits)}: ${problems.join('; ')}`;
    assert.is(problems.length, said.length, place);
    for (const [index, words] of said.entries()) assert.match(problems[index], words);
  }
});

test('reports if the list of graphs exceeds the size of a Secret', () => {
  const many = sizesOf(
    Array.from({ length: 9000 }, (_, i) => graph(10, 20, `a-graph-with-a-long-name-${i}`)),
  );
  const { problems } = estimateNeeds(many, { on: 'kubernetes', deployment: {} });
  assert.match(
    problems.join(),
    /Secret of .* a Secret holds 1 MiB: split it into several Simulations/,
  );
});

test('notes graphs that are too large for a resource, and quotas that require limits', () => {
  const large = sizesOf([graph(100_000)]);
  const deployment = { nodesPerHost: 1000 };
  const reported = estimateNeeds(large, { on: 'kubernetes', deployment }).notes.join('\n');
  assert.match(reported, /a graph needs 3.8 MiB.*spec.source/);
  const medium = sizesOf([graph(10_000)]);
  assert.match(
    estimateNeeds(medium, { on: 'kubernetes', deployment }).notes.join('\n'),
    /--server-side/,
  );
  const limits = { quotas: [{ name: 'strict', hard: { 'limits.cpu': '100' } }] };
  assert.match(inCluster(10, {}, limits).notes.join('\n'), /strict requires limits.cpu/);
  const pod = { resources: { limits: { cpu: '1' } } };
  // The runner still has no CPU limit.
  assert.match(inCluster(10, { pod }, limits).notes.join('\n'), /strict requires limits.cpu/);
  assert.equal(inCluster(10, { deployment: 'memory', pod }, limits).notes, []);
});

test('estimates less time for more machines, and uses the given number', () => {
  const alone = inCluster(200, {}, { machines: 1 });
  const guessed = inCluster(200, {});
  assert.equal([alone.cluster?.machines, guessed.cluster?.machines], [1, 2]);
  assert.ok(alone.time.total > 1.5 * guessed.time.total);
  assert.equal(alone.notes, []);
  assert.match(guessed.notes.join(), /2 machines with 110 pods each/);
});

test('estimates the number, memory and start time of processes', () => {
  const way = {
    on: 'processes',
    cores: 2,
    nodesPerHost: 1,
    processes: null,
    runsAtOnce: null,
  } as const;
  const few = estimateNeeds(sizesOf([graph(1000)]), { ...way, processes: 4 });
  const many = estimateNeeds(sizesOf([graph(100)]), way);
  assert.is(few.processes, 4);
  assert.is(many.processes, 100);
  assert.ok(many.memory > few.memory && many.memory > 100 * 30e6);
  assert.ok(many.time.starting > few.time.starting);
  const small = estimateNeeds(sizesOf([graph(100)]), way, { memory: GIBIBYTE });
  assert.match(
    small.problems.join(),
    /^the simulation needs about .* GiB of memory, but the limit is 1 GiB$/,
  );
});

test('estimates more time for more work in every deployment', () => {
  const ways = [
    { on: 'memory', jobs: 2 },
    { on: 'processes', cores: 2, nodesPerHost: 10, processes: null, runsAtOnce: null },
    { on: 'kubernetes', deployment: { nodesPerHost: 10 } },
    { on: 'kubernetes', deployment: { deployment: 'memory', parallelism: 2 } },
  ] as const;
  for (const way of ways) {
    const seconds = (graphs: GraphSizes[], more: Partial<SimulationSizes> = {}) =>
      estimateNeeds(sizesOf(graphs, more), way).time.total;
    const base = seconds([graph(1000)]);
    assert.ok(base > 0 && Number.isFinite(base));
    assert.ok(seconds([graph(2000)]) > base);
    assert.ok(seconds([graph(1000), graph(1000)]) > base);
    assert.ok(seconds([graph(1000)], { repetitions: 3000 }) > base);
    assert.ok(seconds([graph(1000)], { executions: 9 }) > base);
    assert.ok(seconds([graph(1000)], { memory: 'complex' }) > base);
    assert.ok(seconds([graph(1000)], { measures: ['betweenness'] }) > base);
    assert.ok(seconds([graph(1000)], { readsEdges: true }) > base);
    assert.ok(seconds([{ ...graph(1000), picturedRounds: 1000, isDrawn: true }]) > base);
  }
});

test('the total time is at most the sum of its phases', () => {
  const { time } = inCluster(1000, { nodesPerHost: 10 });
  const { total, starting, measuring, configuring, playing, storing } = time;
  assert.ok(total <= starting + measuring + configuring + playing + storing);
  assert.ok(total >= starting + playing);
});

test('a slower machine needs longer for every phase, except for live runs', () => {
  const time = { starting: 1, measuring: 2, configuring: 3, playing: 4, storing: 5, total: 14 };
  const doubled = { starting: 2, measuring: 4, configuring: 6, playing: 8, storing: 10, total: 28 };
  assert.equal(scaleTime(time, 2, false), doubled);
  assert.equal(scaleTime(time, 2, true), { ...doubled, playing: 4, total: 24 });
});

test('uses the rounds of pilot runs instead of the model', () => {
  const sizes = sizesOf([graph(1000)]);
  const way = { on: 'memory', jobs: 1 } as const;
  const model = estimateNeeds(sizes, way);
  assert.is(model.rounds.tried, 0);
  const tried = estimateNeeds(sizes, way, {}, { byGraph: [1000], tried: 3, unfinished: 0 });
  assert.ok(tried.time.playing > 10 * model.time.playing);
  assert.ok(tried.results.bytes > 10 * model.results.bytes);
});

test('the kernel shortens runs in memory, but not on hosts', () => {
  const runTime = (deployment: DeploymentSpec['deployment'], loop: GraphSizes['loop']) => {
    const sizes = sizesOf([{ ...graph(1000), loop }], { history: 'none' });
    return estimateNeeds(sizes, { on: 'kubernetes', deployment: { deployment } }, {}).time.playing;
  };
  assert.ok(runTime('memory', 'lanes') < runTime('memory', 'fast') / 2);
  assert.is(runTime('hosts', 'lanes'), runTime('hosts', 'fast'));
});

test.run();
