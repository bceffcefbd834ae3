import { inputError } from '../../base/errors/index.ts';
import { adjacencyLine } from '../adjacency-text.ts';
import { degreeOf, numberOf } from '../graph.ts';
import type { GraphSource } from '../source.ts';
import { edgesOf } from './edges.ts';

/**
 * Writes an edge list: one line per edge, with its two nodes separated by a blank.
 *
 * @throws GossipError `input` if a node has no neighbor, because an edge list cannot contain it
 */
export function* writeEdgeList({ graph }: GraphSource): Generator<string> {
  for (let node = 0; node < graph.nodeCount; node++) {
    if (degreeOf(graph, node) > 0) continue;
    throw inputError(
      `node ${numberOf(graph, node)} has no neighbor, so it cannot be in an edge list: use .adjlist or .yaml`,
    );
  }
  for (const [source, target] of edgesOf(graph)) yield `${source} ${target}\n`;
}

/**
 * Writes networkx's adjacency list: one line per node, with its number and those of its neighbors with higher numbers,
 * separated by blanks.
 */
export function* writeAdjacencyList({ graph }: GraphSource): Generator<string> {
  for (let node = 0; node < graph.nodeCount; node++) yield `${adjacencyLine(graph, node)}\n`;
}
