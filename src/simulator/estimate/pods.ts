import { parseQuantity } from '../../base/schema/index.ts';
import { concurrentRunsFor } from '../plan/index.ts';
import { type DeploymentSpec, hasNodeServices } from '../requests/deployment.ts';
import { HOST, NODE_SERVICE, RUNNER, TIMED_RUN_BYTES, WORKER } from './costs.ts';
import { type ViewSizes, viewBytes } from './views.ts';

/** The `resources` of a container ("10m", "64Mi"). */
export interface PodResources {
  readonly requests: { readonly cpu: string; readonly memory: string };
  readonly limits: { readonly memory: string };
}

/**
 * The size of the largest graph that a pod handles. The estimates assume the most demanding kind of algorithm, which
 * uses neighbor weights, graph measures and a memory of earlier partners.
 */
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
 * CPU requests in millicores. `HOST_CPU` is the base request of a host. It is low because a host mostly waits for other
 * hosts. `NODE_CPU` is added for each node on the host after the first.
 */
const HOST_CPU = 5;
const NODE_CPU = 1;
const MAX_HOST_CPU = 250;
const RUNNER_CPU = 100;
const WORKER_CPU = 500;

/**
 * CPU requests for live runs, in millicores. They are higher than for simulated runs, because a live host must get CPU
 * time as soon as a timer is due, and Kubernetes divides CPU time among pods in proportion to their requests. A host
 * never uses more than one core. The runner needs CPU time to process trace events as they arrive.
 */
const LIVE_CPU = { host: 50, node: 5, maxPerHost: 1000, runner: 250 };
/**
 * Memory for live runs, in bytes.
 * - `process`: a host's base size
 * - `peer`: a host's two connections to one other host
 * - `queued`: the maximum backlog of a host's messages to slow peers
 * - `trace`: the largest possible trace, which the runner holds while compressing it
 *
 * `queued` and `trace` are added to the pods' memory limits, but not to their requests.
 */
const LIVE_BYTES = { process: 64e6, peer: 300e3, queued: 2 ** 28, trace: 2 ** 30 };

/**
 * The memory to assume for a WebAssembly module, in bytes: for its compiled code, and for each node. The operator never
 * runs the module, so these are the figures of a typical Go program.
 */
const MODULE_BYTES = { code: 128e6, node: 12e6 };

/** Returns the memory that a pod needs to run this many nodes of a WebAssembly module, in bytes. */
function moduleBytes(nodes: number): number {
  return MODULE_BYTES.code + nodes * MODULE_BYTES.node;
}

/** Returns the resources of each pod that holds nodes or executes whole runs, and of the runner, which workers lack. */
export function estimatePods(
  graph: PodGraph,
  deployment: DeploymentSpec,
  run: { readonly isLive: boolean; readonly keepsObjects?: boolean; readonly views?: ViewSizes },
): { readonly host: PodResources; readonly runner: PodResources } {
  const { nodesPerHost = 1 } = deployment;
  const isModule = deployment.moduleSha256 !== undefined;
  if (hasNodeServices(deployment)) return nodeServiceResources(graph, nodesPerHost);
  if (run.isLive) return liveResources(graph, nodesPerHost, run.views, isModule);
  const host =
    deployment.deployment === 'memory'
      ? workerResources(graph, run.keepsObjects, run.views, isModule)
      : hostResources(graph, nodesPerHost);
  return { host, runner: runnerResources(graph, Math.ceil(graph.nodes / nodesPerHost)) };
}

/**
 * Returns the resource requests and limits of a host pod. Such a pod stores the whole graph, and simulates
 * `nodesPerHost` of the graph's nodes.
 */
export function hostResources(graph: PodGraph, nodesPerHost = 1): PodResources {
  const localNodes = Math.min(nodesPerHost, graph.nodes);
  return createResources(hostCpu(localNodes), hostBytes(graph, localNodes));
}

/** Returns the resources of each pod with node services, and of their runner. */
function nodeServiceResources(
  graph: PodGraph,
  nodesPerHost = 1,
): { readonly host: PodResources; readonly runner: PodResources } {
  const localNodes = Math.min(nodesPerHost, graph.nodes);
  const bytes = NODE_SERVICE.podBytes + packedBytes(graph, localNodes - 1);
  return {
    host: createResources(hostCpu(localNodes), bytes),
    runner: createResources(RUNNER_CPU, nodeRunnerBytes(graph)),
  };
}

/** Returns the memory of the local processes that share the node services of a graph, in bytes. */
export function nodeProcessesBytes(graph: PodGraph, processes: number): number {
  return processes * NODE_SERVICE.processBytes + packedBytes(graph, graph.nodes - processes);
}

/** Returns the memory of the runner of a graph's node services, in bytes. */
export function nodeRunnerBytes(graph: PodGraph): number {
  return runnerBytes(graph, 1) + graph.nodes * NODE_SERVICE.clientBytes;
}

/** Returns the memory of nodes that join the process of another, in bytes. */
function packedBytes({ nodes, edges }: PodGraph, count: number): number {
  const { nodeBytes, neighborBytes, socketBytes, keptSockets } = NODE_SERVICE;
  const degree = (2 * edges) / nodes;
  return (
    count * (nodeBytes + degree * neighborBytes + Math.min(2 * degree, keptSockets) * socketBytes)
  );
}

function hostCpu(localNodes: number): number {
  return Math.min(MAX_HOST_CPU, HOST_CPU + (localNodes - 1) * NODE_CPU);
}

/** Returns the resources of a runner pod for this number of hosts. */
export function runnerResources(graph: PodGraph, hosts: number): PodResources {
  return createResources(RUNNER_CPU, runnerBytes(graph, hosts));
}

/** Returns the resources of each host pod of a live simulation, and of their runner. */
function liveResources(
  graph: PodGraph,
  nodesPerHost: number,
  views?: ViewSizes,
  isModule = false,
): { readonly host: PodResources; readonly runner: PodResources } {
  const localNodes = Math.min(nodesPerHost, graph.nodes);
  const hosts = Math.ceil(graph.nodes / localNodes);
  const whole = views ? viewBytes(views, graph.nodes) : timedBytes(graph, 2 * graph.edges, true, 1);
  const run = whole - WORKER.process;
  const { process, peer, queued, trace } = LIVE_BYTES;
  const cpu = Math.min(LIVE_CPU.maxPerHost, LIVE_CPU.host + (localNodes - 1) * LIVE_CPU.node);
  const bytes = process + countSlots(graph) * HOST.slot + hosts * peer + run / hosts;
  const ofModule = (nodes: number) => (isModule ? moduleBytes(nodes) : 0);
  return {
    host: createResources(cpu, bytes + ofModule(localNodes), queued + run),
    // The runner starts one node, to read the module's declaration.
    runner: createResources(LIVE_CPU.runner, runnerBytes(graph, hosts) + ofModule(1), trace + run),
  };
}

/**
 * Returns the resource requests and limits of a worker pod (used with `deployment: memory`).
 *
 * @param keepsObjects whether the simulation uses a timed protocol that stores its state in objects. Other timed
 * protocols need no more memory than a simulation in rounds.
 */
function workerResources(
  graph: PodGraph,
  keepsObjects = false,
  views?: ViewSizes,
  isModule = false,
): PodResources {
  const ofObjects = keepsObjects ? timedBytes(graph, 2 * graph.edges, true, 1) : 0;
  const inTime = views ? viewBytes(views, graph.nodes) : ofObjects;
  const ofModule = isModule ? moduleBytes(graph.nodes) : 0;
  return createResources(WORKER_CPU, Math.max(inTime, memoryBytes(graph, 1)) + ofModule);
}

/**
 * Returns the NODE_OPTIONS value for a pod with this memory limit. The value lets the heap use 75 % of the limit. By
 * default V8 allows only half of the limit, which is too little for detecting the communities of a large graph.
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
    Math.min(nodesPerHost * runs, HOST.maxRunning) * HOST.running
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
