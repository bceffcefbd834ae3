/** `gossip/measures`: the types for custom measures, and the deprecated exports of earlier releases. */
import { UndirectedGraph } from 'graphology';
import type { Graph } from '../../graph/index.ts';

export {
  /** @deprecated List `communityProbability` in the `measures` of a strategy. */
  communityProbabilities,
} from '../../graph/measures/community-probability.ts';
export * from '../../graph/measures/custom/custom-measure.ts';
export type {
  /** @deprecated Use `gossip measure`. */
  KnownMeasures,
} from '../../graph/measures/custom/known-measures.ts';
export {
  /** @deprecated Use `gossip measure`. */
  betweenness,
  /** @deprecated Use `gossip measure`. */
  cachedMeasures as keepMeasures,
  /** @deprecated Use `gossip measure`. */
  communities,
  /** @deprecated Use `gossip measure`. */
  eigenvector,
  /** @deprecated Use `gossip plan`. */
  estimateBetweennessSeconds,
  /** @deprecated Use `gossip measure`. */
  type Finding,
  /** @deprecated Use `gossip measure`. */
  type GraphMeasures,
  /** @deprecated Use `gossip measure`. */
  hubScore,
  /** @deprecated Use `gossip measure`. */
  knownMeasures,
  /** @deprecated Use `gossip measure`. */
  loadMeasures,
  /** @deprecated Use `gossip measure`. */
  MEASURES,
  /** @deprecated Use `gossip measure`. */
  type MeasureName,
  /** @deprecated Use `gossip measure`. */
  type Measures,
  /** @deprecated Use `gossip measure`. */
  measureBy,
  /** @deprecated Use `gossip measure`. */
  measureGraph,
  /** @deprecated Use `gossip measure`. */
  measureNodes,
  /** @deprecated Use `gossip measure`. */
  NODE_MEASURES,
  /** @deprecated Use `gossip measure`. */
  type NodeMeasureName,
  /** @deprecated Internal to gossip; there is no replacement. */
  roundTo,
  /** @deprecated Use `gossip measure`. */
  type Scores,
} from '../../graph/measures/index.ts';
export type {
  /** @deprecated Use `CustomMeasure`. */
  Measure,
} from '../../graph/measures/table.ts';

/**
 * Copies a graph into a graph object of the graphology library. The nodes of the copy have the keys 0..nodeCount-1, in
 * this order.
 *
 * @deprecated Read `offsets` and `neighbors` of the graph.
 */
export function toGraphology({ nodeCount, offsets, neighbors }: Graph): UndirectedGraph {
  const copy = new UndirectedGraph();
  for (let node = 0; node < nodeCount; node++) copy.addNode(node);
  for (let node = 0; node < nodeCount; node++) {
    for (const neighbor of neighbors.subarray(offsets[node], offsets[node + 1])) {
      if (node < neighbor) copy.addUndirectedEdge(node, neighbor);
    }
  }
  return copy;
}
