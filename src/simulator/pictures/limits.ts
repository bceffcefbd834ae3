import { type Message, msg, setting } from '../../base/errors/index.ts';
import type { Graph } from '../../graph/index.ts';

/** The maximum number of nodes plus edges, summed over all GEXF files of a run (about 150 MB). */
const MAX_ELEMENTS = 2_000_000;
/** Runs with more rounds than this get no pictures. */
const MAX_ROUNDS = 1000;
/** The maximum size of a graph in GIF and PNG pictures. In larger graphs, nodes overlap and drawing is slow. */
const MAX_NODES = 2000;
const MAX_EDGES = 20_000;

/**
 * Returns the maximum number of rounds that a run on this graph can have and still get GEXF files and pictures. Returns
 * 0 if the graph is so large that no run gets them.
 */
export function maxPicturedRounds({ nodeCount, edgeCount }: Graph): number {
  return Math.max(0, Math.min(MAX_ROUNDS, Math.floor(MAX_ELEMENTS / (nodeCount + edgeCount)) - 1));
}

/** Checks whether a graph is small enough for GIF and PNG pictures. */
export function isDrawn({ nodeCount, edgeCount }: Graph): boolean {
  return nodeCount <= MAX_NODES && edgeCount <= MAX_EDGES;
}

/** Returns the approximate size of one GEXF file of a graph, in bytes; 0 if none is written. */
export function gexfBytes(graph: Graph): number {
  return maxPicturedRounds(graph) === 0 ? 0 : 170 * graph.nodeCount + 50 * graph.edgeCount;
}

/** Returns a notice about the pictures that are skipped because a graph is too large, or null if none are skipped. */
export function describeSkippedPictures(name: string, graph: Graph): Message | null {
  const size = `the graph ${name} has ${graph.nodeCount} nodes and ${graph.edgeCount} edges`;
  const rounds = maxPicturedRounds(graph);
  if (rounds === 0) {
    return msg`${setting('visualize')} has no effect: ${size}, but the GEXF files of a run (one per round) can have at most ${MAX_ELEMENTS} nodes and edges in total`;
  }
  if (isDrawn(graph)) return null;
  return `${size}, so the rounds of its runs are written only as GEXF files: GIF and PNG support up to ${MAX_NODES} nodes and ${MAX_EDGES} edges`;
}

/** Returns the notice for runs that took too many rounds to get pictures. */
export function tooManyRounds(name: string, graph: Graph): string {
  return `on the graph ${name}, runs that took more than ${maxPicturedRounds(graph)} rounds have no GEXF files and no pictures`;
}
