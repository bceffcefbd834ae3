import { formatCount } from '../../base/text/index.ts';
import { hex, RING, valueColor } from './colors.ts';
import { holdingText, shortNumber } from './film.ts';
import { FONT } from './render.ts';
import type { Box, ColorRange, Scene } from './scene.ts';
import { xmlText } from './xml.ts';

/** Size of a frame in pixels, with the 4:3 ratio of slides. */
export const FRAME = { width: 800, height: 600 } as const;
/** The area of the graph in a frame. */
export const GRAPH_BOX: Box = { left: 24, top: 72, width: 752, height: 474 };

/** The colors of titles (`TITLE_COLOR`) and of secondary text (`SECONDARY_TEXT_COLOR`). */
export const TITLE_COLOR = '#22282c';
export const SECONDARY_TEXT_COLOR = '#59636a';

/** The data that all pictures of a run share. */
export interface Drawing {
  readonly scene: Scene;
  readonly scale: ColorRange;
  /** The final value of all nodes; null if there is none. */
  readonly final: number | null;
  /** A caption that names the graph, the algorithm and the run. */
  readonly caption: string;
}

/** Returns the background that all frames share, as an SVG document. The nodes are drawn on top of it. */
export function backgroundSvg({ ground }: Scene): string {
  const { width, height } = FRAME;
  return svg(width, height, `<rect width="${width}" height="${height}" fill="#fff"/>${ground}`);
}

/** Returns the nodes and labels of a frame as an SVG document, without the background. `title` names the round. */
export function frameSvg(
  { scene, scale, final, caption }: Drawing,
  values: Float64Array,
  title: string,
): string {
  const { left, width } = GRAPH_BOX;
  const bottom = FRAME.height - 20;
  return svg(
    FRAME.width,
    FRAME.height,
    `${scene.nodes(values, scale, final)}
${text(left, 36, 26, TITLE_COLOR, title)}
${text(left, 60, fitFontSize(caption, 15, width), SECONDARY_TEXT_COLOR, caption)}
${legend(left, bottom, scale, scene)}
${drawHoldingLabel(left + width, bottom, 15, values, final)}`,
  );
}

/** Returns an SVG document with this content. */
export function svg(width: number, height: number, content: string): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="${FONT}">
${content}
</svg>`;
}

/** Returns an SVG text element whose baseline starts or ends at (x, y), depending on `anchor`. */
export function text(
  x: number,
  y: number,
  size: number,
  color: string,
  content: string,
  anchor: 'start' | 'end' = 'start',
): string {
  return `<text x="${x}" y="${y}" font-size="${size}" fill="${color}" text-anchor="${anchor}">${xmlText(content)}</text>`;
}

/** Returns the largest font size, up to `size`, at which `content` fits into `width` pixels. */
export function fitFontSize(content: string, size: number, width: number): number {
  return Math.min(size, width / (content.length * 0.55));
}

/**
 * Draws a label that says how many nodes hold the final value. The label starts with a small ring, like the rings that
 * mark those nodes. The text is right-aligned and ends at (x, y).
 */
export function drawHoldingLabel(
  x: number,
  y: number,
  size: number,
  values: Float64Array,
  final: number | null,
): string {
  if (final === null) return '';
  const line = holdingText(values, final);
  const ring = x - line.length * size * 0.53 - size * 0.5;
  return `<circle cx="${ring}" cy="${y - size * 0.36}" r="${size * 0.3}" fill="none" stroke="${hex(RING)}" stroke-width="${size * 0.14}"/>
${text(x, y, size, SECONDARY_TEXT_COLOR, line, 'end')}`;
}

const BAR = 160;
/** Approximate width of a digit at the font size of the legend, in pixels. */
const DIGIT = 9.5;

/** Returns the legend of value colors and community outlines; `y` is the baseline of its text. */
export function legend(
  x: number,
  y: number,
  { low, high }: ColorRange,
  { communities }: Scene,
): string {
  const [minLabel, maxLabel] = [shortNumber(low), shortNumber(high)];
  const bar = x + 50 + DIGIT * minLabel.length;
  let stops = '';
  for (let part = 0; part <= 16; part++) {
    stops += `<stop offset="${part / 16}" stop-color="${hex(valueColor(part / 16))}"/>`;
  }
  const outlined =
    communities === null
      ? ''
      : text(
          bar + BAR + 30 + DIGIT * maxLabel.length,
          y,
          15,
          SECONDARY_TEXT_COLOR,
          `outlined: ${formatCount(communities, 'community', 'communities')}`,
        );
  return `<linearGradient id="values">${stops}</linearGradient>
${text(x, y, 15, SECONDARY_TEXT_COLOR, `value ${minLabel}`)}
<rect x="${bar}" y="${y - 11}" width="${BAR}" height="12" fill="url(#values)"/>
${text(bar + BAR + 8, y, 15, SECONDARY_TEXT_COLOR, maxLabel)}${outlined}`;
}
