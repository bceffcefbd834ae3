/** Parses and formats human-readable durations, sizes and rates, such as 50ms, 128KiB and 20Mbit. */

/**
 * The multiplier that converts each unit to its base unit. The base units are microseconds, bytes, and bits per second.
 * Decimal units are listed before binary units, and each group is in ascending order.
 */
const UNITS = {
  duration: { us: 1, ms: 1e3, s: 1e6, min: 6e7, h: 3.6e9 },
  size: { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30 },
  rate: { bit: 1, kbit: 1e3, Mbit: 1e6, Gbit: 1e9 },
} as const;

/** The kind of quantity that a unit measures: a duration, a size or a rate. */
export type Dimension = keyof typeof UNITS;

/** Alternative spellings of units. Those that could mean bits or bytes, such as Mb, are deliberately left out. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ...Object.entries({ µs: 'us', μs: 'us', m: 'min', KB: 'kB', Kbit: 'kbit' }),
  ...Object.entries({ bps: 'bit', kbps: 'kbit', Kbps: 'kbit', Mbps: 'Mbit', Gbps: 'Gbit' }),
]);

/**
 * The multipliers of all units that are accepted as input. In addition to `UNITS`, these include `ns` (as in Go
 * durations) and binary rates such as `Kibit` (as in the Shadow network simulator). The additional units never appear
 * in output.
 */
const READABLE: Readonly<Record<Dimension, Readonly<Record<string, number>>>> = {
  duration: { ...UNITS.duration, ns: 1e-3 },
  size: UNITS.size,
  rate: { ...UNITS.rate, Kibit: 2 ** 10, Mibit: 2 ** 20, Gibit: 2 ** 30 },
};

/** Returns the units of a dimension. */
export function unitsOf(dimension: Dimension): string[] {
  return Object.keys(UNITS[dimension]);
}

/**
 * Parses a number with a unit. The unit may be omitted only for 0. A duration may combine several units in descending
 * order, as in Go: 1m30s.
 *
 * Returns null if the string is invalid, or if a nonzero amount would round to 0.
 *
 * @returns the amount as an integer number of microseconds, bytes or bits per second
 */
export function parseAmount(text: string, dimension: Dimension): number | null {
  const factors = READABLE[dimension];
  const terms = dimension === 'duration' ? text.trim().split(/(?<=[a-z])(?=\.?\d)/) : [text.trim()];
  let sum = 0;
  let previous = Infinity;
  for (const term of terms) {
    const [, digits, written] = /^(\d+(?:\.\d*)?|\.\d+) ?([^\d\s.]*)$/.exec(term) ?? [];
    if (digits === undefined) return null;
    if (written === '') return terms.length === 1 && Number(digits) === 0 ? 0 : null;
    const unit = SPELLINGS.get(written) ?? written.replace(/(?<=bit)\/s$/, '');
    if (!Object.hasOwn(factors, unit) || factors[unit] >= previous) return null;
    previous = factors[unit];
    sum += Number(digits) * previous;
  }
  const amount = Math.round(sum);
  return Number.isSafeInteger(amount) && (amount > 0 || sum === 0) ? amount : null;
}

/** Converts a duration that is known to be valid, such as one from a validated spec, to microseconds. */
export function microseconds(duration: number | string): number {
  return parseAmount(String(duration), 'duration')!;
}

/** Converts a size that is known to be valid, such as one from a validated spec, to bytes. */
export function sizeInBytes(size: string): number {
  return parseAmount(size, 'size')!;
}

/** Formats a time in microseconds as a duration, rounded to whole microseconds. */
export function durationText(time: number): string {
  return amountText(Math.round(time), 'duration');
}

/**
 * Formats an amount from `parseAmount` in its canonical form. Equal amounts must produce equal strings, because
 * simulation ids are derived from these strings.
 */
export function amountText(amount: number, dimension: Dimension): string {
  if (dimension === 'duration') {
    return amount >= 1e6 && amount % 1e3 === 0 ? `${amount / 1e6}s` : `${amount / 1e3}ms`;
  }
  const whole = Object.entries(UNITS[dimension])
    .filter(([, factor]) => factor === 1 || (amount > 0 && amount % factor === 0))
    .sort(([, factor], [, other]) => other - factor);
  return `${amount / whole[0][1]}${whole[0][0]}`;
}
