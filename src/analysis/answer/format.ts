/** Number formatting, shared by tables, sentences, figures and the web UI. */
import { amountText } from '../../base/schema/units.ts';
import { shareInterval } from '../../base/statistics/binomial.ts';
import type { Interval } from '../../base/statistics/index.ts';
import type { OutcomeDimension } from '../../simulator/record/outcome-declaration.ts';
import type { Cell } from './answer.ts';

/** The properties of a quantity that determine how its numbers are formatted. */
export interface Quantity {
  readonly dimension: OutcomeDimension;
  /** The number of decimal places, for dimensions without a unit (default: 2). */
  readonly decimals?: number;
}

/** A ratio, or another number without a unit. */
export const PLAIN: Quantity = { dimension: 'number' };

/** The unit symbols of each dimension that has several units. Each unit is 1,000 times the previous one. */
export const SYMBOLS: Partial<Record<OutcomeDimension, readonly string[]>> = {
  time: ['ms', 's'],
  bytes: ['B', 'kB', 'MB', 'GB'],
  'byte rate': ['B/s', 'kB/s', 'MB/s', 'GB/s'],
};

/** The unit and precision used to format a value and the bounds of its interval. */
export interface Notation {
  /** Formats a number in the unit of `symbol`, without the symbol. */
  digits(value: number): string;
  /** The unit symbol with a leading space, such as " kB". Empty if there is no unit. */
  readonly symbol: string;
}

/** Chooses the unit and precision for a value. Values with a unit get three significant digits. */
export function chooseNotation(value: number, { dimension, decimals = 2 }: Quantity): Notation {
  if (dimension === 'share') return { digits: percentDigits, symbol: ' %' };
  if (dimension === 'event rate') return { digits: (rate) => rateDigits(rate), symbol: '' };
  const symbols = SYMBOLS[dimension];
  if (symbols === undefined) {
    const shown = Math.abs(value) < 1000 ? decimals : 0;
    return { digits: (number) => number.toFixed(shown), symbol: '' };
  }
  const step = Math.max(
    0,
    symbols.findLastIndex((_, index) => value >= 0.9995 * 1000 ** index),
  );
  const scaled = value / 1000 ** step;
  const shown = scaled === 0 || scaled >= 99.95 ? 0 : scaled >= 9.995 ? 1 : 2;
  return {
    digits: (number) => (number / 1000 ** step).toFixed(shown),
    symbol: ` ${symbols[step]}`,
  };
}

/**
 * Formats a share as a percentage. Uses enough decimals to show two significant digits of the distance to 0 % or 100 %,
 * whichever is nearer, as in 99.9987. As a result, a share is shown as 0 % or 100 % only if it has exactly that value.
 */
function percentDigits(share: number): string {
  if (share === 0 || share === 1) return `${100 * share}`;
  const distance = 100 * Math.abs(Math.min(share, 1 - share));
  const decimals = Math.max(1, 1 + Math.ceil(-Math.log10(distance)));
  return `${Number((100 * share).toFixed(Math.min(decimals, 13)))}`;
}

/** Formats a rate or an event count with two or three significant digits. Rounds up if the value is an upper bound. */
export function rateDigits(value: number, isBound = false): string {
  return value.toLocaleString('en-US', {
    maximumSignificantDigits: value >= 10 && value < 1000 ? 3 : 2,
    roundingMode: isBound ? 'ceil' : 'halfExpand',
  });
}

/** Formats a value with its unit and optional confidence interval: "412 ms", "412 ±7 ms" or "5.40 (5.20 to 5.61)". */
export function formatValue(
  value: number,
  quantity: Quantity = PLAIN,
  interval: Interval | null = null,
): string {
  return numberCell(value, quantity, interval).text;
}

/** Formats a share from 0 to 1 as a percentage, such as "99.996 %". */
export function percentText(share: number): string {
  return formatValue(share, { dimension: 'share' });
}

/** Returns a text cell, with any remarks in parentheses: "swim (preset lan)". */
export function textCell(
  text: string,
  remarks: readonly string[] = [],
  value: Cell['value'] = text,
): Cell {
  const line = remarks.length === 0 ? text : `${text} (${remarks.join(', ')})`;
  return { value: value === text ? line : value, text: line, lines: [text, ...remarks] };
}

/** The cell for a missing value. */
export const EMPTY_CELL: Cell = textCell('-', [], null);

/**
 * Returns a number cell. The interval is written with ± if it is symmetric and the number has a unit, and as "low to
 * high" otherwise.
 */
export function numberCell(
  value: number,
  quantity: Quantity = PLAIN,
  interval: Interval | null = null,
  remarks: readonly string[] = [],
): Cell {
  const { digits, symbol } = chooseNotation(value, quantity);
  const number = `${digits(value)}${symbol}`;
  if (interval === null) return textCell(number, remarks, value);
  const { low, high } = interval;
  if (isSymmetric(value, interval) && quantity.dimension in SYMBOLS) {
    const margin = `±${digits(high - value)}${symbol}`;
    const { text } = textCell(`${digits(value)} ${margin}`, remarks);
    return { value, interval: { low, high }, text, lines: [number, margin, ...remarks] };
  }
  const ends =
    quantity.dimension === 'event rate'
      ? `${value === 0 ? 'at most' : `${digits(low)} to`} ${rateDigits(high, true)}`
      : `${digits(low)} to ${digits(high)}`;
  const range = isZeroWidth(interval) ? ALL_EQUAL_TEXT : ends;
  return { ...textCell(number, [range, ...remarks], value), interval: { low, high } };
}

/**
 * Whether a cell prints a confidence interval. `Cell.interval` does not tell: tables leave narrow intervals out, and
 * the mean of only some runs prints an interval that its data lack.
 */
export function showsInterval({ lines }: Cell): boolean {
  return lines.slice(1).some((line) => /^(±|at most |[-+]?[\d.,]+ to )/.test(line));
}

/** Shortens a plain number with a symmetric interval, as from "5.40 (5.20 to 5.60)" to "5.40 ±0.20". */
export function withMargin(cell: Cell): Cell {
  const { value, interval } = cell;
  const [number, _range, ...remarks] = cell.lines;
  const isPlain = typeof value === 'number' && Number.isFinite(Number(number));
  if (!isPlain || !interval || !showsInterval(cell) || !isSymmetric(value, interval)) return cell;
  const [, decimals = ''] = number.split('.');
  const margin = `±${(interval.high - value).toFixed(decimals.length)}`;
  const { text } = textCell(`${number} ${margin}`, remarks);
  return { ...cell, text, lines: [number, margin, ...remarks] };
}

function isSymmetric(value: number, { low, high }: Interval): boolean {
  return Math.abs(high + low - 2 * value) <= 1e-9 * Math.abs(value);
}

/** Returns a cell with the lowest and the highest of several values. */
export function rangeCell({ low, high }: Interval, quantity: Quantity = PLAIN): Cell {
  return textCell(`${formatValue(low, quantity)} to ${formatValue(high, quantity)}`, [], null);
}

/** Shown instead of a speed-up if all runs are identical to the baseline's runs. */
export const SAME_RUNS = 'identical runs';

/** Shown for a quantile of delivery times that falls on a missing delivery. */
export const NOT_REACHED = 'not reached';

/** Shown instead of an interval if all values are equal. */
export const ALL_EQUAL_TEXT = 'all alike';

/** Checks whether an interval has zero width, up to rounding errors, which means that all its values are equal. */
export function isZeroWidth(interval?: Interval | null): boolean {
  return !!interval && interval.high - interval.low <= 1e-12 * Math.abs(interval.high);
}

/**
 * Formats the exact 95 % confidence interval of the proportion `hits / runs`, such as "2.1 to 26.6 %". The lower bound
 * is rounded down and the upper bound up.
 */
export function shareRangeText(hits: number, runs: number): string {
  const { low, high } = shareInterval(hits, runs);
  const scale = runs > 1000 ? 1000 : 10;
  return `${Math.floor(100 * scale * low) / scale} to ${Math.ceil(100 * scale * high) / scale} %`;
}

/** Formats a count of runs with the 95 % confidence interval of its share: "3 of 30 cut off (2.1 to 26.6 %)". */
export function shareText(hits: number, runs: number, what = ''): string {
  return `${hits} of ${runs}${what && ` ${what}`} (${shareRangeText(hits, runs)})`;
}

/** Formats a rank or a range of possible ranks, such as "2" or "1 to 3". */
export function rankText(ranks: { readonly first: number; readonly last: number } | null): string {
  return ranks === null ? '-' : rangeText([ranks.first, ranks.last]);
}

/**
 * Formats a p-value, such as "0.013" or "< 0.001". A value that would round up to 0.050 is shown as "< 0.05", so that
 * it still reads as significant.
 */
export function probabilityText(probability: number | null): string {
  if (probability === null) return '-';
  if (probability < 0.001) return '< 0.001';
  const text = probability.toFixed(3);
  return text === '0.050' && probability < 0.05 ? '< 0.05' : text;
}

/** Formats an estimated number of runs, rounded up to two significant digits: "about 210". */
export function formatApproximateCount(runs: number): string {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(runs)) - 1);
  return `about ${(Math.ceil(runs / step) * step).toLocaleString('en-US')}`;
}

/** Formats the range of the given counts, such as "20 to 30", or just "20" if they are all equal. */
export function rangeText(counts: readonly number[]): string {
  const sorted = counts.toSorted((a, b) => a - b);
  return [...new Set([sorted[0], sorted.at(-1)])].join(' to ');
}

/** The unit of a setting's numbers. */
export type Unit = 'ms' | 'bytes' | 'Mbit';

const SETTING_UNITS = { ms: [1e3, 'duration'], bytes: [1, 'size'], Mbit: [1e6, 'rate'] } as const;

/** Formats the value of a setting as users write it: "700ms", "128KiB". */
export function settingAmount(value: number, unit: Unit): string {
  const [factor, dimension] = SETTING_UNITS[unit];
  return amountText(Math.round(value * factor), dimension);
}

/** Joins names as "a, b and c". With 5 or more names, lists the first three and then says how many more there are. */
export function listText(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  const few = names.length < 5 ? names.slice(0, -1) : names.slice(0, 3);
  const last = names.length < 5 ? names.at(-1) : `${names.length - 3} more`;
  return `${few.join(', ')} and ${last}`;
}

/** Returns "a, b or c". */
export function joinWithOr(values: readonly (string | number)[]): string {
  return [values.slice(0, -1).join(', '), values.at(-1)].filter(Boolean).join(' or ');
}

/** Capitalizes the first letter, for the start of a sentence. */
export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Makes the first letter lowercase, for a sentence that continues another. */
export function uncapitalized(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/** Breaks a line between words into lines of at most `width` characters. Longer words stay whole. */
export function wrap(line: string, width: number): string[] {
  const lines = [''];
  for (const word of line.split(' ')) {
    const longer = lines.at(-1) === '' ? word : `${lines.at(-1)} ${word}`;
    if (longer.length <= width || lines.at(-1) === '') lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
