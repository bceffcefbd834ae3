/** How many node services share a process of this machine. */
import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import type { Graph } from '../../graph/index.ts';
import { NODE_SERVICE } from './costs.ts';
import { bytesText } from './format.ts';
import { nodeProcessesBytes } from './pods.ts';

/** What this machine offers. */
export interface MachineLimits {
  readonly cores: number;
  /** In bytes. */
  readonly memory: number;
  /** The number of file descriptors that each process may have. */
  readonly openFiles: number;
}

/** A process holds `nodesPerHost` consecutive nodes of each graph. */
export interface Packing {
  readonly nodesPerHost: number;
  /** The number of processes, which the largest graph needs. */
  readonly processes: number;
  /** Says which limit keeps a few nodes from getting a process each. */
  readonly note?: Message;
}

/** The most nodes that get a process each by default. Starting a process costs far more than a node's turns. */
export const MAX_UNPACKED_NODES = 12;
/** One runner cannot keep more processes busy. */
export const MAX_BUSY_PROCESSES = 4;
/**
 * File descriptors.
 * - `process`: of any process, for its runtime and for files that are open briefly
 * - `child`: of the runner, for the standard streams of a process
 * - `node`: of a node, for its two ports and the runner's connection, of which the runner has the other end
 * - `neighbor`: of a node, for the connections to and from a neighbor
 * - `exchanges`: of a process that keeps no further connections, for those that are in use or closing
 */
const FILES = { process: 24, child: 3, node: 3, neighbor: 2, exchanges: 128 } as const;

/**
 * Decides the packing for all graphs of a command. By default, a few nodes get a process each, if that fits. Otherwise,
 * the nodes are spread over the cores that the runner leaves, or over more processes if their sockets need them.
 *
 * @param requested the user's `nodesPerHost`
 * @throws GossipError `input` if that does not fit, or if nothing does
 */
export function packNodeServices(
  graphs: readonly Graph[],
  requested: number | undefined,
  machine: MachineLimits,
): Packing {
  const nodes = Math.max(...graphs.map(({ nodeCount }) => nodeCount));
  const findProblem = (nodesPerHost: number) => findShortage(graphs, nodesPerHost, machine);
  const isTooMany = requested === undefined && nodes > MAX_UNPACKED_NODES;
  const problem = findProblem(requested ?? 1);
  const pack = (nodesPerHost: number): Packing => ({
    nodesPerHost,
    processes: Math.ceil(nodes / nodesPerHost),
  });
  if (problem === null && !isTooMany) return pack(requested ?? 1);
  const candidates = listProcessCounts(nodes, machine.cores).map((count) =>
    Math.ceil(nodes / count),
  );
  const fitting = candidates.find((nodesPerHost) => findProblem(nodesPerHost) === null);
  if (fitting === undefined) {
    const example = requested ?? candidates[0];
    throw inputError(
      msg`${formatCount(nodes, 'node service')} do not fit on this machine, however they are packed: with ${setting({ nodesPerHost: example })}, ${findProblem(example)!}. Raise that limit, or simulate them with ${setting({ deployment: 'memory' })}`,
    );
  }
  if (isTooMany) return pack(fitting);
  if (requested === undefined) {
    const note = msg`with a process for each node, ${problem!}, so the nodes share processes as with ${setting({ nodesPerHost: fitting })}`;
    return { ...pack(fitting), note };
  }
  throw inputError(
    msg`with ${setting({ nodesPerHost: requested })}, ${problem!}: raise that limit, or set ${setting({ nodesPerHost: fitting })}`,
  );
}

/** Returns the numbers of processes to try, beginning with the best. */
function listProcessCounts(nodes: number, cores: number): number[] {
  const best = Math.min(Math.max(cores - 1, 1), MAX_BUSY_PROCESSES);
  const counts = Array.from({ length: nodes }, (_, index) => index + 1);
  return counts.sort((a, b) => Math.abs(a - best) - Math.abs(b - best));
}

/** Describes the limit that a packing exceeds, or returns null if it fits. */
function findShortage(
  graphs: readonly Graph[],
  nodesPerHost: number,
  { memory, openFiles }: MachineLimits,
): string | null {
  const nodes = Math.max(...graphs.map(({ nodeCount }) => nodeCount));
  const edges = Math.max(...graphs.map(({ edgeCount }) => edgeCount));
  const processes = Math.ceil(nodes / nodesPerHost);
  const files = {
    'the runner': FILES.process + nodes + FILES.child * processes,
    'a process': Math.max(...graphs.map((graph) => countFiles(graph, nodesPerHost))),
  };
  for (const [who, needed] of Object.entries(files)) {
    if (needed > openFiles)
      return `${who} would need up to ${formatCount(needed, 'open file')}, but ulimit -Hn allows ${openFiles}`;
  }
  const bytes = nodeProcessesBytes({ nodes, edges }, processes);
  if (bytes <= memory) return null;
  return `the nodes would need about ${bytesText(bytes)} of memory, but the limit is ${bytesText(memory)}`;
}

/** Returns the most file descriptors that a process with nodes of a graph can need. */
function countFiles({ nodeCount, offsets }: Graph, nodesPerHost: number): number {
  let max = 0;
  for (let first = 0; first < nodeCount; first += nodesPerHost) {
    const end = Math.min(first + nodesPerHost, nodeCount);
    const nodes = end - first;
    const kept = nodes > 1 ? nodes * NODE_SERVICE.keptSockets + FILES.exchanges : Infinity;
    const connections = Math.min(FILES.neighbor * (offsets[end] - offsets[first]), kept);
    max = Math.max(max, FILES.node * nodes + connections);
  }
  return FILES.process + max;
}
