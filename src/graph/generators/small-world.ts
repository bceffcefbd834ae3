import { inputError } from '../../base/errors/index.ts';
import { type Key, sequence } from '../../base/random/index.ts';
import { graphFromEdges } from '../csr.ts';
import type { Graph } from '../graph.ts';
import type { Size } from './family.ts';
import { integer, MOST_EDGES } from './parameters.ts';

/**
 * Maximum number of draws for the other end of a shortcut. If a node is joined with almost all others, it may keep its
 * edge.
 */
const MOST_DRAWS = 1000;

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
  instead: boolean,
): Size {
  return {
    nodes: nodeCount,
    edges: instead ? (nodeCount * neighbors) / 2 : nodeCount * neighbors,
    // Neighbors are searched one by one, and most draws fail if most nodes are neighbors.
    steps: neighbors ** 3,
  };
}

/**
 * Creates a ring in which each node is joined with the nearest ones. Then each edge gets a shortcut with the given
 * probability, from the edge's first node to a random node that is not its neighbor yet.
 *
 * @param instead whether the shortcut replaces the edge; otherwise it is added
 * @throws GossipError `input` if each node would have more than about half of the nodes as neighbors
 */
export function smallWorld(
  parameters: { nodeCount: number; neighbors: number; probability: number },
  instead: boolean,
  key: Key,
): Graph {
  const { nodeCount, neighbors, probability } = parameters;
  const most = 2 * Math.floor((nodeCount + 1) / 4);
  if (neighbors > most) {
    throw inputError(
      `each node in a ring of ${nodeCount} nodes can have at most ${most} neighbors, not ${neighbors}`,
    );
  }
  const side = neighbors / 2;
  // The targets of each node's edges. Each edge is stored with only one of its nodes. Edges that may be added later
  // lead from a node to itself for now.
  const slots = instead ? side : neighbors;
  if (nodeCount * slots > MOST_EDGES) throw inputError(`${nodeCount * slots} edges are too many`);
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
      for (let draws = 0; draws < MOST_DRAWS; draws++) {
        const other = Math.floor(draw() * nodeCount);
        if (other === node || leadsTo(node, other) || leadsTo(other, node)) continue;
        targets[node * slots + step] = other;
        break;
      }
    }
  }
  return graphFromEdges(nodeCount, sources, targets);
}
