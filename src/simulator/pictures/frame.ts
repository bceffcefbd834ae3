/** The picture of one round. */
import type { Coloring } from './coloring.ts';
import { formatFrameTitle } from './film.ts';
import { describeHolding, drawLegend } from './legend.ts';
import type { Mark, Shape } from './raster/marks.ts';
import type { Scene } from './scene.ts';
import {
  type Box,
  CHARACTER_WIDTH,
  fitFontSize,
  SECONDARY_TEXT_COLOR,
  svg,
  TEXT_COLOR,
  text,
} from './svg.ts';

/** Size of a frame in pixels, with the 4:3 ratio of slides. */
export const FRAME = { width: 800, height: 600 } as const;
/** The area of the graph in a frame. */
export const GRAPH_BOX: Box = { left: 24, top: 72, width: 752, height: 474 };
/** The height of a line of text, relative to the font size. */
const LINE_HEIGHT = 1.35;

/** The data that all pictures of a run share. */
export interface Drawing {
  readonly scene: Scene;
  /** The values of all nodes for each round, starting at round 0. */
  readonly values: readonly Float64Array[];
  readonly coloring: Coloring;
  /** A caption that names the graph, the algorithm and the run. */
  readonly caption: string;
}

/** Returns the background that all runs on a graph share, as an SVG document. */
export function backgroundSvg({ ground }: Scene): string {
  const { width, height } = FRAME;
  return svg(width, height, `<rect width="${width}" height="${height}" fill="#fff"/>${ground}`);
}

/** Returns what all frames of a run share. */
export function listRunMarks({ scene, coloring, caption }: Drawing): Mark[] {
  const { left, top, width, height } = GRAPH_BOX;
  return [
    { shape: drawCaption(caption, 15, width), left, top: 45 },
    { shape: drawLegend(coloring, scene.communities), left, top: top + height + 6 },
  ];
}

/**
 * Returns a function that lists the nodes and the titles of a round. Nodes that look the same share their shape, and
 * those with the final value come last, so that they are on top.
 */
export function createRoundMarks({ scene, values, coloring }: Drawing): (round: number) => Mark[] {
  const { left, width } = GRAPH_BOX;
  const shapes = new Map<string, Shape>();
  return (round) => {
    const held = values[round];
    const nodes = coloring.colorsAt(round).map((color, node): Mark => {
      const key = scene.isLabeled ? `${color} ${held[node]}` : `${color}`;
      const shape = shapes.get(key) ?? shapes.set(key, scene.draw(held[node], color)).get(key)!;
      const { x, y } = scene.points[node];
      return { shape, left: x - shape.width / 2, top: y - shape.height / 2 };
    });
    const title = formatFrameTitle(round, values.length - 1);
    const holding = drawTitle(
      describeHolding(coloring, coloring.holding(round), held.length),
      16,
      'end',
    );
    return [
      { shape: drawTitle(title, 26), left, top: 10 },
      { shape: holding, left: left + width - holding.width, top: 20 },
      ...nodes.filter((_, node) => held[node] !== coloring.final),
      ...nodes.filter((_, node) => held[node] === coloring.final),
    ];
  };
}

/** Returns a line of digits and short words. Its baseline is `size` below its top. */
export function drawTitle(content: string, size: number, anchor: 'start' | 'end' = 'start'): Shape {
  const width = Math.ceil(content.length * CHARACTER_WIDTH * size);
  const elements = text(anchor === 'end' ? width - 1 : 1, size, size, TEXT_COLOR, content, anchor);
  return { elements, width, height: Math.ceil(LINE_HEIGHT * size) };
}

/** Like `drawTitle`, for any text. It shrinks to fit by an estimate, and so is also clipped. */
export function drawCaption(content: string, size: number, width: number): Shape {
  const line = text(1, size, fitFontSize(content, size, width), SECONDARY_TEXT_COLOR, content);
  const height = Math.ceil(LINE_HEIGHT * size);
  return { elements: `<svg width="${width}" height="${height}">${line}</svg>`, width, height };
}
