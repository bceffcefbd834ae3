import { inputError } from '../../base/errors/index.ts';
import { createEdgeList, type EdgeList } from '../edge-list.ts';
import { MOST_EDGES } from './parameters.ts';

/**
 * Creates an empty list with room for a random number of edges.
 *
 * @param expected the mean of that number
 * @throws GossipError `input` if a graph cannot have this many edges
 */
export function expectEdges(expected: number): EdgeList {
  return createEdgeList(mostEdges(expected));
}

/**
 * Returns a number of edges that a random graph is very unlikely to exceed, given the expected number.
 *
 * @throws GossipError if a graph cannot have this many edges
 */
export function mostEdges(expected: number): number {
  const most = expected + 6 * Math.sqrt(expected);
  if (most <= MOST_EDGES) return most;
  throw inputError(
    `about ${Math.round(expected)} edges are too many: a graph has at most ${MOST_EDGES}`,
  );
}
