/** Pictures whose pixels are entries of a palette, as GIF and PNG store them. */

import type { Box } from '../svg.ts';
import type { Palette } from './palette.ts';

/** The palette entry of each pixel, in row-major order. */
export interface Canvas {
  readonly width: number;
  readonly height: number;
  readonly entries: Uint8Array;
}

/** A rectangle of RGBA pixels with premultiplied alpha. Its rows are `stride` pixels apart. */
export interface Sprite {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array;
  readonly stride: number;
}

/** Creates a white canvas. */
export function createCanvas(width: number, height: number): Canvas {
  return { width, height, entries: new Uint8Array(width * height) };
}

/** Draws a sprite over a canvas, at whole coordinates. All of it that is not transparent must be inside. */
export function stamp(
  canvas: Canvas,
  palette: Palette,
  { width, height, pixels, stride }: Sprite,
  left: number,
  top: number,
): void {
  const { entries } = canvas;
  for (let y = 0; y < height; y++) {
    let to = (top + y) * canvas.width + left;
    for (let x = 0, from = 4 * y * stride; x < width; x++, from += 4, to++) {
      if (pixels[from + 3] === 0) continue;
      const clear = 255 - pixels[from + 3];
      const below = palette.colors[entries[to]];
      entries[to] = palette.findNearest(
        pixels[from] + (((below[0] * clear + 127) / 255) | 0),
        pixels[from + 1] + (((below[1] * clear + 127) / 255) | 0),
        pixels[from + 2] + (((below[2] * clear + 127) / 255) | 0),
      );
    }
  }
}

/** Copies a part of a canvas to another one. */
export function copyBox(from: Canvas, box: Box, to: Canvas, left: number, top: number): void {
  for (let y = 0; y < box.height; y++) {
    const start = (box.top + y) * from.width + box.left;
    to.entries.set(from.entries.subarray(start, start + box.width), (top + y) * to.width + left);
  }
}

/** Draws a line of one pixel along the inside of a box. */
export function outline(canvas: Canvas, { left, top, width, height }: Box, entry: number): void {
  for (let y = 0; y < height; y++) {
    const start = (top + y) * canvas.width + left;
    if (y === 0 || y === height - 1) canvas.entries.fill(entry, start, start + width);
    else canvas.entries[start] = canvas.entries[start + width - 1] = entry;
  }
}
