/** The one formatter of numbers, for tables, sentences, figures and the web UI. */
import { amountText } from '../../base/schema/units.ts';
import { shareInterval } from '../../base/statistics/binomial.ts';
import type { Interval } from '../../base/statistics/index.ts';
import type { OutcomeDimension } from '../../simulation/record/outcome-declaration.ts';
import type { Cell } from './answer.ts';

/** What decides how a number is written. */
export interface Quantity {
  readonly dimension: OutcomeDimension;
  /** For the dimensions without units (default: 2). */
  readonly decimals?: number;
}

/** A ratio, or another number without a unit. */
export const PLAIN: Quantity = { dimension: 'number' };

/** The units of the dimensions that have several. Each is 1,000 times the one before. */
export const SYMBOLS: Partial<Record<OutcomeDimension, readonly string[]>> = {
  time: ['ms', 's'],
  bytes: ['B', 'kB', 'MB', 'GB'],
  'byte rate': ['B/s', 'kB/s', 'MB/s', 'GB/s'],
};

/** How a value is written, and with it the numbers of its interval. */
export interface Notation {
  /** Returns a number in the unit of the symbol. */
  digits(value: number): string;
  /** With its leading space: " kB"; empty if there is none. */
  readonly symbol: string;
}

/** Returns the notation for a value. With a unit, it has three digits. */
export function notationOf(value: number, { dimension, decimals = 2 }: Quantity): Notation {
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

/** Has two digits of the distance from the nearer end, so that only 0 is 0 % and only 1 is 100 %. */
function percentDigits(share: number): string {
  if (share === 0 || share === 1) return `${100 * share}`;
  const distance = 100 * Math.abs(Math.min(share, 1 - share));
  const decimals = Math.max(1, 1 + Math.ceil(-Math.log10(distance)));
  return `${Number((100 * share).toFixed(Math.min(decimals, 13)))}`;
}

/** Returns a rate or a number of events with two or three digits. A bound is rounded up. */
export function rateDigits(value: number, isBound = false): string {
  return value.toLocaleString('en-US', {
    maximumSignificantDigits: value >= 10 && value < 1000 ? 3 : 2,
    roundingMode: isBound ? 'ceil' : 'halfExpand',
  });
}

/** Returns "412 ms", or with an interval "412 ±7 ms" or "5.40 (5.20 to 5.61)". */
export function formatValue(
  value: number,
  quantity: Quantity = PLAIN,
  interval: Interval | null = null,
): string {
  return numberCell(value, quantity, interval).text;
}

/** Returns "99.996 %". */
export function percentText(share: number): string {
  return formatValue(share, { dimension: 'share' });
}

/** Returns a cell with a text, and with remarks in parentheses: "swim (preset lan)". */
export function textCell(
  text: string,
  remarks: readonly string[] = [],
  value: Cell['value'] = text,
): Cell {
  const line = remarks.length === 0 ? text : `${text} (${remarks.join(', ')})`;
  return { value: value === text ? line : value, text: line, lines: [text, ...remarks] };
}

/** The cell of something that has no value. */
export const EMPTY_CELL: Cell = textCell('-', [], null);

/** Returns a cell with a number. A symmetric interval of a number with a unit is written with ±, and others by their ends. */
export function numberCell(
  value: number,
  quantity: Quantity = PLAIN,
  interval: Interval | null = null,
  remarks: readonly string[] = [],
): Cell {
  const { digits, symbol } = notationOf(value, quantity);
  const number = `${digits(value)}${symbol}`;
  if (interval === null) return textCell(number, remarks, value);
  const { low, high } = interval;
  const isSymmetric = Math.abs(high + low - 2 * value) <= 1e-9 * Math.abs(value);
  if (isSymmetric && quantity.dimension in SYMBOLS) {
    const margin = `±${digits(high - value)}${symbol}`;
    const { text } = textCell(`${digits(value)} ${margin}`, remarks);
    return { value, interval: { low, high }, text, lines: [number, margin, ...remarks] };
  }
  const ends =
    quantity.dimension === 'event rate'
      ? `${value === 0 ? 'at most' : `${digits(low)} to`} ${rateDigits(high, true)}`
      : `${digits(low)} to ${digits(high)}`;
  const range = isAlike(interval) ? ALIKE : ends;
  return { ...textCell(number, [range, ...remarks], value), interval: { low, high } };
}

/** Returns a cell with the lowest and the highest of several values. */
export function rangeCell({ low, high }: Interval, quantity: Quantity = PLAIN): Cell {
  return textCell(`${formatValue(low, quantity)} to ${formatValue(high, quantity)}`, [], null);
}

/** Text in place of a speed-up if all runs are identical to those of the baseline. */
export const SAME_RUNS = 'identical runs';

/** Text in place of an interval if all values are the same. */
export const ALIKE = 'all alike';

/** Checks whether an interval has the width 0, up to errors of rounding: it is from values that are all the same. */
export function isAlike(interval?: Interval | null): boolean {
  return !!interval && interval.high - interval.low <= 1e-12 * Math.abs(interval.high);
}

/** Returns the exact 95 % interval of a share of runs, rounded outward: "2.1 to 26.6 %". */
export function shareRangeText(hits: number, runs: number): string {
  const { low, high } = shareInterval(hits, runs);
  const scale = runs > 1000 ? 1000 : 10;
  return `${Math.floor(100 * scale * low) / scale} to ${Math.ceil(100 * scale * high) / scale} %`;
}

/** Returns "3 of 30 cut off (2.1 to 26.6 %)". */
export function shareText(hits: number, runs: number, what = ''): string {
  return `${hits} of ${runs}${what && ` ${what}`} (${shareRangeText(hits, runs)})`;
}

/** Returns "2" or "1 to 3". */
export function rankText(ranks: { readonly first: number; readonly last: number } | null): string {
  return ranks === null ? '-' : rangeText([ranks.first, ranks.last]);
}

/** Returns "0.013" or "< 0.001". A value just below 0.05 is "< 0.05", so that it still looks significant. */
export function probabilityText(probability: number | null): string {
  if (probability === null) return '-';
  if (probability < 0.001) return '< 0.001';
  const text = probability.toFixed(3);
  return text === '0.050' && probability < 0.05 ? '< 0.05' : text;
}

/** Returns "about 210": the number is an estimate, so it is rounded up to two digits. */
export function aboutRuns(runs: number): string {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(runs)) - 1);
  return `about ${(Math.ceil(runs / step) * step).toLocaleString('en-US')}`;
}

/** Returns "20" or "20 to 30". */
export function rangeText(counts: readonly number[]): string {
  const sorted = counts.toSorted((a, b) => a - b);
  return [...new Set([sorted[0], sorted.at(-1)])].join(' to ');
}

/** The unit of a setting's numbers. */
export type Unit = 'ms' | 'bytes' | 'Mbit';

const OF_SETTINGS = { ms: [1e3, 'duration'], bytes: [1, 'size'], Mbit: [1e6, 'rate'] } as const;

/** Returns the value of a setting as users write it: "700ms", "128KiB". */
export function settingAmount(value: number, unit: Unit): string {
  const [factor, dimension] = OF_SETTINGS[unit];
  return amountText(Math.round(value * factor), dimension);
}

/** Returns "a, b and c"; of 5 and more names, the first three and the number of others. */
export function listText(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  const few = names.length < 5 ? names.slice(0, -1) : names.slice(0, 3);
  const last = names.length < 5 ? names.at(-1) : `${names.length - 3} more`;
  return `${few.join(', ')} and ${last}`;
}

/** Returns "a, b or c". */
export function anyOf(values: readonly (string | number)[]): string {
  return [values.slice(0, -1).join(', '), values.at(-1)].filter(Boolean).join(' or ');
}

/** Returns a text for the beginning of a sentence. */
export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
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
