import { parseHTML } from 'linkedom';
import type { Comparison } from '../compare/index.ts';
import { type Figure, svgText } from './charts/canvas.ts';
import { LIGHT_DARK, type Palette, VARIABLES } from './charts/palette.ts';
import { figuresOf, type Shown } from './figures.ts';

/** A figure that is part of a page. Its colors follow the page's color scheme. */
export interface PageFigure {
  readonly title: string;
  readonly caption: string;
  /** An SVG element for screens. */
  readonly wide: string;
  /** An SVG element for phones. */
  readonly narrow: string;
}

/** Draws the curves of all runs by round, and the rounds by each measure of the graphs. */
export function pageFigures(comparison: Comparison, shown: Shown): PageFigure[] {
  const { series, graphs } = figuresOf(comparison, shown);
  return [...series, ...graphs]
    .flat()
    .filter(({ name }) => /-(curves|measures)$/.test(name))
    .map((figure) => ({
      title: figure.title,
      caption: figure.caption,
      wide: drawn(figure, false),
      narrow: drawn(figure, true),
    }));
}

function drawn({ draw }: Figure, isNarrow: boolean): string {
  const { document } = parseHTML('<html></html>');
  const text = svgText(draw({ document, palette: VARIABLES, isNarrow }));
  return text.replace(/var\(--(\w+)\)/g, (_, name: keyof Palette) => LIGHT_DARK[name]);
}
