import type { Coordinates } from 'sigma/types';
import type { Color } from '../../../../simulation/pictures/colors.ts';
import { type GraphTheme, rgb } from './colors.ts';

/** A node that is visible in the viewport. */
export interface NamedDisc extends Coordinates {
  readonly name: string;
  /** The radius of the node, in pixels. */
  readonly radius: number;
  /**
   * The node's fill color, which is the background of a name drawn on the node. If null, the name must be drawn next to
   * the node.
   */
  readonly color: Color | null;
}

/** The cell size of the occupancy grid that keeps names from overlapping, in pixels. */
const CELL = 6;
const FONT_SIZE = 12;

/**
 * Draws node names where there is room: on the node if the name fits, and otherwise next to the node if that space is
 * free.
 *
 * @param discs the visible nodes, most important first
 */
export function drawNames(
  context: CanvasRenderingContext2D,
  discs: readonly NamedDisc[],
  { width, height }: { readonly width: number; readonly height: number },
  { text, ground }: GraphTheme,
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
  for (const { x, y, radius } of discs) {
    cells(x - 0.8 * radius, y - 0.8 * radius, x + 0.8 * radius, y + 0.8 * radius, true);
  }
  const family = getFontFamily(context);
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.lineJoin = 'round';
  for (const { x, y, radius, name, color } of discs) {
    context.font = `600 ${Math.min(FONT_SIZE + 1, Math.max(10, radius))}px ${family}`;
    const wide = context.measureText(name).width;
    if (color !== null && wide <= 1.6 * radius && radius >= 8) {
      // The luminance decides between dark and light text.
      const isLight = 0.3 * color[0] + 0.59 * color[1] + 0.11 * color[2] > 135;
      context.fillStyle = isLight ? 'rgb(16, 20, 28)' : 'rgb(255, 255, 255)';
      context.fillText(name, x, y + 0.5);
      continue;
    }
    context.font = `${FONT_SIZE}px ${family}`;
    // Any closer, and the name could share a cell with its own node.
    const middle = y + Math.max(radius + 3, 0.8 * radius + CELL) + FONT_SIZE / 2;
    const half = context.measureText(name).width / 2;
    const box = [x - half, middle - FONT_SIZE / 2, x + half, middle + FONT_SIZE / 2] as const;
    if (box[0] < 0 || box[2] > width || box[3] > height || !cells(...box, false)) continue;
    cells(...box, true);
    context.lineWidth = 3;
    context.strokeStyle = rgb(ground, 0.85);
    context.strokeText(name, x, middle);
    context.fillStyle = rgb(text);
    context.fillText(name, x, middle);
  }
}

/** Returns the font family that the canvas inherits from the page. */
export function getFontFamily({ canvas }: CanvasRenderingContext2D): string {
  return getComputedStyle(canvas).fontFamily || 'sans-serif';
}

/** Maximum length of a name in a drawn graph. */
const MAX_NAME_LENGTH = 24;

/** Truncates a node's name for a drawn graph. */
export function shortName(name: string): string {
  return name.length <= MAX_NAME_LENGTH
    ? name
    : `${name.slice(0, MAX_NAME_LENGTH - 1).toWellFormed()}…`;
}
