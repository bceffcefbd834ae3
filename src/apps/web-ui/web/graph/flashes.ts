import type { Coordinates } from 'sigma/types';
import { type GraphTheme, rgb } from './colors.ts';

/** An exchange that has just taken place, by the indexes of its nodes. */
export interface Flash {
  readonly initiator: number;
  readonly partner: number;
}

/** How long an edge stays lit, in milliseconds. */
export const FLASH_MS = 600;
/** More wide lines would hide the graph. */
const MAX_WIDE_FLASHES = 100;

/** Lights the edges of exchanges. `positionOf` returns the position of a node in pixels. */
export function drawFlashes(
  context: CanvasRenderingContext2D,
  flashes: readonly Flash[],
  { accent }: GraphTheme,
  positionOf: (node: number) => Coordinates,
): void {
  const areMany = flashes.length > MAX_WIDE_FLASHES;
  context.strokeStyle = rgb(accent, areMany ? 0.25 : 0.55);
  context.lineWidth = areMany ? 1 : 4;
  context.beginPath();
  for (const { initiator, partner } of flashes) {
    const from = positionOf(initiator);
    const to = positionOf(partner);
    context.moveTo(from.x, from.y);
    context.lineTo(to.x, to.y);
  }
  context.stroke();
}
