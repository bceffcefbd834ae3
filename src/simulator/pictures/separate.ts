import type { Box } from './svg.ts';

/** The room that a node takes around its center, in pixels. */
export interface Footprint {
  x: number;
  y: number;
  readonly width: number;
  readonly height: number;
}

/** Pushes two footprints apart. Returns whether they overlapped. */
type Push = (first: Footprint, second: Footprint) => boolean;

const MAX_PASSES = 500;
/** Footprints move this many pixels further than needed. Otherwise, a chain of them would only approach its rest. */
const OVERSHOOT = 0.5;

/** Moves footprints until all are inside the box and none overlap. Returns false if it finds no such places. */
export function separate(footprints: readonly Footprint[], box: Box, push: Push): boolean {
  const reach = Math.max(...footprints.map(({ width }) => width));
  const order = [...footprints];
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    for (const footprint of order) confine(footprint, box);
    order.sort((a, b) => a.x - b.x);
    let hasMoved = false;
    for (const [index, first] of order.entries()) {
      for (let next = index + 1; next < order.length && order[next].x < first.x + reach; next++) {
        if (push(first, order[next])) hasMoved = true;
      }
    }
    if (!hasMoved) return true;
  }
  for (const footprint of order) confine(footprint, box);
  return false;
}

function confine(footprint: Footprint, { left, top, width, height }: Box): void {
  const clamp = (center: number, size: number, start: number, length: number) =>
    Math.min(start + length - size / 2, Math.max(start + size / 2, center));
  footprint.x = clamp(footprint.x, footprint.width, left, width);
  footprint.y = clamp(footprint.y, footprint.height, top, height);
}

/** Pushes rectangles apart along the axis on which they overlap less. */
export const pushRectangles: Push = (first, second) => {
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
};

/** Pushes discs apart along the line through their centers. */
export const pushDiscs: Push = (first, second) => {
  // Discs at the same place part sideways.
  const right = second.x - first.x || 0.01;
  const down = second.y - first.y;
  const distance = Math.sqrt(right * right + down * down);
  const overlap = (first.width + second.width) / 2 - distance;
  if (overlap <= 0) return false;
  const shift = (overlap / 2 + OVERSHOOT) / distance;
  first.x -= shift * right;
  first.y -= shift * down;
  second.x += shift * right;
  second.y += shift * down;
  return true;
};
