/** Durations, sizes and rates, as people write them: 50ms, 128KiB, 20Mbit. */

/** Factors by unit, ascending within each system. The base units are microseconds, bytes, and bits per second. */
const UNITS = {
  duration: { us: 1, ms: 1e3, s: 1e6, min: 6e7, h: 3.6e9 },
  size: { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30 },
  rate: { bit: 1, kbit: 1e3, Mbit: 1e6, Gbit: 1e9 },
} as const;

/** What a number with a unit measures. */
export type Dimension = keyof typeof UNITS;

/** Other common spellings. Those that could mean bits or bytes, such as Mb, are missing on purpose. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ...Object.entries({ µs: 'us', μs: 'us', m: 'min', KB: 'kB', Kbit: 'kbit' }),
  ...Object.entries({ bps: 'bit', kbps: 'kbit', Kbps: 'kbit', Mbps: 'Mbit', Gbps: 'Gbit' }),
]);

/** The factors of all units that are read. Go's `ns` and Shadow's binary rates are never written. */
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
 * Parses a number with a unit. Only 0 needs none. A duration may have several in descending order, as Go writes them: 1m30s.
 *
 * @returns whole microseconds, bytes or bits per second; null if the text is no such amount, or rounds to 0
 */
export function amountOf(text: string, dimension: Dimension): number | null {
  const factors = READABLE[dimension];
  const terms = dimension === 'duration' ? text.trim().split(/(?<=[a-z])(?=\.?\d)/) : [text.trim()];
  let [sum, previous] = [0, Infinity];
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

/** Returns the microseconds of a duration that is known to be valid, such as one of a parsed spec. */
export function microseconds(duration: number | string): number {
  return amountOf(String(duration), 'duration')!;
}

/** Returns the text of a time in microseconds, which is rounded to whole ones. */
export function durationText(time: number): string {
  return amountText(Math.round(time), 'duration');
}

/** Returns the one text of an amount of `amountOf`. Equal amounts have equal texts, which are part of ids. */
export function amountText(amount: number, dimension: Dimension): string {
  if (dimension === 'duration') {
    return amount >= 1e6 && amount % 1e3 === 0 ? `${amount / 1e6}s` : `${amount / 1e3}ms`;
  }
  const whole = Object.entries(UNITS[dimension])
    .filter(([, factor]) => factor === 1 || (amount > 0 && amount % factor === 0))
    .sort(([, one], [, other]) => other - one);
  return `${amount / whole[0][1]}${whole[0][0]}`;
}
