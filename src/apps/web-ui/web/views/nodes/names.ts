/** Looks nodes up by the names that they give themselves, which can differ from their labels in the graph. */
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';

/** Returns the label of each watched node. */
export function mapLabels({ nodes, graph }: WatchedNodes): Map<string, string> {
  return new Map(nodes.map(({ name }, node) => [name, graph!.names[node]]));
}

/** Returns the index of each node of the graph. Unlike `indexNames`, it includes members that are not watched. */
export function indexDrawn({ nodes, graph }: WatchedNodes): Map<string, number> {
  return new Map(graph!.names.map((label, node) => [nodes[node]?.name ?? label, node]));
}
