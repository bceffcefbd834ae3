import type { Box } from './svg.ts';

/** A rectangle around a center, in pixels. */
export interface Footprint {
  x: number;
  y: number;
  readonly width: number;
  readonly height: number;
}

const MAX_PASSES = 500;
/** Rectangles move this many pixels further than needed. Otherwise, a chain of them would only approach its rest. */
const OVERSHOOT = 0.5;

/** Moves rectangles until all are inside the box and none overlap. Returns false if it finds no such places. */
export function separate(footprints: readonly Footprint[], box: Box): boolean {
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    for (const footprint of footprints) confine(footprint, box);
    let hasMoved = false;
    for (const [index, first] of footprints.entries()) {
      for (const second of footprints.slice(index + 1)) {
        if (pushApart(first, second)) hasMoved = true;
      }
    }
    if (!hasMoved) return true;
  }
  return false;
}

function confine(footprint: Footprint, { left, top, width, height }: Box): void {
  const clamp = (center: number, size: number, start: number, length: number) =>
    Math.min(start + length - size / 2, Math.max(start + size / 2, center));
  footprint.x = clamp(footprint.x, footprint.width, left, width);
  footprint.y = clamp(footprint.y, footprint.height, top, height);
}

/** Pushes two rectangles apart along the axis on which they overlap less. Returns whether they overlapped. */
function pushApart(first: Footprint, second: Footprint): boolean {
  const overlap = {
    x: (first.width + second.width) / 2 - Math.abs(first.x - second.x),
    y: (first.height + second.height) / 2 - Math.abs(first.y - second.y),
  };
  if (overlap.x <= 0 || overlap.y <= 0) return false;
  const axis = overlap.x < overlap.y ? 'x' : 'y';
  const shift = (overlap[axis] / 2 + OVERSHOOT) * (first[axis] <= second[axis] ? 1 : -1);
  first[axis] -= shift;
  second[axis] += shift;
  return true;
}
