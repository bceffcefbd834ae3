import { inputError } from '../../base/errors/index.ts';
import { type Key, unit } from '../../base/random/index.ts';
import { createEdgeList } from '../edge-list.ts';
import type { Graph } from '../graph.ts';
import { complementOf } from './complement.ts';

/**
 * Draws a G(n, m) graph: all graphs with this number of edges are equally likely. Pairs are drawn until there are
 * enough different ones. For more than half of all pairs, the pairs without an edge are drawn instead.
 *
 * @throws GossipError if the number of edges exceeds the number of pairs
 */
export function drawPairs(nodeCount: number, numEdges: number, { k0, k1 }: Key): Graph {
  const pairs = (nodeCount * (nodeCount - 1)) / 2;
  if (numEdges > pairs)
    throw inputError(`${nodeCount} nodes have at most ${pairs} edges, not ${numEdges}`);
  const drawn = Math.min(numEdges, pairs - numEdges);
  const edges = createEdgeList(drawn);
  let graph = edges.toGraph(nodeCount);
  for (let draw = 0; graph.edgeCount < drawn; graph = edges.toGraph(nodeCount)) {
    for (let missing = drawn - graph.edgeCount; missing > 0; draw++) {
      const source = Math.floor(unit(k0, k1, draw, 0) * nodeCount);
      const target = Math.floor(unit(k0, k1, draw, 1) * nodeCount);
      if (source === target) continue;
      edges.add(source, target);
      missing--;
    }
  }
  return drawn === numEdges ? graph : complementOf(graph);
}
