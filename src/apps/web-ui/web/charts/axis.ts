/** Formats a number for charts and tables: integers in full, other numbers with at most six significant digits. */
export function formatNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e15) return `${value}`;
  const rounded = Number(value.toPrecision(6));
  return Math.abs(rounded) < 1e-3 ? rounded.toExponential() : `${rounded}`;
}

/**
 * Returns about `wanted` tick values between `low` and `high`. The step between ticks is 1, 2 or 5 times a power of
 * ten, and at least `minStep`.
 */
export function ticks(low: number, high: number, wanted = 6, minStep = 0): number[] {
  if (!(high > low) || !Number.isFinite(high - low)) return [low];
  const rough = Math.max((high - low) / Math.max(1, wanted), minStep);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * [1, 2, 5, 10].find((times) => times * power >= rough * (1 - 1e-9))!;
  const found: number[] = [];
  for (let times = Math.ceil(low / step); times * step <= high * (1 + 1e-12); times++) {
    found.push(Number((times * step).toPrecision(12)));
  }
  return found.length === 0 ? [low] : found;
}

/** Returns about `wanted` powers of ten between `low` and `high`, which must both be positive. */
export function powersOfTen(low: number, high: number, wanted = 6): number[] {
  return ticks(Math.log10(low), Math.log10(high), wanted, 1).map((power) => 10 ** power);
}
