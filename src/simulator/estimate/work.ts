import { countTimetableSources } from '../../graph/measures/timetable.ts';
import { MAX_FRAMES } from '../pictures/film.ts';
import {
  BETWEENNESS_NODE_SLOT,
  CACHED_SLOTS,
  CALL,
  CONFIGURE,
  EARLIER_ROUND_SLOT,
  EVENT,
  EXCHANGE,
  FRAME,
  HISTORY,
  LANES_TIME_FACTOR,
  MEASURE_SLOT,
  MESSAGE,
  NODE_SERVICE,
  PLAN_NODE,
  PUT,
  READ_SLOT,
  ROUND_NODE,
  RUN,
  SHEET,
  TIMETABLE_RUMOR_SLOT,
  WEIGH_SLOT,
} from './costs.ts';
import type { GraphSizes, SimulationSizes } from './sizes.ts';

/**
 * The number of exchanges that hosts execute, divided by the number of exchanges that a run needs. Hosts execute rounds
 * in batches, so they usually continue for some rounds after the run has ended.
 */
const OVERSHOOT_FACTOR = 1.15;
/** The number of calls that the runner makes to each host during one run. */
const CALLS_PER_RUN = 2;

/** Returns the time to read a graph, in seconds. */
export function readSeconds({ nodes, edges }: GraphSizes): number {
  return (nodes + 2 * edges) * READ_SLOT;
}

/** Returns the time to compute a graph's measures and the weights for each execution, in seconds. */
export function measureSeconds(
  { measures, executions }: SimulationSizes,
  { nodes, edges }: GraphSizes,
  threads: number,
): number {
  const slots = nodes + 2 * edges;
  const wants = (...names: string[]) => measures.some((measure) => names.includes(measure));
  let seconds = executions * slots * WEIGH_SLOT;
  if (wants('community', 'sameCommunity', 'communityProbability'))
    seconds += slots * MEASURE_SLOT.communities;
  if (wants('eigenvector')) seconds += slots * MEASURE_SLOT.eigenvector;
  if (wants('hubScore')) seconds += slots * MEASURE_SLOT.hubScore;
  if (wants('plannedRounds'))
    seconds += countTimetableSources(nodes) * slots * TIMETABLE_RUMOR_SLOT;
  if (wants('betweenness')) seconds += (nodes * slots * BETWEENNESS_NODE_SLOT) / threads;
  return seconds;
}

/** Returns how many seconds one thread needs to simulate a run in a single process. */
export function runInMemory(sizes: SimulationSizes, graph: GraphSizes, rounds: number): number {
  const { nodes, edges, inTime } = graph;
  if (inTime !== undefined)
    return RUN + (inTime.startSeconds ?? 0) + inTime.events * (inTime.secondsEach ?? EVENT);
  const [small, large] = EXCHANGE[classifyExchanges(sizes, graph)];
  const share = Math.min(1, (2 * edges) / CACHED_SLOTS);
  const part = graph.loop === 'lanes' ? LANES_TIME_FACTOR : 1;
  const { earlierRounds = 0 } = sizes;
  const exchanges = (earlierRounds + rounds) * exchangesPerRound(sizes, graph);
  return (
    RUN +
    exchanges * (small + share * (large - small)) * part +
    earlierRounds * 2 * edges * EARLIER_ROUND_SLOT +
    historySeconds(sizes, nodes, rounds)
  );
}

function classifyExchanges(sizes: SimulationSizes, { loop }: GraphSizes): keyof typeof EXCHANGE {
  if (loop === 'general' || loop === 'learning' || loop === 'fast-learning') return loop;
  if (sizes.memory !== 'none') return 'memory';
  return isWeighted(sizes) ? 'weighted' : 'uniform';
}

function isWeighted({ measures, readsEdges = false }: SimulationSizes): boolean {
  return measures.length > 0 || readsEdges;
}

/** Returns the mean number of exchanges per round. For an epidemic, it assumes that all nodes are active. */
function exchangesPerRound(
  { behavior }: SimulationSizes,
  { nodes, edges, turns = 1 }: GraphSizes,
): number {
  if (behavior?.beta !== undefined) return 2 * edges * behavior.beta;
  return nodes * turns * (behavior?.fanOut ?? 1);
}

/** The CPU time of the single-threaded runner, and of all hosts combined, in seconds. */
export interface Work {
  readonly runner: number;
  readonly hosts: number;
}

/** How a graph is divided among processes or pods. */
export interface HostSizes {
  readonly processes: number;
  readonly nodesPerHost: number;
  readonly runsAtOnce: number;
  /** Whether the processes are node services instead of hosts. */
  readonly areNodeServices?: boolean;
}

/** Returns the CPU time to configure all hosts. */
export function configureSeconds(
  graph: GraphSizes,
  sizes: SimulationSizes,
  hosts: HostSizes,
): Work {
  const { nodes, edges } = graph;
  const { processes, nodesPerHost } = hosts;
  const weights = isWeighted(sizes) ? 2 * edges : 0;
  const numbers = nodes + 2 * edges + weights;
  const perProcess =
    CONFIGURE.call + numbers * CONFIGURE.number + (nodes / nodesPerHost) * CONFIGURE.peer;
  return { runner: processes * perProcess, hosts: processes * perProcess };
}

/** Returns the CPU time of a run on hosts. */
export function runOnHosts(
  sizes: SimulationSizes,
  graph: GraphSizes,
  rounds: number,
  { processes, nodesPerHost, runsAtOnce, areNodeServices }: HostSizes,
): Work {
  const { nodes, edges } = graph;
  // Each node gets one call per round and two per run. The runner waits for them, so more cores hardly help.
  if (areNodeServices) {
    const call = nodesPerHost === 1 ? NODE_SERVICE.call : NODE_SERVICE.packedCall;
    return { runner: nodes * (rounds + 2) * call, hosts: 0 };
  }
  const executedRounds = rounds * OVERSHOOT_FACTOR;
  const calls = processes * CALLS_PER_RUN;
  const concurrentNodes = Math.max(1, (nodes / processes) * runsAtOnce);
  const message = MESSAGE.among + (MESSAGE.alone - MESSAGE.among) / concurrentNodes;
  const remoteExchanges =
    exchangesPerRound(sizes, graph) * (1 - Math.min(nodesPerHost, nodes) / nodes);
  // If the algorithm remembers earlier partners, a node's choice of partner must also be sent to every host that holds
  // one of the node's neighbors.
  const messagesPerExchange =
    sizes.memory === 'none' ? 1 : 1 + Math.min((2 * edges) / nodes, nodes / nodesPerHost);
  return {
    runner:
      calls * CALL.runner +
      processes * nodes * CALL.value +
      rounds * nodes * ROUND_NODE +
      historySeconds(sizes, nodes, rounds),
    hosts:
      calls * CALL.host +
      processes * nodes * (CALL.value + executedRounds * PLAN_NODE) +
      executedRounds * remoteExchanges * messagesPerExchange * message,
  };
}

/** Returns the wall time of this work on a number of cores, in seconds. */
export function wallSeconds({ runner, hosts }: Work, cores: number): number {
  return Math.max(runner, (runner + hosts) / cores);
}

/** Returns the time to write a run, including pictures, in seconds. */
export function storeSeconds(
  sizes: SimulationSizes,
  graph: GraphSizes,
  rounds: number,
  where: keyof typeof PUT,
): number {
  if (sizes.runsPerBlock !== null) return PUT[where] / sizes.runsPerBlock;
  const objects = sizes.history === 'summaries' ? 2 : 3;
  if (rounds > graph.picturedRounds) return objects * PUT[where];
  const frames = Math.min(rounds + 1, MAX_FRAMES);
  const film = graph.isDrawn ? SHEET + frames * (FRAME.each + graph.nodes * FRAME.node) : 0;
  return (objects + rounds) * PUT[where] + film;
}

function historySeconds({ history }: SimulationSizes, nodes: number, rounds: number): number {
  return nodes * rounds * HISTORY[history];
}
