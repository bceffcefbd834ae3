import { type Message, msg } from '../../base/errors/index.ts';
import { parseQuantity } from '../../base/schema/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { concurrentRunsFor, type Sharing } from '../plan/index.ts';
import { hasNodeServices } from '../requests/deployment.ts';
import type { DeploymentSpec } from '../requests/index.ts';
import { findLimitViolations, type Limits } from './fit.ts';
import { bytesText } from './format.ts';
import { findHeapProblem, findHeapWarning } from './heap.ts';
import { checkKubernetesCapacity } from './kubernetes-capacity.ts';
import {
  estimateKubernetesNeeds,
  findLargestSizes,
  type KubernetesNeeds,
} from './kubernetes-needs.ts';
import {
  hostBytes,
  memoryBytes,
  nodeProcessesBytes,
  nodeRunnerBytes,
  runnerBytes,
  timedBytes,
} from './pods.ts';
import { estimateResults, type ResultsNeeds } from './results.ts';
import { modelRounds, type RoundsEstimate } from './rounds.ts';
import type { GraphSizes, SimulationSizes } from './sizes.ts';
import {
  type TimeNeeds,
  threadsWorthStarting,
  timeInMemory,
  timeOnPods,
  timeOnProcesses,
  timeOnWorkers,
} from './time.ts';
import { fewerThreadsText, findViewsProblem, threadsFor, viewBytes } from './views.ts';
import type { HostSizes } from './work.ts';

type ProcessSharing = Sharing & Pick<HostSizes, 'areNodeServices'>;

/** Where a simulation runs: in memory, on processes of this machine, or in a cluster. */
export type ExecutionTarget =
  | { readonly on: 'memory'; readonly jobs: number }
  | ({ readonly on: 'processes'; readonly cores: number } & ProcessSharing)
  | { readonly on: 'kubernetes'; readonly deployment: DeploymentSpec };

/**
 * The estimated needs of a simulation. Graphs are simulated one at a time, so the memory and pod figures are for the
 * largest graph.
 */
export interface Needs<Text extends Message = Message> {
  readonly runs: number;
  /** The estimated rounds per run. Absent for a timed simulation. */
  readonly rounds?: RoundsEstimate;
  /** The estimated events per run of a timed simulation. Absent for a simulation in rounds. */
  readonly events?: RoundsEstimate;
  /**
   * The names of the engine loops that will execute the runs. There is usually a single loop, but graphs of different
   * sizes can use different loops. A simulation that runs on hosts always uses the loop `shards`, and one on
   * node services the loop `calls`.
   */
  readonly loops: readonly (GraphSizes['loop'] | 'shards' | 'calls')[];
  /** The number of host processes, host pods or worker pods; 0 if the simulation runs in memory. */
  readonly processes: number;
  /**
   * The number of threads that execute runs. Only set in a single process, for a membership protocol or a protocol with
   * memory outside the heap.
   */
  readonly threads?: number;
  /** The peak memory of all local processes, or the total memory request of all pods, in bytes. */
  readonly memory: number;
  /** The needs in a cluster; null if the simulation runs on this machine. */
  readonly cluster: KubernetesNeeds | null;
  readonly results: ResultsNeeds;
  readonly time: TimeNeeds;
  /** A message for each limit that the simulation's needs exceed. Each message is a sentence without a final period. */
  readonly problems: readonly Text[];
  /** Additional notes, as sentences without a final period. */
  readonly notes: readonly Text[];
}

/** Assumed number of cores per machine if it is unknown. */
const CORES_PER_MACHINE = 2;
/**
 * The maximum size of a Graph resource, in bytes. etcd accepts objects of up to 1.5 MiB, but the API server needs some
 * of that space for itself.
 */
const MAX_GRAPH_BYTES = 1.4 * 2 ** 20;
/**
 * The maximum size of an object for client-side `kubectl apply`, in bytes. The limit exists because kubectl stores a
 * copy in an annotation.
 */
const MAX_APPLY_BYTES = 256 * 2 ** 10;

/** Estimates the needs of a simulation and checks them against the limits. */
export function estimateNeeds(
  sizes: SimulationSizes,
  target: ExecutionTarget,
  limits: Limits = {},
  rounds: RoundsEstimate = modelRounds(sizes),
): Needs {
  const runs = sizes.graphs.length * sizes.executions * sizes.repetitions;
  const results = estimateResults(sizes, rounds.byGraph);
  const isOnHosts =
    target.on === 'processes' ||
    (target.on === 'kubernetes' && target.deployment.deployment !== 'memory');
  const areNodeServices =
    target.on === 'kubernetes'
      ? hasNodeServices(target.deployment)
      : target.on === 'processes' && target.areNodeServices;
  const remoteLoop = areNodeServices ? 'calls' : 'shards';
  const loops = [...new Set(sizes.graphs.map(({ loop }) => (isOnHosts ? remoteLoop : loop)))];
  const common = { runs, ...(collectEventEstimates(sizes) ?? { rounds }), loops, results };
  if (target.on === 'kubernetes')
    return { ...common, ...inCluster(sizes, target.deployment, limits, rounds) };
  if (target.on === 'memory' && (sizes.views !== undefined || externalBytes(sizes) > 0))
    return { ...common, ...withThreadsThatFit(sizes, target.jobs, runs, limits) };
  const local =
    target.on === 'memory'
      ? inMemory(sizes, target.jobs, rounds)
      : onProcesses(sizes, target, rounds);
  const heap = target.on === 'memory' ? sizes.heap : undefined;
  const problems = [
    findHeapProblem(heap, limits) ?? [],
    checkMemoryLimit(local.memory, limits),
  ].flat();
  const notes = [findHeapWarning(heap, limits) ?? []].flat();
  return { ...common, ...local, cluster: null, problems, notes };
}

function collectEventEstimates({ graphs }: SimulationSizes): Pick<Needs, 'events'> | null {
  const all = graphs.flatMap(({ inTime }) => inTime ?? []);
  if (all.length === 0) return null;
  const total = (field: 'tried' | 'unfinished') =>
    all.reduce((sum, estimate) => sum + (estimate[field] ?? 0), 0);
  const byGraph = all.map(({ events }) => events);
  return { events: { byGraph, tried: total('tried'), unfinished: total('unfinished') } };
}

/** Returns the memory of a process that runs a timed simulation, in bytes. Returns null for a simulation in rounds. */
function estimateTimedBytes(
  { graphs, executions, repetitions, keepsObjects = false }: SimulationSizes,
  jobs: number,
): number | null {
  const threads = Math.min(jobs, graphs.length * executions * repetitions);
  const all = graphs.flatMap((graph) =>
    graph.inTime
      ? timedBytes(graph, graph.inTime.inFlight, keepsObjects, threads) +
        threads * (graph.inTime.queueBytes ?? 0)
      : [],
  );
  return all.length === 0 ? null : Math.max(...all) + threads * externalBytes({ graphs });
}

/** Returns the most memory that the nodes of one run hold outside the heap, in bytes. */
function externalBytes({ graphs }: Pick<SimulationSizes, 'graphs'>): number {
  return graphs.reduce((max, { inTime }) => Math.max(max, inTime?.externalBytes ?? 0), 0);
}

/**
 * Returns a warning if a worker pod's memory limit may be too low. The operator computes that limit from the size of
 * the graph alone, but a run needs more memory when many items are in flight at once, or when its nodes hold
 * memory outside the heap.
 */
function warnAboutWorkerMemory(sizes: SimulationSizes, { holders }: KubernetesNeeds): string[] {
  const isCovered = sizes.live || (sizes.views && externalBytes(sizes) === 0);
  const bytes = isCovered ? 0 : (estimateTimedBytes(sizes, 1) ?? 0);
  if (bytes <= (parseQuantity(holders.limits.memory ?? '') ?? Number.POSITIVE_INFINITY)) return [];
  return [
    `a worker may need up to ${bytesText(bytes)} of memory, but its limit is ${holders.limits.memory}: set spec.pod.resources.limits.memory to a higher value`,
  ];
}

/**
 * Estimates the needs of a protocol with member lists or with memory outside the heap, in a single process. Each thread
 * holds those of its own run, so the available memory limits the number of threads.
 */
function withThreadsThatFit(sizes: SimulationSizes, jobs: number, runs: number, limits: Limits) {
  const { views, heap } = sizes;
  const { nodes } = findLargestSizes(sizes.graphs);
  const external = externalBytes(sizes);
  const wanted = views ? Math.min(jobs, runs) : threadsWorthStarting(sizes, jobs);
  const bytesWith = (threads: number) =>
    views
      ? viewBytes(views, nodes, threads) + threads * external
      : estimateTimedBytes(sizes, threads)!;
  const threads = threadsFor(bytesWith, wanted, limits.memory ?? Infinity);
  const problem =
    (views && findViewsProblem(views, nodes, limits)) ??
    findHeapProblem(heap, limits) ??
    (external > 0 ? checkMemoryLimit(bytesWith(1), limits)[0] : null) ??
    null;
  const notes = [
    findHeapWarning(heap, limits) ?? [],
    threads < wanted ? fewerThreadsText(threads, wanted) : [],
  ];
  return {
    processes: 0,
    threads,
    memory: bytesWith(threads),
    cluster: null,
    time: timeInMemory(sizes, [], threads),
    problems: problem === null ? [] : [problem],
    notes: problem === null ? notes.flat() : [],
  };
}

/**
 * Returns the reasons why a run of a membership protocol would be rejected in the cluster, one message per reason. For
 * example, the run may need more memory than a worker pod's limit allows.
 */
function viewsOnWorkers({ views, graphs }: SimulationSizes, { holders, runner }: KubernetesNeeds) {
  if (views === undefined) return [];
  const { nodes } = findLargestSizes(graphs);
  const anywhere = findViewsProblem(views, nodes, {});
  if (anywhere !== null) return [anywhere];
  if (runner !== null) return [];
  const here = findViewsProblem(views, nodes, {
    memory: parseQuantity(holders.limits.memory ?? '') ?? undefined,
  });
  return here === null ? [] : [msg`${here}, or raise spec.pod.resources.limits.memory`];
}

function inMemory(sizes: SimulationSizes, jobs: number, { byGraph }: RoundsEstimate) {
  const memory =
    estimateTimedBytes(sizes, jobs) ?? memoryBytes(findLargestSizes(sizes.graphs), jobs);
  return { processes: 0, memory, time: timeInMemory(sizes, byGraph, jobs) };
}

function onProcesses(
  sizes: SimulationSizes,
  target: ProcessSharing & { readonly cores: number },
  { byGraph }: RoundsEstimate,
) {
  const shares = sizes.graphs.map(({ nodes }) => computeHostSizes(nodes, target));
  const processes = Math.max(...shares.map((share) => share.processes));
  const largest = findLargestSizes(sizes.graphs);
  const nodesEach = Math.ceil(largest.nodes / processes);
  const memory = target.areNodeServices
    ? nodeRunnerBytes(largest) + nodeProcessesBytes(largest, processes)
    : runnerBytes(largest, processes) +
      processes * hostBytes(largest, nodesEach) +
      externalBytes(sizes);
  return { processes, memory, time: timeOnProcesses(sizes, byGraph, shares, target.cores) };
}

function inCluster(
  sizes: SimulationSizes,
  deployment: DeploymentSpec,
  limits: Limits,
  { byGraph }: RoundsEstimate,
) {
  const needed = estimateKubernetesNeeds(sizes, deployment);
  const room = limits.cluster && checkKubernetesCapacity(limits.cluster, sizes, deployment);
  // The number of machines in use, if the cluster is known. It cannot exceed the number of pods.
  const known = room && Math.max(1, Math.min(room.machines, needed.pods));
  const cluster = { ...needed, machines: limits.machines ?? known ?? needed.machines };
  const { holders, runner, machines, requests } = cluster;
  const sharing = {
    nodesPerHost: needed.nodesPerHost,
    processes: null,
    runsAtOnce: null,
    areNodeServices: hasNodeServices(deployment),
  };
  const shares = sizes.graphs.map(({ nodes }) => computeHostSizes(nodes, sharing));
  const cores = limits.cpu === undefined ? CORES_PER_MACHINE : Math.max(1, limits.cpu / machines);
  const time =
    runner === null
      ? timeOnWorkers(sizes, byGraph, holders.count, machines, cores)
      : timeOnPods(sizes, byGraph, shares, machines, cores);
  return {
    processes: holders.count,
    memory: requests.memory,
    cluster,
    time,
    problems: [
      ...viewsOnWorkers(sizes, cluster),
      ...findLimitViolations(cluster, limits, sizes.live !== undefined, deployment),
      ...(room?.problems ?? []),
    ],
    notes: [
      ...collectClusterNotes(cluster, limits),
      ...warnAboutWorkerMemory(sizes, cluster),
      ...(room?.notes ?? []),
    ],
  };
}

function computeHostSizes(
  nodes: number,
  { nodesPerHost, processes, runsAtOnce, areNodeServices }: ProcessSharing,
): HostSizes {
  const hosts = Math.ceil(nodes / nodesPerHost);
  const count = Math.min(processes ?? hosts, hosts);
  const runs = concurrentRunsFor(nodes, { nodesPerHost, processes: count, runsAtOnce });
  return { processes: count, nodesPerHost, runsAtOnce: runs, areNodeServices };
}

function checkMemoryLimit(memory: number, limits: Limits): string[] {
  if (limits.memory === undefined || memory <= limits.memory) return [];
  return [
    `the simulation needs about ${bytesText(memory)} of memory, but the limit is ${bytesText(limits.memory)}`,
  ];
}

function collectClusterNotes(
  { graphBytes, machines, limits: { cpu } }: KubernetesNeeds,
  { quotas = [], machines: given, cluster }: Limits,
): string[] {
  const notes: string[] = [];
  if (graphBytes > MAX_GRAPH_BYTES) {
    notes.push(
      `a graph needs ${bytesText(graphBytes)}, but a Kubernetes resource is limited to 1.4 MiB: upload the graph file to the storage, and refer to that file in spec.source of the Graph`,
    );
  } else if (graphBytes > MAX_APPLY_BYTES) {
    notes.push(
      `a graph needs ${bytesText(graphBytes)}, but plain kubectl apply is limited to 256 KiB: use kubectl apply --server-side`,
    );
  }
  if (machines > 1 && given === undefined && cluster === undefined) {
    notes.push(
      `this assumes ${formatCount(machines, 'machine')} with 110 pods each, which is the default limit of Kubernetes`,
    );
  }
  for (const { name, hard, scoped = false } of quotas) {
    if (scoped || cpu !== null || hard['limits.cpu'] === undefined) continue;
    notes.push(
      `the ResourceQuota ${name} requires limits.cpu for every pod: set spec.pod.resources.limits.cpu, or create a LimitRange with a default CPU limit`,
    );
  }
  return notes;
}
