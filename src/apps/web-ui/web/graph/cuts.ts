import type { Coordinates } from 'sigma/types';
import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { hasNode } from '../../replay/affected.ts';
import { type GraphTheme, rgb } from './colors.ts';

/**
 * The maximum number of edges to mark as cut by a network partition. More marks would obscure the graph. Without the
 * marks, the shapes of the nodes still show the partition.
 */
const MAX_DRAWN_CUTS = 600;

/** Lists the endpoints of each edge that a partition cuts. Returns an empty list if there are too many to draw. */
export function listCuts(
  { sources, targets }: Pick<GraphPicture, 'sources' | 'targets'>,
  cutOff: Uint8Array | undefined,
): (readonly [number, number])[] {
  const cuts: [number, number][] = [];
  if (!cutOff?.length) return cuts;
  for (let edge = 0; edge < sources.length; edge++) {
    if (hasNode(cutOff, sources[edge]) === hasNode(cutOff, targets[edge])) continue;
    if (cuts.push([sources[edge], targets[edge]]) > MAX_DRAWN_CUTS) return [];
  }
  return cuts;
}

/** Draws cut edges as dashed lines on top of the regular edges. `positionOf` returns a node's position in pixels. */
export function drawCuts(
  context: CanvasRenderingContext2D,
  cuts: ReturnType<typeof listCuts>,
  { ground, wrong }: GraphTheme,
  positionOf: (node: number) => Coordinates,
): void {
  context.beginPath();
  for (const ends of cuts) {
    const [from, to] = ends.map(positionOf);
    context.moveTo(from.x, from.y);
    context.lineTo(to.x, to.y);
  }
  for (const [color, width, dashes] of [
    [ground, 2.5, []],
    [wrong, 1, [3, 5]],
  ] as const) {
    context.strokeStyle = rgb(color);
    context.lineWidth = width;
    context.setLineDash([...dashes]);
    context.stroke();
  }
}
