import { edgeListOf } from '../../../graph/edge-list.ts';
import type { Graph } from '../../../graph/index.ts';

/** Returns the ends of each edge, as GraphPicture lists them. */
export function edgesOf(graph: Graph): { sources: number[]; targets: number[] } {
  const { sources, targets, length } = edgeListOf(graph);
  return { sources: [...sources.subarray(0, length)], targets: [...targets.subarray(0, length)] };
}
