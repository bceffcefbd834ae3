import type { Coloring } from './coloring.ts';
import { formatFrameTitle } from './film.ts';
import { describeHolding, drawLegend } from './legend.ts';
import type { Scene } from './scene.ts';
import { type Box, fitFontSize, SECONDARY_TEXT_COLOR, svg, TEXT_COLOR, text } from './svg.ts';

/** Size of a frame in pixels, with the 4:3 ratio of slides. */
export const FRAME = { width: 800, height: 600 } as const;
/** The area of the graph in a frame. */
export const GRAPH_BOX: Box = { left: 24, top: 72, width: 752, height: 474 };

/** The data that all pictures of a run share. */
export interface Drawing {
  readonly scene: Scene;
  /** The values of all nodes for each round, starting at round 0. */
  readonly values: readonly Float64Array[];
  readonly coloring: Coloring;
  /** A caption that names the graph, the algorithm and the run. */
  readonly caption: string;
}

/** Returns the background that all frames share, as an SVG document. The nodes are drawn on top of it. */
export function backgroundSvg({ ground }: Scene): string {
  const { width, height } = FRAME;
  return svg(width, height, `<rect width="${width}" height="${height}" fill="#fff"/>${ground}`);
}

/**
 * Returns a frame as an SVG document, without the background.
 *
 * @param at the round. A frame between two rounds has the numbers of the nearer one, because no node ever holds a value
 * in between.
 */
export function frameSvg({ scene, values, coloring, caption }: Drawing, at: number): string {
  const { left, width } = GRAPH_BOX;
  const round = Math.round(at);
  const holding = describeHolding(coloring, coloring.holding(round), values[round].length);
  return svg(
    FRAME.width,
    FRAME.height,
    `${scene.nodes(values[round], coloring.colorsAt(at), coloring.final)}
${text(left, 36, 26, TEXT_COLOR, formatFrameTitle(at, values.length - 1))}
${text(left + width, 36, 16, TEXT_COLOR, holding, 'end')}
${text(left, 60, fitFontSize(caption, 15, width), SECONDARY_TEXT_COLOR, caption)}
${drawLegend(left, FRAME.height - 32, coloring, scene.communities)}`,
  );
}
