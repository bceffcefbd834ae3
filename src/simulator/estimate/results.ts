import type { GraphSizes, SimulationSizes } from './sizes.ts';

/** Number and size of the stored objects of a simulation. */
export interface ResultsNeeds {
  readonly objects: number;
  readonly bytes: number;
}

/** The sizes, in bytes, of stored objects and CSV lines. These sizes are about the same in every simulation. */
const MANIFEST = 1000;
const ROW = 360;
const SUMMARY = 300;
const CSV_LINE = 270;
/**
 * The bytes of a timed run's record and its CSV line, which both have its histogram. They range from 1,400 with one
 * latency to 7,500 with many.
 */
const TIMED_RUN = 5000;
/** The compressed bytes that one event of a live run (a message and its delivery) adds to the trace. */
const TRACED_EVENT = 8;
/**
 * Bytes of a stored history. `HISTORY_VALUE` is per node and round, if the values of all rounds are stored.
 * `CHANGED_NODE` is per node and change, if only changes are stored.
 */
const HISTORY_VALUE = 17;
const CHANGED_NODE = 25;
/** The bytes per round of the curve in a run's record. */
const CURVE_POINT = 6;
/** The bytes needed to store one node's community in summaries and manifests. */
const COMMUNITY = 10;
/** The maximum size of an adjacency list in a summary, in bytes. Larger lists are omitted. */
const MAX_ADJACENCY_BYTES = 2 ** 20;
/** Bytes per node and per edge of a GEXF file. */
const GEXF = { node: 165, edge: 40 } as const;
const FILM = 150_000;
const PNG = 300_000;

/**
 * Estimates the stored objects of a simulation.
 *
 * @param rounds the rounds per run, by graph
 */
export function estimateResults(sizes: SimulationSizes, rounds: readonly number[]): ResultsNeeds {
  const { codeBytes = [] } = sizes;
  let objects = 2 + codeBytes.length;
  let bytes = codeBytes.reduce((sum, size) => sum + size, MANIFEST);
  for (const [index, graph] of sizes.graphs.entries()) {
    const stored = estimateGraphResults(sizes, graph, rounds[index]);
    objects += stored.objects;
    bytes += stored.bytes;
  }
  return { objects, bytes };
}

function estimateGraphResults(
  sizes: SimulationSizes,
  graph: GraphSizes,
  rounds: number,
): ResultsNeeds {
  const { executions, repetitions, history, runsPerBlock, measures } = sizes;
  const { nodes, edges, resourceBytes, picturedRounds, isDrawn } = graph;
  const runs = executions * repetitions;
  const adjacency = resourceBytes > MAX_ADJACENCY_BYTES ? 0 : resourceBytes;
  const record = ROW + Math.round(rounds * CURVE_POINT);
  if (runsPerBlock !== null) {
    const traces = sizes.live ? runs : 0;
    const traced = Math.round(traces * (graph.inTime?.events ?? 0) * TRACED_EVENT);
    return {
      objects: 1 + Math.ceil(runs / runsPerBlock) + traces,
      bytes: adjacency + runs * (graph.inTime ? TIMED_RUN : record + CSV_LINE) + traced,
    };
  }
  const communities = measures.includes('sameCommunity') ? nodes * COMMUNITY : 0;
  const summary = SUMMARY + adjacency + communities;
  let objects = 2;
  let bytes = record + summary + CSV_LINE;
  if (history !== 'summaries') {
    objects++;
    // While nodes average, every value may change in every round.
    const changes = sizes.aggregate === 'mean' ? rounds + 1 : 1;
    bytes += nodes * (history === 'rounds' ? (rounds + 1) * HISTORY_VALUE : changes * CHANGED_NODE);
  }
  if (rounds <= picturedRounds) {
    objects += rounds + 1;
    bytes += (rounds + 1) * (nodes * GEXF.node + edges * GEXF.edge);
    if (isDrawn) {
      objects += 2;
      bytes += FILM + PNG;
    }
  }
  const averages = repetitions > 1 ? executions : 0;
  return {
    objects: 1 + runs * objects + averages,
    bytes: adjacency + runs * bytes + averages * summary,
  };
}
