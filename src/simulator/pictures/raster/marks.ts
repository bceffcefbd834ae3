/** Rendering SVG is slow, so a run renders each distinct node and text once, and copies its pixels. */

import type { Renderer } from '../render.ts';
import { svg } from '../svg.ts';
import { type Canvas, type Sprite, stamp } from './canvas.ts';
import type { Palette } from './palette.ts';

/** SVG elements that stay within a rectangle at the origin. Its size is in whole pixels. */
export interface Shape {
  readonly elements: string;
  readonly width: number;
  readonly height: number;
}

/** A shape at whole coordinates of a picture. */
export interface Mark {
  readonly shape: Shape;
  readonly left: number;
  readonly top: number;
}

/** Draws marks over a canvas, in their order. */
export type DrawMarks = (canvas: Canvas, marks: readonly Mark[]) => void;

/** The width in which shapes are laid out in rows, unless one is wider. */
const ATLAS_WIDTH = 1600;

/** Renders the shapes of these marks in one picture, because each picture loads the fonts again. */
export function renderMarks(renderer: Renderer, palette: Palette, all: readonly Mark[]): DrawMarks {
  const shapes = [...new Set(all.map(({ shape }) => shape))].sort((a, b) => b.height - a.height);
  const stride = shapes.reduce((widest, { width }) => Math.max(widest, width), ATLAS_WIDTH);
  let left = stride;
  let top = 0;
  let bottom = 0;
  const placed = shapes.map((shape): Mark => {
    if (left + shape.width > stride) {
      left = 0;
      top = bottom;
      bottom += shape.height;
    }
    left += shape.width;
    return { shape, left: left - shape.width, top };
  });
  const atlas = renderer.pixels(svg(stride, bottom, placed.map(toElements).join('\n')));
  const sprites = new Map<Shape, Sprite>();
  for (const { shape, left, top } of placed)
    sprites.set(shape, { ...shape, stride, pixels: atlas.subarray(4 * (top * stride + left)) });
  return (canvas, marks) => {
    for (const { shape, left, top } of marks)
      stamp(canvas, palette, sprites.get(shape)!, left, top);
  };
}

/** Returns a mark as SVG elements. */
export function toElements({ shape, left, top }: Mark): string {
  return `<g transform="translate(${left} ${top})">${shape.elements}</g>`;
}

/** Returns a shape that is `zoom` times as large. */
export function enlarge({ elements, width, height }: Shape, zoom: number): Shape {
  return {
    elements: `<g transform="scale(${zoom})">${elements}</g>`,
    width: Math.ceil(zoom * width),
    height: Math.ceil(zoom * height),
  };
}
