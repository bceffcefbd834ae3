import type { Coordinates } from 'sigma/types';
import { type GraphTheme, rgb } from './colors.ts';
import { drawCross } from './flight.ts';

/** A call that has just taken place, by the indexes of its nodes. */
export interface Flash {
  readonly initiator: number;
  readonly partner: number;
  readonly hasFailed: boolean;
}

/** How long an edge stays lit, in milliseconds. */
export const FLASH_MS = 600;
/** More wide lines would hide the graph. */
const MAX_WIDE_FLASHES = 100;

/** Lights the edges of calls. One that failed ends halfway, at a cross. `positionOf` returns the position of a node in pixels. */
export function drawFlashes(
  context: CanvasRenderingContext2D,
  flashes: readonly Flash[],
  { accent, wrong }: GraphTheme,
  positionOf: (node: number) => Coordinates,
): void {
  const areMany = flashes.length > MAX_WIDE_FLASHES;
  context.strokeStyle = rgb(accent, areMany ? 0.25 : 0.55);
  context.lineWidth = areMany ? 1 : 4;
  const crosses: Coordinates[] = [];
  context.beginPath();
  for (const { initiator, partner, hasFailed } of flashes) {
    const from = positionOf(initiator);
    const to = positionOf(partner);
    const end = hasFailed ? { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 } : to;
    if (hasFailed) crosses.push(end);
    context.moveTo(from.x, from.y);
    context.lineTo(end.x, end.y);
  }
  context.stroke();
  for (const { x, y } of crosses) drawCross(context, x, y, areMany ? 3 : 6, rgb(wrong));
}
