import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { communityColors, hex } from '../../../../simulator/pictures/colors.ts';
import { shortNumber } from '../../../../simulator/pictures/film.ts';
import { hasNode } from '../../replay/affected.ts';
import {
  type ChartPalette,
  label,
  line,
  type Picture,
  round,
  type SvgShape,
} from '../charts/svg.ts';
import { type NodeColors, nodeColor } from './colors.ts';
import { listCuts } from './cuts.ts';
import { computeBounds, computeRadii } from './geometry.ts';
import { shortName } from './names.ts';
import { holdsText, nameStates, type Paint, type ValueRange } from './paint.ts';

/** The content of an exported image: the state of a graph at one moment of a run. */
export interface GraphMoment {
  readonly graph: Omit<GraphPicture, '$typeName' | 'communities'>;
  readonly paint: Paint;
  readonly scale: ValueRange;
  /**
   * The aggregate's final value. The image highlights the nodes that hold it or, for the aggregate `mean`, are within
   * the tolerance of it.
   */
  readonly final: number;
  readonly isMean: boolean;
  /** The per-node measure that determines each node's area, or null for equal sizes. */
  readonly sizes: ArrayLike<number> | null;
  /** The community of each node, shown as a colored outline. Null hides communities. */
  readonly communities: ArrayLike<number> | null;
  readonly exchange: { readonly initiator: number; readonly partner: number } | null;
  /** `title` is the image's heading. `caption`, below it, says which moment of the run the image shows. */
  readonly title: string;
  readonly caption: string;
  readonly palette: ChartPalette;
  readonly colors: NodeColors;
}

const WIDTH = 1000;
const HEIGHT = 800;
const BOX = { left: 30, top: 90, width: 920, height: 640 };
/** Node names are shown only in graphs with at most this many nodes. */
const FEW_NODES = 80;

/** Draws a whole graph at one moment of a run, for an exported file. */
export function graphPicture(moment: GraphMoment): Picture {
  const { graph, paint, sizes, palette, colors, title, caption, exchange } = moment;
  const nodes = graph.x.length;
  const radii = computeRadii(nodes, sizes, BOX.width * BOX.height);
  const { x, y } = fitToBox(graph);
  const shapes: SvgShape[] = [
    label(title, [BOX.left, 34], palette.text, { size: 20 }),
    label(caption, [BOX.left, 60], palette.quiet, { size: 15 }),
    drawEdges(graph, x, y, palette),
  ];
  for (const [from, to] of listCuts(graph, paint.affected?.cutOff)) {
    const gaps = line([x[from], y[from]], [x[to], y[to]], palette.ground, 2);
    shapes.push({ ...gaps, attributes: { ...gaps.attributes, 'stroke-dasharray': '5 3' } });
  }
  if (exchange !== null) {
    const from = exchange.initiator;
    const to = exchange.partner;
    shapes.push(line([x[from], y[from]], [x[to], y[to]], hex(colors.news), 5));
  }
  for (let node = 0; node < nodes; node++) {
    if (moment.communities !== null) {
      const rim = hex(communityColors(moment.communities[node]).outline);
      shapes.push(disc(x[node], y[node], 1.5 * radii[node], rim));
    }
    shapes.push(disc(x[node], y[node], 1.14 * radii[node], palette.ground));
    shapes.push(
      selectShape(paint, node)(x[node], y[node], radii[node], hex(nodeColor(colors, paint, node))),
    );
  }
  if (nodes <= FEW_NODES) {
    for (let node = 0; node < nodes; node++) {
      const name = label(shortName(graph.names[node]), [x[node], y[node] + 4], palette.text, {
        anchor: 'middle',
      });
      shapes.push(withHalo(name, palette));
    }
  }
  shapes.push(...drawLegend(moment));
  return { width: WIDTH, height: HEIGHT, title: `${title}, ${caption}`, shapes };
}

/** Scales the node positions to fill `BOX`. */
function fitToBox({ x, y }: GraphMoment['graph']): { x: number[]; y: number[] } {
  const [left, right] = computeBounds(x);
  const [top, bottom] = computeBounds(y);
  const scale = Math.min(BOX.width / (right - left || 1), BOX.height / (bottom - top || 1));
  const middle = BOX.left + BOX.width / 2;
  const center = BOX.top + BOX.height / 2;
  return {
    x: x.map((at) => round(middle + (at - (left + right) / 2) * scale)),
    y: y.map((at) => round(center + (at - (top + bottom) / 2) * scale)),
  };
}

/** Draws all edges as one path. The more edges there are, the fainter they are drawn. */
function drawEdges(
  { sources, targets }: GraphMoment['graph'],
  x: readonly number[],
  y: readonly number[],
  { quiet }: ChartPalette,
): SvgShape {
  let d = '';
  for (let edge = 0; edge < sources.length; edge++) {
    const from = sources[edge];
    const to = targets[edge];
    d += `M${x[from]} ${y[from]}L${x[to]} ${y[to]}`;
  }
  const opacity = round(Math.min(0.7, 20 / Math.sqrt(Math.max(1, sources.length))));
  return {
    tag: 'path',
    attributes: { d, fill: 'none', stroke: quiet, 'stroke-opacity': opacity, 'stroke-width': 1 },
  };
}

function drawLegend({ paint, scale, final, isMean, palette, colors, communities }: GraphMoment) {
  const y = HEIGHT - 24;
  const states = nameStates(paint.active !== undefined);
  const text = (content: string, x: number) => label(content, [x, y], palette.quiet, { size: 15 });
  const dot = (x: number, fill: string) => disc(x, y - 5, 7, fill);
  const shapes: SvgShape[] = [
    dot(420, hex(colors.informed)),
    text(paint.isRumor ? states.knows : holdsText(final, isMean), 434),
  ];
  if (!isMean)
    shapes.push(dot(660, hex(colors.news)), text(paint.isRumor ? states.news : 'just now', 674));
  if (paint.isRumor) {
    shapes.push(dot(BOX.left + 7, hex(colors.uninformed)), text(states.not, BOX.left + 21));
  } else {
    const { shades } = colors;
    const bar = Array.from({ length: 32 }, (_, step): SvgShape => {
      const at = 3 * Math.round((step / 31) * 255);
      const fill = hex([shades[at], shades[at + 1], shades[at + 2]]);
      const attributes = { x: 150 + 5 * step, y: y - 12, width: 5.5, height: 13, fill };
      return { tag: 'rect', attributes };
    });
    shapes.push(text(`value ${shortNumber(scale.low)}`, BOX.left), ...bar);
    shapes.push(text(shortNumber(scale.high), 320));
  }
  for (const [set, name, shape, x] of [
    [paint.affected?.down, 'down', cross, 767],
    [paint.affected?.cutOff, 'cut off', square, 857],
  ] as const) {
    if (!set?.length) continue;
    shapes.push(
      shape(x, y - 27, 7, palette.quiet),
      label(name, [x + 14, y - 22], palette.quiet, { size: 15 }),
    );
  }
  if (communities !== null) {
    shapes.push(text(`outlines: ${new Set(Array.from(communities)).size} communities`, 760));
  }
  return shapes;
}

/** Adds a halo in the background color to a text element, so that it is legible over edges and nodes. */
function withHalo(text: SvgShape, { ground }: ChartPalette): SvgShape {
  const halo = { stroke: ground, 'stroke-width': 3, 'paint-order': 'stroke' };
  return { ...text, attributes: { ...text.attributes, ...halo } };
}

function disc(cx: number, cy: number, radius: number, fill: string): SvgShape {
  return { tag: 'circle', attributes: { cx, cy, r: round(radius), fill } };
}

function square(x: number, y: number, radius: number, fill: string): SvgShape {
  const side = round(2 * radius);
  const corner = { x: round(x - radius), y: round(y - radius) };
  return { tag: 'rect', attributes: { ...corner, width: side, height: side, fill } };
}

function cross(x: number, y: number, radius: number, stroke: string): SvgShape {
  const side = round(1.4 * radius);
  const d = `M${round(x - side / 2)} ${round(y - side / 2)}l${side} ${side}m0 ${-side}l${-side} ${side}`;
  return { tag: 'path', attributes: { d, stroke, 'stroke-width': round(0.4 * radius) } };
}

function selectShape({ affected }: Paint, node: number): typeof disc {
  if (hasNode(affected?.down, node)) return cross;
  return hasNode(affected?.cutOff, node) ? square : disc;
}
