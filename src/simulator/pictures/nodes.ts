/** The two ways to draw nodes: with names and values on small graphs, and as dots on the others. */
import { shortenName } from '../../base/text/index.ts';
import { type Graph, numberOf } from '../../graph/index.ts';
import { type Color, hex, isLight, outlineColor } from './colors.ts';
import { formatValue } from './film.ts';
import { bounds, type GraphLayout, layOut } from './layout.ts';
import { measureNames } from './names.ts';
import type { Shape } from './raster/marks.ts';
import type { Renderer } from './render.ts';
import { type Footprint, pushDiscs, pushRectangles, separate } from './separate.ts';
import { type Box, CHARACTER_WIDTH, fitFontSize, round, TEXT_COLOR, text } from './svg.ts';

/** The nodes of a graph at their places in a picture. */
export interface PlacedNodes {
  /** The centers, in whole pixels, so that nodes which look the same have the same pixels. */
  readonly points: readonly Point[];
  /** How far the area of a community reaches around a node. */
  readonly areaRadius: number;
  /** The names as SVG elements; empty for dots. */
  readonly names: string;
  /** Returns a node, in the center of a shape whose width and height are even. */
  draw(value: number, color: Color): Shape;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Larger graphs have no room for names and values. */
const MAX_LABELED_NODES = 50;
/** Graphs with up to this many nodes have room for a larger font. */
const FEW_NODES = 16;
/** The limits on the length of names, which are tried in this order until all nodes fit. */
const NAME_LENGTHS = [28, 20, 14, 10, 7, 4];
/** If nodes and names covered more of the picture, they would hide the edges and the shape of the graph. */
const MAX_COVERED_SHARE = 0.5;
const GAP = 4;
/** The least distance between the centers of dots, in radii. It leaves room for their outlines, and to see edges. */
const DOT_SPACING = 2.6;
/** How much more one axis of a layout may be stretched than the other. */
const MAX_STRETCH = 1.6;

/** Places the nodes of a graph in a box. */
export function placeNodes(
  renderer: Renderer,
  graph: Graph,
  communities: ArrayLike<number> | null,
  box: Box,
): PlacedNodes {
  const isSmall = graph.nodeCount <= MAX_LABELED_NODES;
  const layout = layOut(graph, communities);
  const labeled = isSmall ? placeLabeled(renderer, graph, layout, box) : null;
  return labeled ?? placeDots(layout, box, communities !== null);
}

/** Places nodes that show their value, with their name below them. Returns null if they do not fit. */
function placeLabeled(
  renderer: Renderer,
  graph: Graph,
  layout: GraphLayout,
  box: Box,
): PlacedNodes | null {
  const size = graph.nodeCount <= FEW_NODES ? 16 : 13;
  const radius = 1.15 * size;
  const areaRadius = 2.6 * size;
  // All runs share the places, so each node has room for a long value.
  const maxWidth = 4.2 * size;
  const inner = inset(box, areaRadius - maxWidth / 2 + 1, areaRadius - radius + 1);
  const start = fit(layout, inset(box, areaRadius, areaRadius));
  const fullNames = start.map((_, node) => graph.labels?.[node] ?? `${numberOf(graph, node)}`);
  for (const length of NAME_LENGTHS) {
    const shortNames = fullNames.map((name) => shortenName(name, length));
    const names = measureNames(renderer, shortNames, size);
    if (names.some(({ width }) => width > box.width / 2)) continue;
    const footprints: Footprint[] = names.map(({ width, height }, node) => ({
      ...start[node],
      width: Math.max(width, maxWidth) + GAP,
      height: 2 * radius + height + GAP,
    }));
    const covered = footprints.reduce((sum, { width, height }) => sum + width * height, 0);
    if (covered > MAX_COVERED_SHARE * box.width * box.height) continue;
    if (!separate(footprints, inner, pushRectangles)) continue;
    const points = footprints.map(({ x, y }, node) => ({
      x: Math.round(x),
      y: Math.round(y - names[node].height / 2),
    }));
    return {
      points,
      areaRadius,
      names: points.map(({ x, y }, node) => names[node].draw(x, y + radius + 1)).join(''),
      draw(value, color) {
        const label = formatValue(value);
        const padding = size / 2;
        const fitted = fitFontSize(label, size, maxWidth - padding);
        const width = Math.max(2 * radius, label.length * CHARACTER_WIDTH * fitted + padding);
        const ink = isLight(color) ? TEXT_COLOR : '#fff';
        const shape = `<rect x="${round(-width / 2)}" y="${round(-radius)}" width="${round(width)}" height="${round(2 * radius)}" rx="${round(radius)}" ${fill(color, 1.2)}/>`;
        return center(
          `${shape}${text(0, 0.36 * fitted, fitted, ink, label, 'middle')}`,
          width / 2,
          radius,
        );
      },
    };
  }
  return null;
}

function placeDots(layout: GraphLayout, box: Box, hasAreas: boolean): PlacedNodes {
  const room = Math.sqrt((box.width * box.height) / layout.x.length);
  const radius = round(Math.min(9, Math.max(2, room * 0.16)));
  const areaRadius = Math.min(3 * radius, room * 0.55);
  const margin = (hasAreas ? areaRadius : radius) + 1;
  const size = DOT_SPACING * radius;
  const dots = fit(layout, inset(box, margin, margin)).map((point) => ({
    ...point,
    width: size,
    height: size,
  }));
  separate(dots, inset(box, margin - size / 2, margin - size / 2), pushDiscs);
  const points = dots.map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y) }));
  return {
    points,
    areaRadius,
    names: '',
    draw: (_value, color) =>
      center(`<circle r="${radius}" ${fill(color, 0.15 * radius)}/>`, radius, radius),
  };
}

/** Returns the shape of a node around the origin that reaches this far, without its outline. */
function center(elements: string, reachX: number, reachY: number): Shape {
  const [x, y] = [reachX, reachY].map((reach) => Math.ceil(reach) + 1);
  return {
    elements: `<g transform="translate(${x} ${y})">${elements}</g>`,
    width: 2 * x,
    height: 2 * y,
  };
}

/** Returns the attributes that fill a node. */
function fill(color: Color, outlineWidth: number): string {
  return `fill="${hex(color)}" stroke="${hex(outlineColor(color))}" stroke-width="${round(outlineWidth)}"`;
}

function inset({ left, top, width, height }: Box, x: number, y: number): Box {
  return { left: left + x, top: top + y, width: width - 2 * x, height: height - 2 * y };
}

/** Scales a layout to fill a box. */
function fit(layout: GraphLayout, box: Box): Point[] {
  const [left, right] = bounds(layout.x);
  const [top, bottom] = bounds(layout.y);
  const fullX = box.width / (right - left || 1);
  const fullY = box.height / (bottom - top || 1);
  const scaleX = Math.min(fullX, MAX_STRETCH * fullY);
  const scaleY = Math.min(fullY, MAX_STRETCH * fullX);
  return Array.from(layout.x, (x, node) => ({
    x: round(box.left + box.width / 2 + (x - (left + right) / 2) * scaleX),
    y: round(box.top + box.height / 2 + (layout.y[node] - (top + bottom) / 2) * scaleY),
  }));
}
