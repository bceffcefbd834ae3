/** Draws lines and dots with their intervals, in styles that are distinguishable even without color. */
import { area, arrow, dot, line, link, type Markish, type SymbolName } from '@observablehq/plot';
import type { Estimate } from '../../compare/data/estimate.ts';
import { byLevels, type Levels, levelsText, type Variable } from '../../compare/data/variables.ts';
import { type FigurePalette, SERIES } from './palette.ts';

/** How a series looks. */
export interface LineStyle {
  readonly color: string;
  /** If absent, points have no symbols. */
  readonly symbol?: SymbolName;
  readonly isHollow?: boolean;
  /** An SVG dash array, or "none" for a solid line. If absent, points are not connected. */
  readonly dash?: string;
  /**
   * In pixels: the stroke width of a line without symbols, or the radius of a symbol, which is then drawn as a ring.
   */
  readonly width?: number;
}

/** Converts a value to pixels. */
export type ToPixels = (value: number) => number;

/**
 * A plotted point. `y` is the result, and `low` and `high` are the bounds of its confidence interval. Missing values
 * are NaN.
 */
export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly low: number;
  readonly high: number;
  /**
   * Whether the point is an upper confidence bound instead of an estimate. This is the case for a rate with no observed
   * events.
   */
  readonly isBound?: boolean;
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

/** The offset between points that would otherwise overlap, in pixels. */
export const DODGE = 8;
/** The length of the arrow that marks an upper bound, in pixels. */
const ARROW = 13;

/** The style of a ring around another symbol. */
export const RING = { symbol: 'circle', width: 7 } as const;

/**
 * Returns a line style. `hue` selects the color and the symbol. `variant` selects the dash pattern and whether the
 * symbol is hollow.
 */
export function createLineStyle(palette: FigurePalette, hue: number, variant = 0): LineStyle {
  return {
    color: SERIES[hue] ?? palette.ink,
    symbol: SYMBOLS[(hue + Math.floor(variant / 2)) % HUES],
    isHollow: variant % 2 === 1,
    dash: DASHES[variant % DASHES.length],
  };
}

/**
 * Returns a style for each series, keyed by name. If there are only a few series, color encodes the first variable in
 * which they differ, and the dash pattern encodes the other variables.
 *
 * @param areLines whether the series are drawn as lines. If not, there are no dash patterns, so the symbols alone must
 * tell the series apart in grayscale.
 */
export function assignLineStyles(
  palette: FigurePalette,
  all: readonly { readonly name: string; readonly levels: Levels }[],
  variables: readonly Variable[],
  areLines: boolean,
): Map<string, LineStyle> {
  const placed = [...new Map(all.map((series) => [series.name, series])).values()];
  placed.sort(byLevels(variables));
  const [hues, variants] = [variables.slice(0, 1), variables.slice(1)].map((subset) => {
    const texts = placed.map(({ levels }) => levelsText(levels, subset));
    const distinct = [...new Set(texts)];
    return texts.map((text) => distinct.indexOf(text));
  });
  const isCrossed =
    Math.max(...hues) > 0 &&
    Math.max(...hues) < HUES &&
    (areLines ? Math.max(...variants) < 4 : placed.length <= 2 * HUES);
  return new Map(
    placed.map(({ name }, at): [string, LineStyle] => {
      const next = createLineStyle(palette, at % HUES, Math.floor(at / HUES));
      const crossed = isCrossed ? createLineStyle(palette, hues[at], variants[at]) : next;
      return [name, areLines ? crossed : { ...next, color: crossed.color, dash: undefined }];
    }),
  );
}

/**
 * Converts an estimate to a plotted point. If a rate had no observed events, its true value may still be above 0, so
 * the point is placed at the upper confidence bound.
 */
export function toSpot(
  x: number | null,
  { value, interval, events }: Pick<Estimate, 'value' | 'interval' | 'events'>,
): Spot {
  if (events === 0 && interval !== null)
    return { ...withoutInterval({ x: x ?? Number.NaN, y: interval.high }), isBound: true };
  const spot = withoutInterval({ x: x ?? Number.NaN, y: value ?? Number.NaN });
  return interval !== null && interval.low < interval.high ? { ...spot, ...interval } : spot;
}

/** A note for figures with error bars. */
export const HIDDEN_BAR_NOTE = 'A short bar may be hidden behind its symbol.';

/** Returns a note that explains the arrows, if any of these points is an upper bound. */
export function boundSentence(spots: readonly Spot[]): string | false {
  return (
    spots.some(({ isBound }) => isBound) &&
    'An arrow means that no events occurred. The point then shows the upper end of the 95 % confidence interval, whose lower end is 0.'
  );
}

/** Returns a point without a confidence interval, so that no band or error bar is drawn for it. */
export function withoutInterval({ x, y }: Pick<Spot, 'x' | 'y'>): Spot {
  return { x, y, low: Number.NaN, high: Number.NaN };
}

/** Returns the values that an axis must cover: the results and interval bounds of the points, plus room for arrows. */
export function numbersIn(spots: readonly Spot[]): number[] {
  return spots.flatMap(({ y, low, high, isBound }) => [y, isBound ? y / 2.5 : low, high]);
}

/** Converts series with vertical intervals to pixels. */
export function inPixels(lines: readonly DrawnLine[], toX: ToPixels, toY: ToPixels): DrawnLine[] {
  return lines.map(({ style, spots }) => ({
    style,
    spots: spots.map(({ x, y, low, high, isBound }) => ({
      isBound,
      x: toX(x),
      y: toY(y),
      low: toY(low),
      high: toY(high),
    })),
  }));
}

/**
 * Returns the Observable Plot marks for series whose coordinates are in pixels.
 *
 * The confidence intervals of connected points form a band, and all bands are drawn behind all lines. Other intervals
 * are drawn as error bars. NaN leaves a gap in a line or a band. A point that is an upper bound gets an arrow toward 0
 * and is not connected to the line.
 *
 * @param isHorizontal whether intervals are horizontal
 */
export function lineMarks(
  lines: readonly DrawnLine[],
  { ground }: FigurePalette,
  isHorizontal = false,
): Markish[] {
  const has = (spot?: Spot) => spot !== undefined && !Number.isNaN(spot.low);
  const fillOpacity = lines.length > HUES ? 0.1 : 0.2;
  const ends = isHorizontal
    ? { x1: 'low', x2: 'high', y1: 'y', y2: 'y' }
    : { x1: 'x', x2: 'x', y1: 'low', y2: 'high' };
  const layers = dodged(lines, isHorizontal).map(
    ({ style: { color, symbol, isHollow, dash, width }, spots }): Markish[] => {
      const isBand = (at: number) =>
        dash !== undefined && (has(spots[at - 1]) || has(spots[at + 1]));
      const bars = spots.filter((spot, at) => has(spot) && !isBand(at));
      const arrows = spots.flatMap(({ x, y, isBound }) =>
        isBound ? { x, y, x2: isHorizontal ? x - ARROW : x, y2: isHorizontal ? y : y + ARROW } : [],
      );
      const joined = spots.map((spot) => (spot.isBound ? { ...spot, y: Number.NaN } : spot));
      const stroke = { x: 'x', y: 'y', stroke: color };
      return [
        spots.filter(has).length > bars.length
          ? area(spots, { ...ends, fill: color, fillOpacity, className: 'band' })
          : null,
        dash === undefined
          ? null
          : line(joined, {
              ...stroke,
              strokeWidth: width ?? 1.5,
              className: 'line',
              strokeDasharray: dash,
              strokeLinecap: 'butt',
            }),
        bars.length === 0
          ? null
          : link(bars, { ...ends, stroke: color, strokeWidth: 1.5, className: 'bars' }),
        arrows.length === 0
          ? null
          : arrow(arrows, {
              x1: 'x',
              y1: 'y',
              x2: 'x2',
              y2: 'y2',
              stroke: color,
              strokeWidth: 1.2,
              headLength: 7,
              className: 'bounds',
            }),
        symbol === undefined
          ? null
          : dot(spots, {
              ...stroke,
              symbol,
              r: width ?? (spots.length > 15 && dash ? 1.8 : 2.8),
              fill: width ? 'none' : isHollow ? ground : color,
              strokeWidth: 1.1,
              className: 'dots',
            }),
      ];
    },
  );
  return [0, 1, 2, 3, 4].flatMap((layer) => layers.map((marks) => marks[layer]));
}

/**
 * Moves upper-bound points apart if they would be drawn at the same position. Such overlaps are common, because rates
 * with no events have the same bound if their runs have the same length.
 */
function dodged(lines: readonly DrawnLine[], isHorizontal: boolean): DrawnLine[] {
  const positionKey = ({ x, y }: Spot) => `${Math.round(x)} ${Math.round(y)}`;
  const bounds = lines.flatMap(({ spots }) => spots.filter(({ isBound }) => isBound));
  const crowds = Map.groupBy(bounds, positionKey);
  const side = isHorizontal ? 'y' : 'x';
  return lines.map(({ style, spots }) => ({
    style,
    spots: spots.map((spot) => {
      if (!spot.isBound) return spot;
      const crowd = crowds.get(positionKey(spot))!;
      const step = Math.min(DODGE, (3 * DODGE) / crowd.length);
      return {
        ...spot,
        [side]: spot[side] + (crowd.indexOf(spot) - (crowd.length - 1) / 2) * step,
      };
    }),
  }));
}
