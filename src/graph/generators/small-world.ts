import { inputError } from '../../base/errors/index.ts';
import { type Key, sequence } from '../../base/random/index.ts';
import { graphFromEdges } from '../csr.ts';
import type { Graph } from '../graph.ts';
import type { Size } from './family.ts';
import { integer, MAX_EDGES } from './parameters.ts';

/**
 * Maximum number of random draws to find the other endpoint of a shortcut. If a node is already connected to almost all
 * other nodes, every draw may fail. The node then gets no shortcut and keeps its original edge.
 */
const MAX_DRAWS = 1000;

/** Creates the parameter for each node's number of neighbors in the initial ring. */
export function ringNeighbors() {
  return integer(2, 'neighbors of each node in the ring, half of them on each side').multipleOf(
    2,
    'it must be even: half of the neighbors are on each side',
  );
}

/** Estimates the size of a smallWorld graph. */
export function smallWorldSize(
  { nodeCount, neighbors }: { nodeCount: number; neighbors: number },
  isRewired: boolean,
): Size {
  return {
    nodes: nodeCount,
    edges: isRewired ? (nodeCount * neighbors) / 2 : nodeCount * neighbors,
    // Neighbor lists are searched linearly, and most draws fail if most nodes are already neighbors.
    steps: neighbors ** 3,
  };
}

/**
 * Creates a ring in which each node is connected to its nearest nodes. Then, for each edge, adds a shortcut with the
 * given probability. The shortcut leads from the edge's first node to a random node that is not yet its neighbor.
 *
 * @param isRewired whether the shortcut replaces the edge; otherwise both are kept
 * @throws GossipError `input` if `neighbors` is more than about half of `nodeCount`
 */
export function smallWorld(
  parameters: { nodeCount: number; neighbors: number; probability: number },
  isRewired: boolean,
  key: Key,
): Graph {
  const { nodeCount, neighbors, probability } = parameters;
  const maxNeighbors = 2 * Math.floor((nodeCount + 1) / 4);
  if (neighbors > maxNeighbors) {
    throw inputError(
      `each node in a ring of ${nodeCount} nodes can have at most ${maxNeighbors} neighbors, not ${neighbors}`,
    );
  }
  const side = neighbors / 2;
  // Each node has a fixed number of slots for edge targets, and each edge is stored at only one of its endpoints. Slots
  // reserved for shortcuts start as self-loops, which are dropped if they stay unused.
  const slots = isRewired ? side : neighbors;
  if (nodeCount * slots > MAX_EDGES) throw inputError(`${nodeCount * slots} edges are too many`);
  const sources = new Uint32Array(nodeCount * slots);
  const targets = new Uint32Array(nodeCount * slots);
  for (let node = 0; node < nodeCount; node++) {
    sources.fill(node, node * slots, (node + 1) * slots);
    targets.fill(node, node * slots, (node + 1) * slots);
    for (let step = 0; step < side; step++)
      targets[node * slots + step] = (node + step + 1) % nodeCount;
  }

  const leadsTo = (node: number, other: number) => {
    for (let slot = node * slots; slot < (node + 1) * slots; slot++)
      if (targets[slot] === other) return true;
    return false;
  };
  const draw = sequence(key);
  for (let step = slots - side; step < slots; step++) {
    for (let node = 0; node < nodeCount; node++) {
      if (draw() >= probability) continue;
      for (let draws = 0; draws < MAX_DRAWS; draws++) {
        const other = Math.floor(draw() * nodeCount);
        if (other === node || leadsTo(node, other) || leadsTo(other, node)) continue;
        targets[node * slots + step] = other;
        break;
      }
    }
  }
  return graphFromEdges(nodeCount, sources, targets);
}
