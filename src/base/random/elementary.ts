/**
 * Deterministic logarithm, exponential and power functions. They use only addition, multiplication and division, whose
 * results IEEE 754 specifies exactly. The results of the `Math` functions may differ between JavaScript engines, so a
 * random graph that was generated with `Math` would not be reproducible.
 */

const number = new Float64Array(1);
const words = new Uint32Array(number.buffer);
/** The index of the 32-bit word that holds a double's exponent: 1 on little-endian machines. */
const HIGH = new Uint8Array(Uint32Array.of(1).buffer)[0];

/**
 * ln 2, split into a high part and a low part. The high part ends in 20 zero bits, so multiplying it by the exponent of
 * a double causes no rounding error.
 */
const LN2_HIGH = 0.6931471803691238;
const LN2_LOW = 1.9082149292705877e-10;
const MAX_TERMS = 14;

/** Computes the natural logarithm, with a relative error of about 1e-15; -Infinity for 0, NaN for negative numbers. */
export function log(x: number): number {
  if (!(x > 0) || x === Infinity) return x === 0 ? -Infinity : x > 0 ? x : Number.NaN;
  number[0] = x < 2 ** -1022 ? x * 2 ** 54 : x;
  const high = words[HIGH];
  let exponent = (high >>> 20) - (x < 2 ** -1022 ? 1077 : 1023);
  words[HIGH] = (high & 0xfffff) | 0x3ff00000;
  let fraction = number[0];
  if (fraction > Math.SQRT2) {
    fraction /= 2;
    exponent++;
  }
  // ln f = 2 artanh(s), where s = (f - 1) / (f + 1) and |s| is at most 0.172 here.
  const s = (fraction - 1) / (fraction + 1);
  const z = s * s;
  const series =
    1 / 3 + z * (1 / 5 + z * (1 / 7 + z * (1 / 9 + z * (1 / 11 + z * (1 / 13 + z * tail(z))))));
  return exponent * LN2_HIGH + (exponent * LN2_LOW + 2 * s * z * series + 2 * s);
}

/**
 * Computes e^x, with a relative error of about 1e-15. Returns 0 for x below about -745, and Infinity for x above about
 * 709.7.
 */
export function exp(x: number): number {
  if (Number.isNaN(x) || x > 709.78) return x > 0 ? Infinity : Number.NaN;
  if (x < -745.2) return 0;
  const exponent = Math.round(x / Math.LN2);
  const rest = x - exponent * LN2_HIGH - exponent * LN2_LOW;
  let sum = 1;
  for (let term = MAX_TERMS; term >= 1; term--) sum = 1 + (rest / term) * sum;
  // Multiply in two steps, because 2^exponent itself may be out of range.
  const half = exponent >> 1;
  return sum * powerOfTwo(half) * powerOfTwo(exponent - half);
}

/** Raises a positive number to any power. */
export function pow(base: number, exponent: number): number {
  return exponent === 0 ? 1 : exp(exponent * log(base));
}

/** Coefficients of Lanczos' approximation, for g = 7. */
const LANCZOS = [
  676.5203681218851, -1259.1392167224028, 771.3234287776531, -176.6150291621406, 12.507343278686905,
  -0.13857109526572012, 9.984369578019572e-6, 1.5056327351493116e-7,
];

/** Computes the gamma function for x ≥ 1, with a relative error of about 1e-14 for small x. */
export function gamma(x: number): number {
  const base = x + 6.5;
  const sum = LANCZOS.reduce((all, term, index) => all + term / (x + index), 0.9999999999998099);
  return Math.sqrt(2 * Math.PI) * pow(base, x - 0.5) * exp(-base) * sum;
}

/** Evaluates the higher-order terms of the series in `log`, starting with the term whose coefficient is 1 / 15. */
function tail(z: number): number {
  return 1 / 15 + z * (1 / 17 + z * (1 / 19 + z / 21));
}

function powerOfTwo(exponent: number): number {
  words[HIGH] = (exponent + 1023) << 20;
  words[1 - HIGH] = 0;
  return number[0];
}
