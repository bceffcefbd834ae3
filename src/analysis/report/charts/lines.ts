/** Lines and dots with their intervals, in styles that differ also without color. */
import { area, dot, line, link, type Markish, type SymbolName } from '@observablehq/plot';
import type { Interval } from '../../../base/statistics/index.ts';
import { byLevels, type Levels, levelsText, type Variable } from '../../compare/trend/variables.ts';
import { type FigurePalette, SERIES } from './palette.ts';

/** How a series looks. */
export interface LineStyle {
  readonly color: string;
  /** Absent: points have no symbols. */
  readonly symbol?: SymbolName;
  readonly isHollow?: boolean;
  /** A dash array of SVG, or "none" for a solid line. Absent: points are not connected. */
  readonly dash?: string;
  /** Width of a line without symbols, or radius of a ring, in pixels. */
  readonly width?: number;
}

/** Converts a value to pixels. */
export type ToPixels = (value: number) => number;

/** A point, with the ends of its interval on the axis of results. What it lacks is NaN. */
export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly low: number;
  readonly high: number;
}

/** A series of points. */
export interface DrawnLine {
  readonly style: LineStyle;
  readonly spots: readonly Spot[];
}

const SYMBOLS = ['circle', 'square', 'triangle', 'diamond', 'star', 'cross', 'wye'] as const;
const DASHES = ['none', '5,3', '1.5,2.5', '7,2.5,1.5,2.5', '10,3'];
/** Number of styles that differ in both color and symbol. */
export const HUES = SYMBOLS.length;

/** The style of a ring around another symbol. */
export const RING = { symbol: 'circle', width: 7 } as const;

/** Returns a style. `hue` chooses color and symbol; `variant` the dashes, and whether the symbol is hollow. */
export function styleOf(palette: FigurePalette, hue: number, variant = 0): LineStyle {
  return {
    color: SERIES[hue] ?? palette.ink,
    symbol: SYMBOLS[(hue + Math.floor(variant / 2)) % HUES],
    isHollow: variant % 2 === 1,
    dash: DASHES[variant % DASHES.length],
  };
}

/**
 * Returns the styles of series by their names. If there are few, colors show the first variable in which they differ,
 * and dashes the others.
 *
 * @param areLines whether dashes are visible; if not, only symbols tell series apart without color
 */
export function stylesOf(
  palette: FigurePalette,
  all: readonly { readonly name: string; readonly levels: Levels }[],
  variables: readonly Variable[],
  areLines: boolean,
): Map<string, LineStyle> {
  const placed = [...new Map(all.map((one) => [one.name, one])).values()];
  placed.sort(byLevels(variables));
  const [hues, variants] = [variables.slice(0, 1), variables.slice(1)].map((some) => {
    const texts = placed.map(({ levels }) => levelsText(levels, some));
    const distinct = [...new Set(texts)];
    return texts.map((text) => distinct.indexOf(text));
  });
  const isCrossed =
    Math.max(...hues) > 0 &&
    Math.max(...hues) < HUES &&
    (areLines ? Math.max(...variants) < 4 : placed.length <= 2 * HUES);
  return new Map(
    placed.map(({ name }, at): [string, LineStyle] => {
      const next = styleOf(palette, at % HUES, Math.floor(at / HUES));
      const crossed = isCrossed ? styleOf(palette, hues[at], variants[at]) : next;
      return [name, areLines ? crossed : { ...next, color: crossed.color, dash: undefined }];
    }),
  );
}

/** Returns an estimate as a point. */
export function spotOf(
  x: number | null,
  { value, interval }: { readonly value: number | null; readonly interval: Interval | null },
): Spot {
  const spot = withoutInterval({ x: x ?? Number.NaN, y: value ?? Number.NaN });
  return interval !== null && interval.low < interval.high ? { ...spot, ...interval } : spot;
}

/** Returns a point that draws neither a band nor a bar. */
export function withoutInterval({ x, y }: Pick<Spot, 'x' | 'y'>): Spot {
  return { x, y, low: Number.NaN, high: Number.NaN };
}

/** Returns the results of points and the ends of their intervals, which an axis must contain. */
export function numbersIn(spots: readonly Spot[]): number[] {
  return spots.flatMap(({ y, low, high }) => [y, low, high]);
}

/** Converts series with vertical intervals to pixels. */
export function inPixels(lines: readonly DrawnLine[], toX: ToPixels, toY: ToPixels): DrawnLine[] {
  return lines.map(({ style, spots }) => ({
    style,
    spots: spots.map(({ x, y, low, high }) => ({
      x: toX(x),
      y: toY(y),
      low: toY(low),
      high: toY(high),
    })),
  }));
}

/**
 * Returns the marks of series in pixels, with all bands behind all lines. NaN interrupts a line or a band. An interval that is not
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
  const layers = lines.map(
    ({ style: { color, symbol, isHollow, dash, width }, spots }): Markish[] => {
      const isBand = (at: number) =>
        dash !== undefined && (has(spots[at - 1]) || has(spots[at + 1]));
      const bars = spots.filter((spot, at) => has(spot) && !isBand(at));
      const stroke = { x: 'x', y: 'y', stroke: color };
      return [
        spots.filter(has).length > bars.length
          ? area(spots, { ...ends, fill: color, fillOpacity, className: 'band' })
          : null,
        dash === undefined
          ? null
          : line(spots, {
              ...{ ...stroke, strokeWidth: width ?? 1.5, className: 'line' },
              ...{ strokeDasharray: dash, strokeLinecap: 'butt' },
            }),
        bars.length === 0
          ? null
          : link(bars, { ...ends, stroke: color, strokeWidth: 1.5, className: 'bars' }),
        symbol === undefined
          ? null
          : dot(spots, {
              ...{ ...stroke, symbol, r: width ?? (spots.length > 15 && dash ? 1.8 : 2.8) },
              ...{
                fill: width ? 'none' : isHollow ? ground : color,
                strokeWidth: 1.1,
                className: 'dots',
              },
            }),
      ];
    },
  );
  return [0, 1, 2, 3].flatMap((layer) => layers.map((marks) => marks[layer]));
}
