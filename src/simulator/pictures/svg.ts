import { hex, TEXT } from './colors.ts';
import { FONT } from './render.ts';
import { xmlText } from './xml.ts';

/** A rectangle of a picture, in pixels. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** `TEXT` for SVG. */
export const TEXT_COLOR = hex(TEXT);
/** The color of captions and legends. */
export const SECONDARY_TEXT_COLOR = '#59636a';
/** The width of the widest digit, relative to the font size. Words are narrower on average. */
export const CHARACTER_WIDTH = 0.64;

/** Returns an SVG document with this content. */
export function svg(width: number, height: number, content: string): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="${FONT}">
${content}
</svg>`;
}

/** Returns an SVG text element whose baseline has its start, middle or end at (x, y), depending on `anchor`. */
export function text(
  x: number,
  y: number,
  size: number,
  color: string,
  content: string,
  anchor: 'start' | 'middle' | 'end' = 'start',
): string {
  return `<text x="${round(x)}" y="${round(y)}" font-size="${round(size)}" fill="${color}" text-anchor="${anchor}">${xmlText(content)}</text>`;
}

/** Returns the largest font size, up to `size`, at which Latin text fits into `width` pixels. */
export function fitFontSize(content: string, size: number, width: number): number {
  return Math.min(size, width / (content.length * CHARACTER_WIDTH));
}

/** Rounds a length to a hundredth of a pixel. */
export function round(length: number): number {
  return Math.round(length * 100) / 100;
}
