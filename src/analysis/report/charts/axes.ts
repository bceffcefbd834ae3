/** Builds chart axes that cover all plotted values, with ticks at round numbers and labels that do not overlap. */
import { type Quantity, SYMBOLS } from '../../answer/format.ts';
import { textWidth } from './canvas.ts';

/** An axis of a panel. */
export interface Axis {
  readonly isLog: boolean;
  /** The lowest and highest value on the axis. */
  readonly ends: readonly [number, number];
  /** Returns the position of a value, from 0 to 1. */
  share(value: number): number;
  /** Alternative tick sets, from the preferred one to the sparsest. */
  readonly ticks: readonly (readonly number[])[];
  /** Returns the label of a tick. */
  text(tick: number): string;
}

/** The font size of tick labels. */
export const TICK_SIZE = 10;
/** An axis is logarithmic if its largest value is more than this many times its smallest. */
const LOG_AXIS_RATIO = 30;

/**
 * Returns an axis for result values. A linear axis starts at 0, unless that would leave more than half of the axis
 * empty.
 *
 * @param isLog whether to use a logarithmic scale, which requires all values to be positive. By default, it is used if
 * the largest value is more than `LOG_AXIS_RATIO` times the smallest.
 */
export function valueAxis(values: readonly number[], isLog?: boolean): Axis {
  const [min, max] = computeExtent(values);
  if (min > 0 && (isLog ?? max / min > LOG_AXIS_RATIO)) return logAxis(min / 1.15, max * 1.15);
  const from = min >= 0 && (min === max || min < max / 2) ? 0 : min;
  const to = max > from ? max : from + 1;
  const step = roundStep((to - from) / 5);
  const ends = [Math.floor(from / step + 1e-9), Math.ceil(to / step - 1e-9)];
  return linearAxis(ends[0] * step, ends[1] * step, step);
}

/**
 * Times get a logarithmic axis if the largest time is more than this many times the smallest. On a linear axis, one
 * slow protocol would hide the differences between the others.
 */
export const LOG_TIME_AXIS_RATIO = 10;

/** Returns an axis for the values of an outcome. */
export function outcomeAxis(
  values: readonly number[],
  { dimension, outcome }: Quantity & { readonly outcome?: string },
): Axis {
  // A logarithmic axis would hide the epidemic threshold.
  if (outcome === 'final_size') return valueAxis(values, false);
  const [min, max] = computeExtent(values);
  return valueAxis(values, dimension === 'time' ? max > LOG_TIME_AXIS_RATIO * min : undefined);
}

/**
 * Returns an axis for the values of a setting or a graph measure. `levels` must be in ascending order. The levels
 * themselves become the ticks if their labels fit. With `hasRoundTicks`, the axis is always linear and has ticks at
 * round numbers.
 */
export function levelAxis(levels: readonly number[], { hasRoundTicks = false } = {}): Axis {
  const [min, max] = computeExtent(levels);
  if (min === max) return valueAxis(levels);
  const [positive] = computeExtent(levels.filter((level) => level > 0));
  const isLog = !hasRoundTicks && min >= 0 && levels.length > 2 && max / positive > LOG_AXIS_RATIO;
  const whole = levels.every(Number.isInteger) ? 1 : 0;
  const axis = isLog
    ? logAxis(positive, max, min === 0)
    : linearAxis(min, max, Math.max(whole, roundStep((max - min) / 6)));
  const isShort = levels.every((level) => Number(level.toPrecision(4)) === level);
  return !hasRoundTicks && isShort && levels.length <= 10
    ? { ...axis, ticks: [levels, ...axis.ticks] }
    : axis;
}

/** The quantity for an axis in milliseconds. */
export const MILLISECONDS: Quantity = { dimension: 'time' };

/**
 * Scales an axis's tick labels to a suitable unit, and appends that unit to the axis label: "time (s)". Plain numbers
 * get no unit.
 */
export function withUnit(
  axis: Axis,
  label: string,
  { dimension }: Quantity,
): { axis: Axis; label: string } {
  const scaled = (factor: number, symbol: string) => ({
    axis: { ...axis, text: (tick: number) => tickText(tick / factor) },
    label: `${label} (${symbol})`,
  });
  if (dimension === 'share') return scaled(0.01, '%');
  if (dimension === 'event rate') return scaled(1, 'per node and hour');
  const symbols = SYMBOLS[dimension];
  if (symbols === undefined) return { axis, label };
  const [best = []] = axis.ticks;
  const smallestTick = best.find((tick) => tick > 0) ?? 0;
  const step = symbols.findLastIndex(
    (_, at) => at === 0 || (axis.ends[1] >= 2 * 1000 ** at && smallestTick >= 1000 ** at / 10),
  );
  return scaled(1000 ** step, symbols[step]);
}

/** Returns a note for each logarithmic axis. `axes` is keyed by axis label. */
export function logSentences(axes: Readonly<Record<string, Axis>>): string[] {
  return Object.entries(axes).flatMap(([label, { isLog, ends }]) =>
    isLog ? `The axis of ${label} is logarithmic${ends[0] === 0 ? ', except for 0' : ''}.` : [],
  );
}

/** Returns the smallest and largest finite value. Avoids Math.min and Math.max, which fail with very many arguments. */
function computeExtent(values: readonly number[]): [number, number] {
  const known = Float64Array.from(values.filter(Number.isFinite)).sort();
  return [known[0] ?? 0, known.at(-1) ?? 0];
}

/** Rounds `step` up to the next number in the sequence … 0.5, 1, 2, 5, 10, 20 … */
export function roundStep(step: number): number {
  const power = 10 ** Math.floor(Math.log10(step));
  return [1, 2, 5, 10]
    .map((factor) => factor * power)
    .find((candidate) => candidate >= step * (1 - 1e-9))!;
}

function linearAxis(from: number, to: number, step: number): Axis {
  const ticksAt = (distance: number) => {
    const first = Math.ceil(from / distance - 1e-9);
    const length = Math.floor(to / distance + 1e-9) - first + 1;
    return Array.from({ length }, (_, index) => (first + index) * distance);
  };
  const [fine, ...coarse] = [1, 2, 4].map((factor) => ticksAt(roundStep(factor * step)));
  const ticks = [fine, ...coarse.filter(({ length }) => length > 2), ...thinned(fine)];
  return {
    isLog: false,
    ends: [from, to],
    share: (value) => (value - from) / (to - from),
    ticks,
    text: tickText,
  };
}

/**
 * Returns a logarithmic axis.
 *
 * @param hasZero whether to add a tick for 0. It is placed where `from / 10` would be.
 */
function logAxis(from: number, to: number, hasZero = false): Axis {
  const low = Math.log10(from) - Number(hasZero);
  const high = Math.log10(to);
  const first = Math.floor(Math.log10(from));
  const ticksAt = (digits: readonly number[]) => [
    ...(hasZero ? [0] : []),
    ...Array.from({ length: Math.ceil(high) - first + 1 }, (_, power) =>
      digits.map((digit) => Number(`${digit}e${first + power}`)),
    )
      .flat()
      .filter((tick) => tick >= from && tick <= to),
  ];
  const fine = [ticksAt([1, 2, 3, 4, 5, 6, 7, 8, 9]), ticksAt([1, 2, 5]), ticksAt([1, 3])];
  const ticks = [...fine.filter(({ length }) => length <= 7), ...thinned(ticksAt([1]))];
  // An axis that spans less than a decade may have fewer than two logarithmic ticks, so add linear ticks as a fallback.
  if (to / from < 10) ticks.push(...linearAxis(from, to, roundStep((to - from) / 6)).ticks);
  return {
    isLog: true,
    ends: [hasZero ? 0 : from, to],
    share: (value) => (value === 0 ? 0 : (Math.log10(value) - low) / (high - low)),
    ticks: ticks.filter(({ length }) => length > 1),
    text: tickText,
  };
}

/** Returns progressively sparser tick sets: all ticks, every second tick, and so on, down to two ticks. */
function thinned(ticks: readonly number[]): (readonly number[])[] {
  return ticks.slice(1).map((_, skipped) => ticks.filter((_, at) => at % (skipped + 1) === 0));
}

/** Returns the first tick set whose labels fit on an axis that is `length` pixels long. */
export function fittingTicks(axis: Axis, length: number, isHorizontal: boolean): readonly number[] {
  const room = (tick: number) =>
    isHorizontal ? textWidth(axis.text(tick), TICK_SIZE) / 2 + 3 : 0.8 * TICK_SIZE;
  const isApart = (tick: number, next: number) =>
    (axis.share(next) - axis.share(tick)) * length >= room(tick) + room(next);
  const fits = (ticks: readonly number[]) =>
    ticks.slice(1).every((tick, before) => isApart(ticks[before], tick));
  return axis.ticks.find(fits) ?? axis.ticks.at(-1) ?? [];
}

/** Formats a tick without rounding errors: "0.3", "20,000", "1e-6". */
export function tickText(tick: number): string {
  const value = Number(tick.toPrecision(12));
  const size = Math.abs(tick);
  if (size >= 1e7 || (size > 0 && size < 0.99e-4)) return value.toExponential().replace('+', '');
  return size >= 1000 ? value.toLocaleString('en-US') : `${value}`;
}
