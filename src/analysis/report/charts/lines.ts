/** Lines and dots with their intervals, in styles that differ also without color. */
import { area, dot, line, link, type Markish, type SymbolName } from '@observablehq/plot';
import { type FigurePalette, SERIES } from './palette.ts';

/** How a series looks. */
export interface LineStyle {
  readonly color: string;
  /** Absent: points have no symbols. */
  readonly symbol?: SymbolName;
  readonly isHollow?: boolean;
  /** A dash array of SVG, or "none" for a solid line. Absent: points are not connected. */
  readonly dash?: string;
}

/** A point in pixels, with the ends of its interval on the axis of results. What it lacks is NaN. */
export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly low: number;
  readonly high: number;
}

/** A series in pixels. */
export interface DrawnLine {
  readonly style: LineStyle;
  readonly spots: readonly Spot[];
}

const SYMBOLS = ['circle', 'square', 'triangle', 'diamond', 'star', 'cross', 'wye'] as const;
const DASHES = ['none', '5,3', '1.5,2.5', '7,2.5,1.5,2.5', '10,3'];
/** Number of styles that differ in both color and symbol. */
export const HUES = SYMBOLS.length;

/** Returns a style. `hue` chooses color and symbol; `variant` the dashes, and whether the symbol is hollow. */
export function styleOf(palette: FigurePalette, hue: number, variant = 0): Required<LineStyle> {
  return {
    color: SERIES[hue] ?? palette.ink,
    symbol: SYMBOLS[(hue + Math.floor(variant / 2)) % HUES],
    isHollow: variant % 2 === 1,
    dash: DASHES[variant % DASHES.length],
  };
}

/**
 * Returns the marks of series, with all bands behind all lines. NaN interrupts a line or a band. An interval that is not
 * part of a band is a bar.
 *
 * @param isAcross whether intervals are horizontal
 */
export function lineMarks(
  lines: readonly DrawnLine[],
  { ground }: FigurePalette,
  isAcross = false,
): Markish[] {
  const has = (spot?: Spot) => spot !== undefined && !Number.isNaN(spot.low);
  const fillOpacity = lines.length > HUES ? 0.1 : 0.2;
  const ends = isAcross
    ? { x1: 'low', x2: 'high', y1: 'y', y2: 'y' }
    : { x1: 'x', x2: 'x', y1: 'low', y2: 'high' };
  const layers = lines.map(({ style: { color, symbol, isHollow, dash }, spots }): Markish[] => {
    const isBand = (at: number) => dash !== undefined && (has(spots[at - 1]) || has(spots[at + 1]));
    const bars = spots.filter((spot, at) => has(spot) && !isBand(at));
    const stroke = { x: 'x', y: 'y', stroke: color };
    return [
      spots.filter(has).length > bars.length
        ? area(spots, { ...ends, fill: color, fillOpacity, className: 'band' })
        : null,
      dash === undefined
        ? null
        : line(spots, {
            ...{ ...stroke, strokeWidth: 1.5, className: 'line' },
            ...{ strokeDasharray: dash, strokeLinecap: 'butt' },
          }),
      bars.length === 0
        ? null
        : link(bars, { ...ends, stroke: color, strokeWidth: 1.5, className: 'bars' }),
      symbol === undefined
        ? null
        : dot(spots, {
            ...{ ...stroke, symbol, r: spots.length > 15 && dash !== undefined ? 1.8 : 2.8 },
            ...{ fill: isHollow ? ground : color, strokeWidth: 1.1, className: 'dots' },
          }),
    ];
  });
  return [0, 1, 2, 3].flatMap((layer) => layers.map((marks) => marks[layer]));
}
