const MINUS = 45;
const POINT = 46;
const ZERO = 48;
/** An integer below this limit stays exact when another digit is appended. */
const APPEND_LIMIT = 9e14;

/**
 * Parses a decimal such as -0.25 from ASCII codes, with the same result as `Number`. This function exists because
 * reading a weighted edge list takes twice as long with `Number`.
 *
 * @returns NaN if the text is not a plain decimal, or has more than 15 digits before the point, or more than 22 digits
 * after the point
 */
export function parseDecimal(codes: Uint8Array, start: number, end: number): number {
  const isNegative = codes[start] === MINUS;
  // The number is (digits + rest / scale) / divisor. `rest` holds the trailing digits that do not fit in `digits`.
  let digits = 0;
  let divisor = 0;
  let rest = 0;
  let scale = 1;
  for (let at = isNegative ? start + 1 : start; at < end; at++) {
    const digit = codes[at] - ZERO;
    if (codes[at] === POINT && divisor === 0) divisor = 1;
    else if (digit < 0 || digit > 9) return Number.NaN;
    else if (digits < APPEND_LIMIT) {
      digits = 10 * digits + digit;
      divisor *= 10;
    } else {
      rest = 10 * rest + digit;
      scale *= 10;
    }
  }
  const isPlain = divisor === 0 ? scale === 1 && codes[end - 1] !== MINUS : divisor > 1;
  if (!isPlain || divisor * scale > 1e22) return Number.NaN;
  // `digits` and `divisor` are both exact, so their quotient is correctly rounded. If some digits did not fit in
  // `digits`, add their value, and also compensate for the rounding error of the division.
  let value = digits / (divisor || 1);
  if (rest > 0) value += (remainder(digits, value, divisor) + rest / scale) / divisor;
  return isNegative ? -value : value;
}

/** Returns dividend - quotient * divisor exactly, by splitting both factors into halves (Dekker 1971). */
function remainder(dividend: number, quotient: number, divisor: number): number {
  const a = upperHalf(quotient);
  const b = upperHalf(divisor);
  const product = quotient * divisor;
  const lost =
    a * b - product + a * (divisor - b) + (quotient - a) * b + (quotient - a) * (divisor - b);
  return dividend - product - lost;
}

function upperHalf(number: number): number {
  const scaled = 134_217_729 * number;
  return scaled - (scaled - number);
}
