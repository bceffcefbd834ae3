/** Schemas for numbers with a unit. The parser is separate, in units.ts, so that it can be loaded without zod. */
import * as z from 'zod';
import { amountText, type Dimension, parseAmount, unitsOf } from './units.ts';

const EXAMPLES = { duration: '50ms or 30s', size: '200B or 128KiB', rate: '20Mbit' } as const;

const NO_UNIT = 'it must be a number with a unit: add a unit, as in 50ms, 200B or 20Mbit';

/** The range of an amount, in microseconds, bytes or bits per second. */
interface AmountRange {
  readonly least: number;
  readonly most: number;
}

/**
 * Validates a string as an amount with a unit, within a range. Returns null if it is valid. Otherwise, returns a
 * message that states the problem and how to fix it.
 */
export function amountProblem(
  text: string,
  dimension: Dimension,
  range: AmountRange,
): string | null {
  const amount = parseAmount(text, dimension);
  const [min, max] = [range.least, range.most].map((bound) => boundText(bound, dimension));
  if (amount !== null && amount >= range.least && amount <= range.most) return null;
  const unit = /^-?[\d.]+ ?(\D+)$/.exec(text.trim())?.[1];
  const isKnown = unit !== undefined && parseAmount(`1${unit}`, dimension) !== null;
  if (amount !== null || isKnown) return `it must be from ${min} to ${max}`;
  const units = unitsOf(dimension).join(', ');
  return /^[\d.]+$/.test(text.trim())
    ? `add a unit (${units}), as in ${EXAMPLES[dimension]}`
    : `it must be a number with a unit (${units}), such as ${EXAMPLES[dimension]}`;
}

function boundText(bound: number, dimension: Dimension): string {
  const isHours = dimension === 'duration' && bound > 0 && bound % 3.6e9 === 0;
  return isHours ? `${bound / 3.6e9}h` : amountText(bound, dimension);
}

/**
 * Returns the schema of a string with a unit. A bare integer is also passed on to `read`, so that `read` can report the
 * missing unit.
 *
 * @param read returns the canonical form of the value, or reports a problem through its callback
 */
export function withUnit(read: (text: string, reject: (problem: string) => never) => string) {
  return z.union([z.int(), z.string().max(1000)], NO_UNIT).transform((input, context) =>
    read(String(input), (message) => {
      context.issues.push({ code: 'custom', input, message });
      return z.NEVER;
    }),
  );
}

/**
 * Returns the schema of an amount with a unit, such as "50ms". The schema outputs the amount in the canonical form that
 * `amountText` produces. It also accepts each string in `keywords`, and outputs it unchanged.
 */
export function amountIn(dimension: Dimension, range: AmountRange, ...keywords: string[]) {
  return withUnit((text, reject) => {
    if (keywords.includes(text)) return text;
    const problem = amountProblem(text, dimension, range);
    return problem === null
      ? amountText(parseAmount(text, dimension)!, dimension)
      : reject(problem);
  });
}
