import { parseQuantity } from '../../base/schema/index.ts';
import { concurrentRunsFor } from '../plan/index.ts';
import { HOST, RUNNER, TIMED_RUN_BYTES, WORKER } from './costs.ts';
import { type ViewSizes, viewBytes } from './views.ts';

/** The `resources` of a container ("10m", "64Mi"). */
export interface PodResources {
  readonly requests: { readonly cpu: string; readonly memory: string };
  readonly limits: { readonly memory: string };
}

/** The largest graph that a pod handles. The estimates assume an algorithm that uses weights, measures and memory. */
export interface PodGraph {
  readonly nodes: number;
  readonly edges: number;
}

const MEBIBYTE = 2 ** 20;
/** Memory requests are rounded up to a multiple of this many MiB, so that similar graphs get identical pods. */
const STEP = 16;
/**
 * The ratio of a pod's memory limit to its request. A pod that exceeds its limit is killed and loses its runs in
 * progress.
 */
const LIMIT_TO_REQUEST_RATIO = 2;
const MIN_LIMIT_MIB = 128;

/**
 * CPU requests in millicores. `HOST_CPU` is per host, which mostly waits for other hosts, and `NODE_CPU` is per
 * additional node on a host.
 */
const HOST_CPU = 5;
const NODE_CPU = 1;
const MAX_HOST_CPU = 250;
const RUNNER_CPU = 100;
const WORKER_CPU = 500;

/**
 * CPU requests for live runs, in millicores. They are higher because a host needs a core as soon as a timer is due, and
 * a machine shares its cores in proportion to the requests. A host uses at most one core. The runner evaluates the
 * trace's facts as they arrive.
 */
const LIVE_CPU = { host: 50, node: 5, maxPerHost: 1000, runner: 250 };
/**
 * Memory for live runs, in bytes. `process` is a host's base size, and `peer` covers its two connections with each
 * other host. `queued` (the maximum backlog for slow peers) and `trace` (the longest trace while the runner compresses
 * it) count only toward the limits, not the requests.
 */
const LIVE_BYTES = { process: 64e6, peer: 300e3, queued: 2 ** 28, trace: 2 ** 30 };

/** Returns the resources of a host pod, which holds the whole graph and runs `nodesPerHost` of its nodes. */
export function hostResources(graph: PodGraph, nodesPerHost = 1): PodResources {
  const localNodes = Math.min(nodesPerHost, graph.nodes);
  const cpu = Math.min(MAX_HOST_CPU, HOST_CPU + (localNodes - 1) * NODE_CPU);
  return createResources(cpu, hostBytes(graph, localNodes));
}

/** Returns the resources of a runner pod for this number of hosts. */
export function runnerResources(graph: PodGraph, hosts: number): PodResources {
  return createResources(RUNNER_CPU, runnerBytes(graph, hosts));
}

/** Returns the resources of each host pod of a live simulation, and of their runner. */
export function liveResources(
  graph: PodGraph,
  nodesPerHost: number,
  views?: ViewSizes,
): { readonly host: PodResources; readonly runner: PodResources } {
  const localNodes = Math.min(nodesPerHost, graph.nodes);
  const hosts = Math.ceil(graph.nodes / localNodes);
  const whole = views ? viewBytes(views, graph.nodes) : timedBytes(graph, 2 * graph.edges, true, 1);
  const run = whole - WORKER.process;
  const { process, peer, queued, trace } = LIVE_BYTES;
  const cpu = Math.min(LIVE_CPU.maxPerHost, LIVE_CPU.host + (localNodes - 1) * LIVE_CPU.node);
  const bytes = process + countSlots(graph) * HOST.slot + hosts * peer + run / hosts;
  return {
    host: createResources(cpu, bytes, queued + run),
    runner: createResources(LIVE_CPU.runner, runnerBytes(graph, hosts), trace + run),
  };
}

/**
 * Returns the resources of a worker pod (deployment: memory).
 *
 * @param keepsObjects whether a timed protocol keeps its state in objects; other timed runs need no more memory than
 * runs in rounds
 */
export function workerResources(
  graph: PodGraph,
  keepsObjects = false,
  views?: ViewSizes,
): PodResources {
  const ofObjects = keepsObjects ? timedBytes(graph, 2 * graph.edges, true, 1) : 0;
  const inTime = views ? viewBytes(views, graph.nodes) : ofObjects;
  return createResources(WORKER_CPU, Math.max(inTime, memoryBytes(graph, 1)));
}

/**
 * Returns NODE_OPTIONS for a pod with this memory limit. By default V8 caps the heap at half the limit, which is too
 * small to detect the communities of a large graph.
 */
export function nodeOptions(memoryLimit: string): string {
  const mebibytes = (parseQuantity(memoryLimit) ?? 0) / MEBIBYTE;
  return `--max-old-space-size=${Math.floor(mebibytes * 0.75)}`;
}

/** Returns the memory of a process with one host, in bytes. */
export function hostBytes(graph: PodGraph, nodesPerHost: number): number {
  const { nodes } = graph;
  const hosts = Math.ceil(nodes / nodesPerHost);
  const runs = concurrentRunsFor(nodes, { nodesPerHost, processes: hosts, runsAtOnce: null });
  return (
    HOST.process +
    countSlots(graph) * (HOST.slot + HOST.weight) +
    hosts * HOST.address +
    nodes * runs * HOST.planned +
    Math.min(nodesPerHost * runs, HOST.mostPlayed) * HOST.played
  );
}

/** Returns the memory of a runner for this number of hosts, in bytes. */
export function runnerBytes(graph: PodGraph, hosts: number): number {
  const nodesPerHost = Math.ceil(graph.nodes / hosts);
  const runs = concurrentRunsFor(graph.nodes, { nodesPerHost, processes: hosts, runsAtOnce: null });
  return (
    RUNNER.process +
    countSlots(graph) * (RUNNER.slot + RUNNER.community) +
    hosts * RUNNER.host +
    graph.nodes * runs * RUNNER.planned
  );
}

/** Returns the memory of a process that simulates in memory with this number of threads, in bytes. */
export function memoryBytes(graph: PodGraph, threads: number): number {
  return (
    WORKER.process +
    (threads - 1) * (WORKER.thread + countSlots(graph) * WORKER.threadSlot) +
    countSlots(graph) * (WORKER.slot + WORKER.community) +
    Math.min(WORKER.histories, graph.nodes * WORKER.history)
  );
}

/**
 * Returns the memory of a process that executes timed runs with this number of threads, in bytes.
 *
 * @param inFlight the number of messages in flight at any one time
 */
export function timedBytes(
  graph: PodGraph,
  inFlight: number,
  keepsObjects: boolean,
  threads: number,
): number {
  const { node, slot, message } = TIMED_RUN_BYTES[keepsObjects ? 'objects' : 'arrays'];
  const run = graph.nodes * node + countSlots(graph) * slot + inFlight * message;
  return (
    WORKER.process + (threads - 1) * WORKER.thread + countSlots(graph) * WORKER.slot + threads * run
  );
}

function countSlots({ nodes, edges }: PodGraph): number {
  return nodes + 2 * edges;
}

/**
 * Creates a pod's requests and limits from millicores and bytes.
 *
 * @param reserve additional bytes that count toward the limit but not the request
 */
function createResources(cpu: number, bytes: number, reserve = 0): PodResources {
  const rounded = (amount: number) => Math.ceil(amount / MEBIBYTE / STEP) * STEP;
  const request = rounded(bytes);
  const limit = Math.max(MIN_LIMIT_MIB, LIMIT_TO_REQUEST_RATIO * request + rounded(reserve));
  return {
    requests: { cpu: `${cpu}m`, memory: `${request}Mi` },
    limits: { memory: `${limit}Mi` },
  };
}
