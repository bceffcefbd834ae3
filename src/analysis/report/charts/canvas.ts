import { type Markish, type PlotOptions, plot } from '@observablehq/plot';
import type { Palette } from './palette.ts';

/** The target that a figure is drawn on. Its document only needs to create elements. */
export interface Canvas {
  readonly document: Document;
  readonly palette: Palette;
  /** Whether the figure is as wide as one column of a paper, which also fits phones, or as two. */
  readonly isNarrow: boolean;
}

/** A figure of a report. */
export interface Figure {
  /** Name of its files: letters, digits, hyphens. */
  readonly name: string;
  readonly title: string;
  /** Explains the symbols. */
  readonly caption: string;
  readonly draw: (canvas: Canvas) => SVGSVGElement;
}

/**
 * Widths in pixels of 2/3 point, so that text of 12 pixels has 8 points in print. They are 88 and 180 mm, as journals
 * require.
 */
const NARROW = 374;
const WIDE = 765;
/** Points per pixel of a figure. */
export const POINTS = 2 / 3;

/** The font of figures, with fallbacks for viewers without it. */
const FONT = 'Inter, system-ui, sans-serif';

/** Returns the width of a canvas, in pixels. */
export function widthOf({ isNarrow }: Canvas): number {
  return isNarrow ? NARROW : WIDE;
}

/** Draws marks with Observable Plot, and adds the attributes that the SVG needs outside a page. */
export function drawPlot(
  canvas: Canvas,
  options: PlotOptions & { readonly marks: readonly Markish[] },
): SVGSVGElement {
  const { document, palette } = canvas;
  const svg = plot({
    width: widthOf(canvas),
    ...options,
    document,
    marks: [...options.marks],
  }) as SVGSVGElement;
  // The style element of Plot is for pages, and a Content-Security-Policy may forbid it.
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

/** Returns the SVG text without attributes for screen readers, and with coordinates rounded to a tenth of a pixel. */
export function svgText(svg: SVGSVGElement): string {
  return svg.outerHTML.replace(/<[^>]*>/g, (tag) =>
    tag
      .replace(/ aria-(?:label|hidden|description)="[^"]*"/g, '')
      .replace(/-?\d+\.\d{2,}/g, (number) => `${Math.round(Number(number) * 10) / 10}`),
  );
}
