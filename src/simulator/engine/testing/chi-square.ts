import { normalQuantile } from '../../../base/statistics/normal.ts';

/**
 * For the tests of this folder: how far a standard normal statistic of a correct program may be from 0. The tests make
 * fewer than 10,000 comparisons, each at level 1e-8, two-sided, which gives a total level of 1e-4 (Bonferroni).
 */
export const LIMIT = normalQuantile(1 - 0.5e-8);

/** Cells with a smaller expected count are merged with their neighbors, since chi-square is inaccurate there. */
const MIN_EXPECTED = 5;

/**
 * For the tests of this folder: returns Pearson's chi-square statistic of counts as a standard normal number (Wilson,
 * Hilferty 1931). Infinity if an impossible cell has a count.
 *
 * @param weights proportional to the expected counts; by default all cells are equally likely
 */
export function chiSquareZ(
  counts: ArrayLike<number>,
  weights: ArrayLike<number> = new Uint8Array(counts.length).fill(1),
): number {
  const scale = total(counts) / total(weights);
  const groups: { count: number; expected: number }[] = [];
  let last = { count: 0, expected: MIN_EXPECTED };
  for (let cell = 0; cell < counts.length; cell++) {
    if (weights[cell] === 0 && counts[cell] > 0) return Number.POSITIVE_INFINITY;
    if (last.expected >= MIN_EXPECTED) {
      last = { count: 0, expected: 0 };
      groups.push(last);
    }
    last.count += counts[cell];
    last.expected += weights[cell] * scale;
  }
  if (last.expected < MIN_EXPECTED && groups.length > 1) {
    groups.pop();
    groups[groups.length - 1].count += last.count;
    groups[groups.length - 1].expected += last.expected;
  }
  const freedom = groups.length - 1;
  if (freedom === 0) return 0; // a single group has no random part
  const sum = groups.reduce(
    (sum, { count, expected }) => sum + (count - expected) ** 2 / expected,
    0,
  );
  const variance = 2 / (9 * freedom);
  return (Math.cbrt(sum / freedom) - (1 - variance)) / Math.sqrt(variance);
}

function total(values: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += values[i];
  return sum;
}
