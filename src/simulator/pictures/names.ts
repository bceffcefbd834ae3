import type { Renderer } from './render.ts';
import { round, svg, TEXT_COLOR, text } from './svg.ts';

/** A node's name, measured for drawing. */
export interface Name {
  /** The size that it covers, in pixels. */
  readonly width: number;
  readonly height: number;
  /** Returns it as an SVG element, centered below a point. */
  draw(center: number, top: number): string;
}

/** The width of a line in which a name is measured, and the indent for marks that reach to the left of the text. */
const LINE_WIDTH = 752;
const INDENT = 24;
/** The width of the white outline that keeps a name legible over edges. */
const HALO = 3;

/** Measures names by rendering them, because the widths of characters differ too much among scripts for an estimate. */
export function measureNames(renderer: Renderer, names: readonly string[], size: number): Name[] {
  const height = Math.ceil(1.35 * size);
  // The nested <svg> clips what would reach into other lines, such as stacked accents.
  const line = (name: string, left: number, top: number) =>
    `<svg x="${round(left)}" y="${round(top)}" width="${LINE_WIDTH}" height="${height}" stroke="#fff" stroke-width="${HALO}" stroke-linejoin="round" paint-order="stroke">${text(INDENT, size, size, TEXT_COLOR, name)}</svg>`;
  const lines = names.map((name, index) => line(name, 0, index * height));
  const pixels = renderer.pixels(svg(LINE_WIDTH, names.length * height, lines.join('')));
  const lineBytes = 4 * LINE_WIDTH * height;
  return names.map((name, index) => {
    const [left, right] = findInk(pixels.subarray(index * lineBytes, (index + 1) * lineBytes));
    return {
      width: Math.max(0, right - left),
      height,
      draw: (center, top) => line(name, Math.round(center - (left + right) / 2), Math.round(top)),
    };
  });
}

/** Returns the range of columns in which a line has pixels that are not transparent. */
function findInk(pixels: Uint8Array): [left: number, right: number] {
  let left = LINE_WIDTH;
  let right = 0;
  for (let pixel = 0; pixel < pixels.length / 4; pixel++) {
    if (pixels[4 * pixel + 3] === 0) continue;
    left = Math.min(left, pixel % LINE_WIDTH);
    right = Math.max(right, (pixel % LINE_WIDTH) + 1);
  }
  return [left, right];
}
