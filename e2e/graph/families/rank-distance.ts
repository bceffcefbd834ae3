/**
 * Returns how far the ranks of one sample are above those of another, in standard deviations (the rank test of Mann and
 * Whitney with its normal approximation and a correction for ties); 0 if all values are equal.
 */
export function rankDistance(one: readonly number[], other: readonly number[]): number {
  const all = [...one, ...other].sort((a, b) => a - b);
  const size = all.length;
  let ties = 0;
  const rankOf = new Map<number, number>();
  for (let start = 0, end = 0; start < size; start = end) {
    while (end < size && all[end] === all[start]) end++;
    rankOf.set(all[start], (start + end + 1) / 2);
    ties += (end - start) ** 3 - (end - start);
  }
  const sum = one.reduce((sum, value) => sum + rankOf.get(value)!, 0);
  const expected = (one.length * (size + 1)) / 2;
  const variance = ((one.length * other.length) / 12) * (size + 1 - ties / (size * (size - 1)));
  return variance === 0 ? 0 : (sum - expected) / Math.sqrt(variance);
}
