import { type Markish, type PlotOptions, plot } from '@observablehq/plot';
import type { Interval } from '../../../base/statistics/index.ts';
import type { FigurePalette } from './palette.ts';

/** The target that a figure is drawn on. `document` is only used to create elements. */
export interface Canvas {
  readonly document: Document;
  readonly palette: FigurePalette;
  /** Whether the figure spans only one column of a two-column paper. The narrow width also fits phones. */
  readonly isNarrow: boolean;
}

/** Converts a string to a form that is safe to use in a file name. */
export function fileName(text: string): string {
  const words = text.replace(/[^A-Za-z0-9]+/g, '-').replace(/^-|-$/g, '');
  return words.slice(0, 60).replace(/-$/, '');
}

/**
 * The figure widths in pixels, equal to the 88 mm and 180 mm that journals require. One pixel is 2/3 point, so 12-pixel
 * text prints at 8 points.
 */
const NARROW = 374;
const WIDE = 765;
/** Points per pixel of a figure. */
export const POINTS = 2 / 3;

/** The font of figures, with fallbacks for viewers without it. */
const FONT = 'Inter, system-ui, sans-serif';

/** An Observable Plot channel that takes each mark's color directly from the `color` field of its datum. */
export const DATUM_COLOR = { value: 'color', scale: null } as const;

/**
 * Returns a value and the bounds of its interval as a data point for Observable Plot. If there is no interval, both
 * bounds equal the value.
 */
export function withEnds(value: number, interval: Interval | null = null) {
  return { value, low: interval?.low ?? value, high: interval?.high ?? value };
}

/** Returns the width of a canvas, in pixels. */
export function canvasWidth({ isNarrow }: Canvas): number {
  return isNarrow ? NARROW : WIDE;
}

/** Draws marks with Observable Plot, and adds the attributes that the SVG needs as a standalone file. */
export function drawPlot(
  canvas: Canvas,
  options: PlotOptions & { readonly marks: readonly Markish[] },
): SVGSVGElement {
  const { document, palette } = canvas;
  const svg = plot({
    width: canvasWidth(canvas),
    ...options,
    document,
    marks: [...options.marks],
  }) as SVGSVGElement;
  // Remove Plot's style element: it is meant for HTML pages, and a Content-Security-Policy may forbid it.
  svg.querySelector('style')?.remove();
  svg.removeAttribute('class');
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    'font-family': FONT,
    'font-size': '11',
    fill: palette.ink,
    color: palette.quiet,
  };
  for (const [name, value] of Object.entries(attributes)) svg.setAttribute(name, value);
  return svg;
}

/** Serializes an SVG element. Removes its ARIA attributes, and rounds coordinates to a tenth of a pixel. */
export function svgText(svg: SVGSVGElement): string {
  return svg.outerHTML.replace(/<[^>]*>/g, (tag) =>
    tag
      .replace(/ aria-(?:label|hidden|description)="[^"]*"/g, '')
      .replace(/-?\d+\.\d{2,}/g, (number) => `${Math.round(Number(number) * 10) / 10}`),
  );
}

/** Approximate width of a character relative to the font size. */
const LETTER_WIDTH = 0.54;

/** Returns the approximate width of a string, in pixels. */
export function textWidth(text: string, size: number): number {
  return text.length * size * LETTER_WIDTH;
}

/**
 * Wraps a name into at most `maxLines` lines of `width` pixels. Prefers to break after spaces and underscores, then
 * after hyphens. A name that does not fit is truncated with "…".
 */
export function wrapName(name: string, size: number, width: number, maxLines: number): string[] {
  const letters = Math.max(4, Math.floor(width / (size * LETTER_WIDTH)));
  const lines: string[] = [''];
  const fitting = new RegExp(`.{1,${Math.min(letters, 1000)}} ?`, 'gsu');
  const parts = name
    .split(/(?<=[ _])/)
    .flatMap((word) => (word.trimEnd().length > letters ? word.split(/(?<=-)/) : word))
    .flatMap((word) => word.match(fitting) ?? []);
  for (const part of parts) {
    const longer = `${lines.at(-1)}${part}`;
    if (longer.trimEnd().length <= letters) lines[lines.length - 1] = longer;
    else if (lines.at(-1) === '') lines[lines.length - 1] = part;
    else lines.push(part);
  }
  const shown = lines.slice(0, maxLines).map((line) => line.trimEnd());
  if (lines.length > maxLines)
    shown[maxLines - 1] = `${shown[maxLines - 1].slice(0, letters - 1)}…`;
  return shown;
}

/** Returns the largest font size, up to `size`, at which `characterCount` characters fit into `width` pixels. */
export function fittingSize(characterCount: number, size: number, width: number): number {
  return Math.min(size, Math.floor((10 * width) / (characterCount * LETTER_WIDTH)) / 10);
}
