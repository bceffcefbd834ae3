import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { type Key, log, unit } from '../../../base/random/index.ts';
import { createEdgeList, type EdgeList } from '../../edge-list.ts';
import type { Graph } from '../../graph.ts';
import { complementGraph } from '../complement.ts';
import { createFamily, expectEdges } from '../family.ts';
import { integer, MAX_EDGES, nodeCount, probability } from '../parameters.ts';

/** The random graphs of Erdős, Rényi and Gilbert: G(n, p), or G(n, m) if the number of edges is given. */
export default createFamily({
  summary: 'random edges, given either the probability of each edge or the total number of edges',
  parameters: z
    .strictObject({
      nodeCount: nodeCount(),
      probability: probability('probability of an edge between two nodes').optional(),
      numEdges: integer(0, 'number of edges; replaces probability', MAX_EDGES).optional(),
    })
    .refine(
      ({ probability, numEdges }) => (probability === undefined) !== (numEdges === undefined),
      'give either probability or numEdges',
    ),
  sizeOf: ({ nodeCount, probability = 0, numEdges }) => ({
    nodes: nodeCount,
    edges: numEdges ?? ((nodeCount * (nodeCount - 1)) / 2) * probability,
  }),
  make: ({ nodeCount, probability = 0, numEdges }, key) => ({
    graph:
      numEdges === undefined
        ? erdosRenyi(nodeCount, probability, key)
        : drawPairs(nodeCount, numEdges, key),
  }),
});

/**
 * Creates a G(n, p) graph: every pair of nodes is an edge with the given probability, independently of the others.
 *
 * @throws GossipError if more than 2^31 - 1 edges are expected
 */
export function erdosRenyi(nodeCount: number, probability: number, key: Key): Graph {
  const edges = expectEdges(((nodeCount * (nodeCount - 1)) / 2) * probability);
  for (let node = 1; node < nodeCount; node++) joinWithEach(edges, node, 0, node, probability, key);
  return edges.toGraph(nodeCount);
}

/**
 * Connects a node to each of the nodes first..end-1 with the given probability. Runs in time linear in the number of
 * edges, because it draws the number of nodes to skip until the next edge (V. Batagelj, U. Brandes: Efficient
 * generation of large random networks, Phys. Rev. E 71, 2005).
 *
 * @param key the key for this node's random draws; calls for the same node with different ranges need different keys
 */
export function joinWithEach(
  edges: EdgeList,
  node: number,
  first: number,
  end: number,
  probability: number,
  { k0, k1 }: Key,
): void {
  if (probability === 0) return;
  const scale = computeSkipScale(probability);
  for (let other = first, edge = 0; ; other++, edge++) {
    if (probability < 1) other += Math.floor(log(1 - unit(k0, k1, node, edge)) * scale);
    if (!(other < end)) return;
    edges.add(node, other);
  }
}

/**
 * Returns the factor `scale` for drawing how many node pairs to skip until the next edge. That number follows a
 * geometric distribution, and is drawn as floor(log(1 - u) * scale), where u is uniform in [0, 1).
 */
export function computeSkipScale(probability: number): number {
  // For small probabilities, use a Taylor series for log(1 - probability). The subtraction would lose precision, and
  // below 1e-16 it would give exactly 1.
  return 1 / (probability < 1e-5 ? -probability * (1 + probability / 2) : log(1 - probability));
}

/**
 * Draws a G(n, m) graph: all graphs with this number of edges are equally likely. Node pairs are drawn until there are
 * enough distinct pairs. If more than half of all pairs are edges, the pairs without an edge are drawn instead.
 *
 * @throws GossipError if the number of edges exceeds the number of pairs
 */
function drawPairs(nodeCount: number, numEdges: number, { k0, k1 }: Key): Graph {
  const pairs = (nodeCount * (nodeCount - 1)) / 2;
  if (numEdges > pairs)
    throw inputError(`${nodeCount} nodes can have at most ${pairs} edges, not ${numEdges}`);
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
  return drawn === numEdges ? graph : complementGraph(graph);
}
