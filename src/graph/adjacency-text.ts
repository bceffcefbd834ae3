import { inputError } from '../base/errors/index.ts';
import { type Graph, numberOf } from './graph.ts';

/**
 * Formats a graph as the adjacency list of a Graph resource, for example "0 2 6,1 3". There is one line per node, in
 * ascending order, and lines are joined by commas, with no trailing comma. A line has the node's numeric id, then the
 * ids of its neighbors with higher ids, so each edge occurs once. Nodes with text labels are written as their indices.
 *
 * @throws GossipError if the text would be too long for a string (about 500 MB)
 */
export function adjacencyText(graph: Graph): string {
  try {
    return adjacencyLines(graph).join(',');
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause;
    throw inputError(`a graph with ${graph.edgeCount} edges is too large for an adjacency list`, {
      cause,
    });
  }
}

/** Returns the lines of `adjacencyText`, one per node. */
export function adjacencyLines(graph: Graph): string[] {
  return Array.from({ length: graph.nodeCount }, (_, node) => adjacencyLine(graph, node));
}

/** Returns one line of `adjacencyText`. */
export function adjacencyLine(graph: Graph, node: number): string {
  const { offsets, neighbors } = graph;
  let line = String(numberOf(graph, node));
  for (let edge = offsets[node]; edge < offsets[node + 1]; edge++) {
    if (neighbors[edge] > node) line += ` ${numberOf(graph, neighbors[edge])}`;
  }
  return line;
}
