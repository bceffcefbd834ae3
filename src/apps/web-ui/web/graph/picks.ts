/** Draws whom a selected node picks: the rest of the graph fades, and its edges show how it rates each neighbor. */
import { type GraphTheme, rgb } from './colors.ts';
import type { Disc } from './geometry.ts';
import { getFontFamily, type Room } from './names.ts';

/** How a node rates one of its neighbors. */
export interface NeighborPick {
  readonly node: number;
  /** Its chance or weight, relative to the highest among the neighbors. */
  readonly share: number;
  /** Whether the node can pick it next. */
  readonly isPossible: boolean;
  /** Written on the edge; may be empty. */
  readonly text: string;
}

/** The opacity of all that is not picked from. */
export const FADED = 0.25;
/** The widths of edges, in pixels. Many wide edges would merge, so they share `ALL_WIDTHS`. */
const MIN_WIDTH = 1;
const MAX_WIDTH = 12;
const ALL_WIDTHS = 150;

/**
 * Draws the picks of a node, the highest first. `place` returns the disc of a node in pixels.
 *
 * @returns the room that its texts take
 */
export function drawPicks(
  context: CanvasRenderingContext2D,
  selected: number,
  picks: readonly NeighborPick[],
  theme: GraphTheme,
  place: (node: number) => Disc,
): Room[] {
  const from = place(selected);
  const ends = picks.map((pick) => ({ ...pick, ...place(pick.node) }));
  const total = picks.reduce((sum, { share }) => sum + share, 0);
  const widest = Math.max(2 * MIN_WIDTH, Math.min(MAX_WIDTH, from.radius, ALL_WIDTHS / total));
  context.fillStyle = rgb(theme.ground, 1 - FADED);
  context.fillRect(0, 0, context.canvas.clientWidth, context.canvas.clientHeight);
  for (const { x, y, share, isPossible } of ends.toReversed()) {
    context.strokeStyle = rgb(isPossible ? theme.accent : theme.line, 0.7);
    context.lineWidth = Math.max(MIN_WIDTH, widest * share);
    context.beginPath();
    context.moveTo(from.x, from.y);
    context.lineTo(x, y);
    context.stroke();
  }
  // The nodes are on a layer below, and show through these holes.
  context.globalCompositeOperation = 'destination-out';
  context.fillStyle = 'black';
  for (const { x, y, radius } of [from, ...ends]) {
    context.beginPath();
    context.arc(x, y, 0.85 * radius, 0, 2 * Math.PI);
    context.fill();
  }
  context.globalCompositeOperation = 'source-over';
  return writeTexts(context, from, ends, theme);
}

/** The room that a text needs, in pixels. */
const TEXT = { width: 44, height: 16 };

/** Writes each text on its edge, unless it would cover another text or one of the nodes. */
function writeTexts(
  context: CanvasRenderingContext2D,
  from: Disc,
  ends: readonly (NeighborPick & Disc)[],
  theme: GraphTheme,
): Room[] {
  const taken = [from, ...ends].map(({ x, y, radius }) => ({
    x,
    y,
    width: radius,
    height: radius,
  }));
  context.font = `600 12px ${getFontFamily(context)}`;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  for (const end of ends.filter(({ text }) => text !== '')) {
    const at = [0.6, 0.75, 0.45]
      .map((way) => ({ x: from.x + way * (end.x - from.x), y: from.y + way * (end.y - from.y) }))
      .find(({ x, y }) =>
        taken.every(
          (other) =>
            Math.abs(other.x - x) > other.width + TEXT.width / 2 ||
            Math.abs(other.y - y) > other.height + TEXT.height / 2,
        ),
      );
    if (at === undefined) continue;
    taken.push({ ...at, width: TEXT.width / 2, height: TEXT.height / 2 });
    context.fillStyle = rgb(theme.ground);
    context.beginPath();
    context.roundRect(at.x - TEXT.width / 2, at.y - TEXT.height / 2, TEXT.width, TEXT.height, 4);
    context.fill();
    context.fillStyle = rgb(theme.text);
    context.fillText(end.text, at.x, at.y + 0.5);
  }
  return taken.slice(ends.length + 1);
}
