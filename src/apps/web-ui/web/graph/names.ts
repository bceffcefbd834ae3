import type { Coordinates } from 'sigma/types';
import { shortenName } from '../../../../base/text/index.ts';
import { type Color, isLight } from '../../../../simulator/pictures/colors.ts';
import { type GraphTheme, rgb } from './colors.ts';

/** A node that is visible in the viewport. */
export interface NamedDisc extends Coordinates {
  readonly name: string;
  /** What stands on the node instead of its name, which then stands beside it. */
  readonly value: string | null;
  /** The radius of the node, in pixels. */
  readonly radius: number;
  /** The radius that texts must keep clear of, in pixels. */
  readonly reach: number;
  /**
   * The node's fill color, which is the background of a text drawn on the node. If null, nothing can be drawn on it.
   */
  readonly color: Color | null;
  readonly opacity: number;
}

/** A rectangle that reaches `width` and `height` pixels from its center. */
export interface Room extends Coordinates {
  readonly width: number;
  readonly height: number;
}

/** The cell size of the occupancy grid that keeps names from overlapping, in pixels. */
const CELL = 6;
/** The half width of the square that stands for a node in that grid, as a fraction of its reach. */
const CORE = 0.7;
const FONT_SIZE = 12;
const MIN_FONT_SIZE = 9;
/** The directions from a node to its text, best first: below, above, right and left. */
const SIDES = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
] as const;

/**
 * Draws values and names where there is room. A node shows its value, or its name if it has no value. Any other name
 * stands next to the node if that space is free.
 *
 * @param discs the visible nodes, most important first
 * @param others the room that other texts take
 * @param arrow the ends of an arrow that names must keep clear of, if there is one
 */
export function drawNames(
  context: CanvasRenderingContext2D,
  discs: readonly NamedDisc[],
  { width, height }: { readonly width: number; readonly height: number },
  { text, ground }: GraphTheme,
  others: readonly Room[],
  arrow?: readonly [Coordinates, Coordinates],
): void {
  const columns = Math.ceil(width / CELL) + 1;
  const taken = new Uint8Array(columns * (Math.ceil(height / CELL) + 1));
  /**
   * If `isTaking`, marks the grid cells of a rectangle as occupied. Otherwise returns whether all of those cells are
   * free.
   */
  const cells = (left: number, top: number, right: number, bottom: number, isTaking: boolean) => {
    for (let row = Math.max(0, Math.floor(top / CELL)); row <= bottom / CELL; row++) {
      for (let column = Math.max(0, Math.floor(left / CELL)); column <= right / CELL; column++) {
        if (column >= columns) break;
        const cell = row * columns + column;
        if (isTaking) taken[cell] = 1;
        else if (taken[cell] === 1) return false;
      }
    }
    return true;
  };
  for (const { x, y, width, height } of others)
    cells(x - width, y - height, x + width, y + height, true);
  for (const { x, y, reach } of discs) {
    cells(x - CORE * reach, y - CORE * reach, x + CORE * reach, y + CORE * reach, true);
  }
  for (const { x, y } of arrow ? listPoints(...arrow) : []) cells(x - 2, y - 2, x + 2, y + 2, true);
  const family = getFontFamily(context);
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.lineJoin = 'round';

  /** Draws a text on a node if it fits. Returns whether it does. */
  function writeInside({ x, y, radius, color }: NamedDisc, label: string): boolean {
    context.font = `600 ${FONT_SIZE}px ${family}`;
    const fitting = (FONT_SIZE * 1.6 * radius) / context.measureText(label).width;
    if (color === null || radius < 6 || fitting < MIN_FONT_SIZE) return false;
    context.font = `600 ${Math.min(FONT_SIZE + 1, Math.max(10, radius), fitting)}px ${family}`;
    context.fillStyle = isLight(color) ? 'rgb(16, 20, 28)' : 'rgb(255, 255, 255)';
    context.fillText(label, x, y + 0.5);
    return true;
  }

  /** Draws the name on the first free side of a node, if there is one. */
  function writeBeside({ x, y, reach, name }: NamedDisc): void {
    context.font = `${FONT_SIZE}px ${family}`;
    const halfWidth = context.measureText(name).width / 2;
    const halfHeight = FONT_SIZE / 2;
    // Any closer, and the text could share a cell with its own node.
    const gap = Math.max(reach + 2, CORE * reach + CELL);
    for (const [right, down] of SIDES) {
      // Near the border, the name slides sideways.
      const margin = halfWidth + 2;
      const middleX = Math.max(margin, Math.min(width - margin, x + right * (gap + halfWidth)));
      const middleY = y + down * (gap + halfHeight);
      const left = middleX - halfWidth;
      const top = middleY - halfHeight;
      const box = [left, top, middleX + halfWidth, middleY + halfHeight] as const;
      if (top < 0 || box[3] > height || !cells(...box, false)) continue;
      cells(...box, true);
      context.lineWidth = 3;
      context.strokeStyle = rgb(ground, 0.85);
      context.strokeText(name, middleX, middleY);
      context.fillStyle = rgb(text);
      context.fillText(name, middleX, middleY);
      return;
    }
  }

  for (const disc of discs) {
    context.globalAlpha = disc.opacity;
    const isInside = writeInside(disc, disc.value ?? disc.name);
    if (!isInside || disc.value !== null) writeBeside(disc);
  }
  context.globalAlpha = 1;
}

/** Lists points on a line, about a cell apart. */
function listPoints(from: Coordinates, to: Coordinates): Coordinates[] {
  const length = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / CELL);
  return Array.from({ length }, (_, point) => ({
    x: from.x + ((to.x - from.x) * point) / length,
    y: from.y + ((to.y - from.y) * point) / length,
  }));
}

/** Returns the font family that the canvas inherits from the page. */
export function getFontFamily({ canvas }: CanvasRenderingContext2D): string {
  return getComputedStyle(canvas).fontFamily || 'sans-serif';
}

/** Maximum length of a name in a drawn graph. */
const MAX_NAME_LENGTH = 24;

/** Shortens a name for a drawn graph or a sentence. */
export function shortName(name: string): string {
  return shortenName(name, MAX_NAME_LENGTH);
}
