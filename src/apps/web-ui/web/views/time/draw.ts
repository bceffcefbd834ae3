/**
 * Draws a moment of a recording on two stacked canvases. The lower canvas holds what rarely changes; the upper canvas
 * holds the nodes and messages.
 */
import { MessageFate, type RecordedFault } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { hasNode } from '../../../replay/affected.ts';
import { CRASHED, LEAVING, LEFT, PAUSED, UP } from '../../../replay/time/statuses.ts';
import { resolveColor, seriesStyle } from '../../charts/colors.ts';
import { drawDisc } from '../../graph/flight.ts';
import { shortName } from '../../graph/names.ts';
import type { Guide } from './arrangement.ts';
import { hasMarkedPeers } from './faults.ts';
import { STATES } from './progress.ts';
import { pathTo, type Scene } from './scene.ts';

/** The elements that the user has hidden. "kind NAME" hides all messages of the kind NAME. */
export type Hidden = ReadonlySet<'duplicates' | 'tree' | 'edges' | 'graph' | `kind ${string}`>;

/** The positions of a scene's nodes and guides on a canvas, in pixels. */
export interface Projection {
  readonly x: Float32Array;
  readonly y: Float32Array;
  readonly guides: readonly Guide[];
  /** The radius of a node. */
  readonly radius: number;
}

/** What to draw. */
export interface Moment {
  readonly scene: Scene;
  /** Milliseconds since the recording began. */
  readonly time: number;
  /** The state of each node, as an index into `STATES`. */
  readonly states: Uint8Array;
  /** The number of messages in flight, which is the number of valid entries in `scene.flying`. */
  readonly flying: number;
  /** The partitions whose sides are marked. */
  readonly partitions: readonly RecordedFault[];
  readonly hidden: Hidden;
  readonly selected: number | null;
}

/** The letters of the partitions that can be marked at once. A node has four corners for them. */
export const PARTITION_LETTERS = 'ABCD';

/** Above this number of messages, dots and rings are drawn as small pixel-aligned squares, which is much faster. */
const MAX_DETAILED_MESSAGES = 2000;

type Context = CanvasRenderingContext2D;
const TOKENS = ['ground', 'text', 'quiet', 'line', 'edge', 'wrong', ...STATES] as const;
type Palette = Readonly<Record<(typeof TOKENS)[number], string>> & {
  readonly kinds: readonly string[];
  readonly font: string;
};

/**
 * Returns the color of a message kind, given the kind's index. Messages of kind 0 carry the items, so they get the same
 * color as nodes that have just received an item.
 */
export function kindColor(kind: number): string {
  return seriesStyle([2, 1, 3, 4, 7, 5, 6, 0][kind % 8]).color;
}

/** Resolves the colors of the current theme. */
export function resolvePalette(): Palette {
  const colors = TOKENS.map((token) => [token, resolveColor(`var(--${token})`)]);
  const kinds = Array.from({ length: 8 }, (_, kind) => resolveColor(kindColor(kind)));
  return { ...Object.fromEntries(colors), kinds, font: getComputedStyle(document.body).fontFamily };
}

function stroke(context: Context, color: string, width: number, alpha = 1): void {
  context.strokeStyle = color;
  context.lineWidth = width;
  context.globalAlpha = alpha;
  context.stroke();
  context.globalAlpha = 1;
}

function addLine(context: Context, { x, y }: Projection, from: number, to: number): void {
  context.moveTo(x[from], y[from]);
  context.lineTo(x[to], y[to]);
}

function addDisc(context: Context, x: number, y: number, radius: number): void {
  context.moveTo(x + radius, y);
  context.arc(x, y, radius, 0, 2 * Math.PI);
}

function addCross(context: Context, x: number, y: number, size: number): void {
  context.moveTo(x - size, y - size);
  context.lineTo(x + size, y + size);
  context.moveTo(x - size, y + size);
  context.lineTo(x + size, y - size);
}

const isRunning = (status: number) => status === UP || status === LEAVING;

/** Returns the opacity for a set of lines: the more lines, the fainter they are. */
const computeLineAlpha = (lines: number) => Math.min(0.7, Math.max(0.04, 7 / Math.sqrt(lines)));

/** Draws the lower canvas: the guide circles, the graph's edges, and the overlay edges that the protocol reports. */
export function drawBelow(
  context: Context,
  at: Projection,
  { scene, time, hidden }: Moment,
  palette: Palette,
): void {
  context.beginPath();
  for (const { x, y, radius } of at.guides) addDisc(context, x, y, radius);
  stroke(context, palette.line, 1);
  const { sources, targets } = scene.network;
  if (!hidden.has('graph')) {
    context.beginPath();
    for (let edge = 0; edge < sources.length; edge++)
      addLine(context, at, sources[edge], targets[edge]);
    stroke(context, palette.edge, 1, computeLineAlpha(sources.length) / 2);
  }
  if (hidden.has('edges')) return;
  const { nodes, peers, from, until } = scene.edges;
  const outages = scene.outagesAt(time);
  let lines = 0;
  context.beginPath();
  for (let edge = 0; edge < nodes.length; edge++) {
    if (from[edge] > time || until[edge] <= time || !isRunning(outages[nodes[edge]])) continue;
    addLine(context, at, nodes[edge], peers[edge]);
    lines++;
  }
  stroke(context, palette.edge, 1, computeLineAlpha(2 * lines));
}

/** Draws the upper canvas: the delivery tree, the nodes, the messages, and the path to the selected node. */
export function drawAbove(
  context: Context,
  at: Projection,
  moment: Moment,
  palette: Palette,
): void {
  const { scene, time, hidden, selected } = moment;
  const { hops } = scene.recording;
  if (!hidden.has('tree')) {
    context.beginPath();
    for (let index = 0; index < hops.length && hops[index].time <= time; index++) {
      const { before, node } = hops[index];
      if (before !== undefined) addLine(context, at, hops[before].node, node);
    }
    // Lines of one pixel are drawn much faster than wider ones.
    const width = hops.length > MAX_DETAILED_MESSAGES / 4 ? 1 : 1.25;
    stroke(
      context,
      palette.informed,
      width,
      computeLineAlpha(hops.length) * (selected === null ? 1 : 0.5),
    );
  }
  const path = selected === null ? [] : pathTo(scene, selected).map(({ node }) => node);
  context.beginPath();
  for (let index = 1; index < path.length; index++)
    addLine(context, at, path[index - 1], path[index]);
  stroke(context, palette.ground, 6);
  stroke(context, palette.text, 2.5);
  drawNodes(context, at, moment, palette);
  drawPartitions(context, at, moment, palette);
  drawMessages(context, at, moment, palette);

  context.font = `600 12px ${palette.font}`;
  context.textAlign = 'center';
  const drawLabel = createLabeler(context, palette);
  const sources = hops[1]?.isSource ? [] : hops.slice(0, 1).map(({ node }) => node);
  // The most important labels come first, because those that find no room are left out.
  for (const node of new Set([...(selected === null ? [] : [selected]), ...sources, ...path])) {
    const x = at.x[node];
    const y = at.y[node];
    const reach = at.radius + 4;
    context.beginPath();
    addDisc(context, x, y, reach);
    if (node === selected || sources.includes(node)) stroke(context, palette.text, 2);
    const name = shortName(scene.names[node]);
    const label = sources.includes(node) ? `source ${name}` : name;
    drawLabel(label, x, [y + reach + LINE_HEIGHT, y - reach - 5], palette.text);
  }
  for (const { x, y, radius, label } of at.guides)
    drawLabel(label, x, [y - radius - 5, y + radius + LINE_HEIGHT], palette.quiet);
}

/** The height of a label, in pixels. */
const LINE_HEIGHT = 14;

/** Returns a function that draws a label on the first of its baselines where it covers no earlier label. */
function createLabeler(context: Context, { ground }: Palette) {
  const { clientWidth } = context.canvas;
  const drawn: { x: number; y: number; half: number }[] = [];
  return (text: string, center: number, baselines: readonly number[], color: string): void => {
    const half = context.measureText(text).width / 2 + 2;
    // Shift the label inward if the edge of the canvas would clip it, unless its center is outside the canvas.
    const isOutside = center < 0 || center > clientWidth;
    const x = isOutside ? center : Math.max(half, Math.min(clientWidth - half, center));
    const near = drawn.filter((other) => Math.abs(other.x - x) < other.half + half);
    const y = baselines.find((at) => near.every((other) => Math.abs(other.y - at) >= LINE_HEIGHT));
    if (y === undefined) return;
    drawn.push({ x, y, half });
    context.lineJoin = 'round';
    context.lineWidth = 4;
    context.strokeStyle = ground;
    context.strokeText(text, x, y);
    context.fillStyle = color;
    context.fillText(text, x, y);
  };
}

function drawNodes(
  context: Context,
  { x, y, radius }: Projection,
  moment: Moment,
  palette: Palette,
): void {
  const { scene, time, states } = moment;
  const outages = scene.outagesAt(time);
  for (const [state, token] of STATES.entries()) {
    const isHollow = token === 'uninformed' && radius >= 3;
    context.fillStyle = isHollow ? palette.ground : palette[token];
    context.strokeStyle = isHollow ? palette.edge : palette.ground;
    context.lineWidth = isHollow ? 1.5 : 1;
    for (let node = 0; node < states.length; node++) {
      if (states[node] !== state || !isRunning(outages[node])) continue;
      if (radius < 2) context.fillRect(Math.round(x[node]) - 2, Math.round(y[node]) - 2, 4, 4);
      else drawDisc(context, x[node], y[node], radius);
      if (radius >= 3) context.stroke();
    }
  }
  const size = Math.max(3, 0.8 * radius);
  context.beginPath();
  for (let node = 0; node < states.length; node++) {
    const status = outages[node];
    if (status === PAUSED || status === CRASHED) addCross(context, x[node], y[node], size);
    if (status !== LEAVING && status !== LEFT) continue;
    context.moveTo(x[node] - 1.5 * size, y[node]);
    context.lineTo(x[node] + 1.5 * size, y[node]);
  }
  stroke(context, palette.text, 2);
}

/**
 * Draws a square around the nodes that a partition selects, and a diamond around its peers, if it names some. With
 * several partitions, each has a corner of the nodes for its letter.
 */
function drawPartitions(
  context: Context,
  { x, y, radius }: Projection,
  { partitions }: Moment,
  palette: Palette,
): void {
  const half = Math.max(2, radius) + 2;
  context.font = `600 10px ${palette.font}`;
  context.textAlign = 'center';
  context.fillStyle = palette.wrong;
  for (const [index, partition] of partitions.entries()) {
    const peers = hasMarkedPeers(partition, x.length) ? partition.peers : undefined;
    const right = index % 2 ? 1 : -1;
    const down = index < 2 ? -1 : 1;
    context.beginPath();
    for (let node = 0; node < x.length; node++) {
      const isSelected = hasNode(partition.side, node);
      const isPeer = hasNode(peers, node);
      if (isSelected) context.rect(x[node] - half, y[node] - half, 2 * half, 2 * half);
      if (isPeer) addDiamond(context, x[node], y[node], Math.SQRT2 * half);
      if (partitions.length === 1 || !(isSelected || isPeer)) continue;
      // A node can be a square in one partition and a diamond in another, so the letter says which.
      const label = `${PARTITION_LETTERS[index]}${isPeer && !isSelected ? '′' : ''}`;
      context.fillText(label, x[node] + right * (half + 5), y[node] + down * half + 3);
    }
    stroke(context, palette.wrong, radius < 3 ? 1 : 1.5);
  }
}

function addDiamond(context: Context, x: number, y: number, size: number): void {
  context.moveTo(x - size, y);
  context.lineTo(x, y - size);
  context.lineTo(x + size, y);
  context.lineTo(x, y + size);
  context.closePath();
}

/**
 * The relative size at which a message is drawn, indexed by `MessageFate`. A message that delivers the first copy of an
 * item has size 1.
 */
const SIZES = [0.55, 0.8, 1, 0.9];

/**
 * Draws the messages in flight. A message that delivers a node's first copy of an item is an arrowhead, a duplicate is
 * a ring, and any other message is a dot. A lost message stops halfway and turns into a cross.
 */
function drawMessages(context: Context, at: Projection, moment: Moment, palette: Palette): void {
  const { scene, time, flying, hidden } = moment;
  const { senders, receivers, left, arrived, kinds, fates, kindNames } = scene.messages;
  const isCrowded = flying > MAX_DETAILED_MESSAGES;
  const unit = Math.min(5, Math.max(2.4, 0.7 * at.radius));
  // Draw the messages in batches, grouped by fate and kind. This minimizes color changes, which are slow. It also draws
  // first copies on top of duplicates.
  const marks = new Set<number>();
  for (let index = 0; index < flying; index++) {
    marks.add(fates[scene.flying[index]] * kindNames.length + kinds[scene.flying[index]]);
  }
  for (const mark of [...marks].sort((key, other) => key - other)) {
    const fate = Math.floor(mark / kindNames.length);
    const kind = mark % kindNames.length;
    const isDuplicate = fate === MessageFate.DUPLICATE;
    if (hidden.has(`kind ${kindNames[kind]}`) || (isDuplicate && hidden.has('duplicates')))
      continue;
    const size = unit * SIZES[fate];
    context.fillStyle = context.strokeStyle = palette.kinds[kind % palette.kinds.length];
    context.lineWidth = isDuplicate ? 1 : 1.75;
    context.globalAlpha = isDuplicate ? (isCrowded ? 0.3 : 0.7) : 1;
    for (let index = 0; index < flying; index++) {
      const message = scene.flying[index];
      if (kinds[message] !== kind || fates[message] !== fate) continue;
      const from = senders[message];
      const right = at.x[receivers[message]] - at.x[from];
      const down = at.y[receivers[message]] - at.y[from];
      const passed = (time - left[message]) / (arrived[message] - left[message]);
      const along = fate === MessageFate.LOST ? Math.min(0.5, passed) : passed;
      const x = at.x[from] + along * right;
      const y = at.y[from] + along * down;
      if (fate === MessageFate.FIRST_COPY) drawArrowhead(context, x, y, right, down, size);
      else if (isCrowded && along === passed) context.fillRect(x | 0, y | 0, 2, 2);
      else if (isDuplicate || along < passed) {
        context.beginPath();
        (isDuplicate ? addDisc : addCross)(context, x, y, size);
        context.stroke();
      } else drawDisc(context, x, y, unit * SIZES[MessageFate.UNSPECIFIED]);
    }
  }
  context.globalAlpha = 1;
}

function drawArrowhead(
  context: Context,
  x: number,
  y: number,
  right: number,
  down: number,
  size: number,
): void {
  const length = Math.sqrt(right * right + down * down) || 1;
  const dx = (size * right) / length;
  const dy = (size * down) / length;
  context.beginPath();
  context.moveTo(x + 1.6 * dx, y + 1.6 * dy);
  context.lineTo(x - dx - dy, y - dy + dx);
  context.lineTo(x - dx + dy, y - dy - dx);
  context.fill();
}
