import type Sigma from 'sigma';
import type { Coordinates } from 'sigma/types';
import { type GraphTheme, type NodeColors, rgb } from './colors.ts';
import { drawFlight, type Flight } from './flight.ts';
import type { Disc } from './geometry.ts';
import { getFontFamily } from './names.ts';
import type { NeighborPick } from './picks.ts';

/** The highlights above the nodes of a drawn graph. */
export interface Marks {
  selected: number | null;
  exchange: { readonly initiator: number; readonly partner: number } | null;
  hovered: number | null;
  flight: Flight | null;
  /** How the selected node rates its neighbors. With these, the rest of the graph fades. */
  picks: readonly NeighborPick[] | null;
}

/** The distance from the highlight of the selected node to its ring, in pixels. */
export const RING_GAP = 5;

/** Draws the highlights; `labelOf` returns the label of a highlighted node. */
export function drawMarks(
  context: CanvasRenderingContext2D,
  renderer: Sigma,
  { selected, exchange, hovered, flight }: Marks,
  theme: GraphTheme,
  colors: NodeColors,
  labelOf: (node: number) => string,
): void {
  const place = (node: number) => locateNode(renderer, node);
  if (flight !== null) {
    const size = Math.min(5, Math.max(1.5, 0.4 * renderer.scaleSize(typicalNodeSize(renderer))));
    drawFlight(context, flight, colors, size, place);
  }
  if (exchange !== null) {
    const from = place(exchange.initiator);
    const to = place(exchange.partner);
    drawArrow(context, from, to, theme);
    for (const end of [from, to]) drawCircle(context, end, end.radius + 2.5, 3, rgb(theme.accent));
  }
  if (selected !== null) {
    const at = place(selected);
    drawCircle(context, at, at.radius + RING_GAP, 4, rgb(theme.ground));
    drawCircle(context, at, at.radius + RING_GAP, 2, rgb(theme.text));
  }
  for (const node of new Set([exchange?.initiator, exchange?.partner, selected, hovered])) {
    if (node !== null && node !== undefined) drawLabel(context, place(node), labelOf(node), theme);
  }
}

/** Returns a representative node size. Sizes can differ between nodes, so this uses the node with the middle index. */
function typicalNodeSize(renderer: Sigma): number {
  const node = Math.floor(renderer.getGraph().order / 2);
  return renderer.getNodeDisplayData(String(node))?.size ?? 1;
}

/** Returns a node's position in the viewport and the radius of its highlight, in pixels. */
export function locateNode(renderer: Sigma, node: number): Disc {
  const data = renderer.getNodeDisplayData(String(node))!;
  return { ...renderer.framedGraphToViewport(data), radius: renderer.scaleSize(data.size) * 1.35 };
}

function drawCircle(
  context: CanvasRenderingContext2D,
  { x, y }: Coordinates,
  radius: number,
  width: number,
  color: string,
): void {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.lineWidth = width;
  context.strokeStyle = color;
  context.stroke();
}

/** Draws an arrow between the borders of two nodes. */
function drawArrow(
  context: CanvasRenderingContext2D,
  from: Disc,
  to: Disc,
  { accent, ground }: GraphTheme,
): void {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length < from.radius + to.radius + 6) return;
  const x = (to.x - from.x) / length;
  const y = (to.y - from.y) / length;
  const start = from.radius + 4;
  const end = length - to.radius - 4;
  const head = Math.min(12, (end - start) / 2);
  const at = (along: number, aside = 0): [number, number] => [
    from.x + x * along - y * aside,
    from.y + y * along + x * aside,
  ];
  for (const [width, color] of [
    [8, ground],
    [4, accent],
  ] as const) {
    context.lineWidth = width;
    context.strokeStyle = rgb(color);
    context.fillStyle = rgb(color);
    context.beginPath();
    context.moveTo(...at(start));
    context.lineTo(...at(end - head));
    context.stroke();
    context.beginPath();
    context.moveTo(...at(end + width / 2 - 2));
    context.lineTo(...at(end - head, head * 0.6 + width / 2 - 2));
    context.lineTo(...at(end - head, 2 - head * 0.6 - width / 2));
    context.fill();
  }
}

/** Draws a label beside a node. */
function drawLabel(
  context: CanvasRenderingContext2D,
  { x, y, radius }: Disc,
  text: string,
  theme: GraphTheme,
): void {
  context.font = `600 13px ${getFontFamily(context)}`;
  context.textAlign = 'left';
  context.textBaseline = 'alphabetic';
  const width = context.measureText(text).width + 10;
  // Place the label to the left of the node if there is no space to the right.
  const room = context.canvas.clientWidth || Number.POSITIVE_INFINITY;
  const left = x + radius + 8 + width > room ? x - radius - 8 - width : x + radius + 8;
  context.fillStyle = rgb(theme.ground);
  context.strokeStyle = rgb(theme.line);
  context.lineWidth = 1;
  context.beginPath();
  context.roundRect(left, y - 10, width, 20, 4);
  context.fill();
  context.stroke();
  context.fillStyle = rgb(theme.text);
  context.fillText(text, left + 5, y + 4.5);
}
