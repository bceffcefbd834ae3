import { toEdgeList } from '../../../graph/edge-list.ts';
import type { Graph } from '../../../graph/index.ts';

/** Lists the endpoints of each edge, in the format of GraphPicture. */
export function listEdgeEndpoints(graph: Graph): { sources: number[]; targets: number[] } {
  const { sources, targets, length } = toEdgeList(graph);
  return { sources: [...sources.subarray(0, length)], targets: [...targets.subarray(0, length)] };
}
