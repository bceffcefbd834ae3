import { shareInterval } from '../../../base/statistics/binomial.ts';
import type { Interval } from '../../../base/statistics/index.ts';
import type { Ranks } from '../contrast.ts';

/** Text in place of a speed-up if all runs are identical to those of the baseline. */
export const SAME_RUNS = 'identical runs';

/** Text in place of an interval if all values are the same. */
export const ALIKE = 'all alike';

/** Checks whether an interval has the width 0, up to errors of rounding: it is from values that are all the same. */
export function isAlike(interval?: Interval | null): boolean {
  return !!interval && interval.high - interval.low <= 1e-12 * Math.abs(interval.high);
}

/** Returns "5.40 (5.20 to 5.61)", "6.00 (all alike)", or only the number if there is no interval. */
export function withInterval(
  value: number,
  interval: Interval | null,
  format = (number: number) => number.toFixed(2),
): string {
  if (interval === null) return format(value);
  if (isAlike(interval)) return `${format(value)} (${ALIKE})`;
  return `${format(value)} (${format(interval.low)} to ${format(interval.high)})`;
}

/** Returns "3 of 30 cut off (2.1 to 26.6 %)": a share of runs with its exact 95 % interval, rounded outward. */
export function shareText(hits: number, runs: number, what = ''): string {
  const { low, high } = shareInterval(hits, runs);
  const scale = runs > 1000 ? 1000 : 10;
  const ends = [Math.floor(100 * scale * low), Math.ceil(100 * scale * high)];
  return `${hits} of ${runs}${what && ` ${what}`} (${ends.map((end) => end / scale).join(' to ')} %)`;
}

/** Returns "2" or "1 to 3". */
export function rankText(ranks: Ranks | null): string {
  if (ranks === null) return '-';
  return ranks.first === ranks.last ? `${ranks.first}` : `${ranks.first} to ${ranks.last}`;
}

/** Returns "0.013" or "< 0.001". */
export function probabilityText(probability: number | null): string {
  if (probability === null) return '-';
  return probability < 0.001 ? '< 0.001' : rounded(probability);
}

/** Rounds to three decimals. A value just below 0.05 is shown as "< 0.05", so that it still looks significant. */
function rounded(probability: number): string {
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
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return least === most ? `${least}` : `${least} to ${most}`;
}
