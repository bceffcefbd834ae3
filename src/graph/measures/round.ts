/** A table lookup is several times faster than the `**` operator. */
const POWERS_OF_TEN = Float64Array.from({ length: 16 }, (_, exponent) => 10 ** exponent);

/**
 * Rounds a value to a number of decimals as Python's round() does: to the decimal nearest to the exact binary value,
 * with ties going to the even digit.
 *
 * @param decimals an integer from 0 to 15, or null to return the value unchanged
 */
export function roundTo(value: number, decimals: number | null): number {
  if (decimals === null) return value;
  const scale = POWERS_OF_TEN[decimals];
  const scaled = value * scale;
  const floor = Math.floor(scaled);
  const fraction = scaled - floor;
  // If the fraction is far from 0.5, the rounding error in `scaled` cannot change the result.
  if (Math.abs(scaled) < 1e9 && Math.abs(fraction - 0.5) > 1e-6) {
    return (fraction < 0.5 ? floor : floor + 1) / scale;
  }
  // The value is close to halfway between two results. It is exactly halfway only if it is an odd multiple of
  // 2^-(decimals + 1). In that case `scaled` is exact, so round to the even digit.
  if (Math.abs((value * 2 ** (decimals + 1)) % 2) === 1) {
    return (floor % 2 === 0 ? floor : floor + 1) / scale;
  }
  return Math.abs(value) < 1e21 ? Number(value.toFixed(decimals)) : value;
}
