import type { HostConfiguration } from '../../../model/configuration.ts';
import { beginningOf } from '../../../model/node/progress.ts';
import { RANDOM_START_MAXIMUM } from '../../../model/node/start.ts';

/** The start of a run. */
export interface CodedStart {
  /** The codes of the nodes. */
  readonly codes: Uint32Array;
  /** The greatest of them, which all nodes hold in the end. */
  readonly final: number;
  /** Number of nodes that hold it at the start. */
  readonly holding: number;
}

/** Numbers for the start values of a simulation. In each exchange, the greater code wins. */
export interface Codes {
  /** The values by code. */
  readonly values: Float64Array;
  /** Returns the start of a repetition (from 1): the same object for all repetitions if they have the same values. */
  begin(repetition: number): CodedStart;
}

/** Ranking more different values than this takes longer than the kernel saves. */
const MOST_RANKS = 2 ** 16;

/** Creates the codes for a minimum or maximum; null if the start values are too many to rank, or include -0. */
export function createCodes(configuration: HostConfiguration): Codes | null {
  const { start, aggregate, redraw } = configuration;
  const isDrawn = start.kind === 'random' || start.kind === 'source';
  const startOf = (repetition: number) => beginningOf(configuration, repetition).values;
  const first = startOf(1);
  // Drawn values are the integers from 0, and each repetition may have others.
  const range = isDrawn
    ? listIntegers(0, start.kind === 'source' ? 1 : RANDOM_START_MAXIMUM)
    : findRange(first);
  const values = range ?? listValues(first);
  if (values === null) return null;
  if (aggregate === 'minimum') values.reverse();
  const ranks = range !== null ? null : new Map(Array.from(values, (value, code) => [value, code]));
  const begin = (repetition: number) => encode(startOf(repetition), values[0], ranks);
  if (isDrawn && redraw === 'run') return { values, begin };
  const coded = encode(first, values[0], ranks);
  return { values, begin: () => coded };
}

function listIntegers(least: number, most: number): Float64Array {
  const integers = new Float64Array(most - least + 1);
  for (let index = 0; index < integers.length; index++) integers[index] = least + index;
  return integers;
}

/** Lists the integers from the least to the greatest start value; null if one is no integer, or if they outnumber the nodes. */
function findRange(start: Float64Array): Float64Array | null {
  let least = start[0];
  let most = least;
  for (let node = 0; node < start.length; node++) {
    const value = start[node];
    if (!Number.isSafeInteger(value) || Object.is(value, -0)) return null;
    if (value < least) least = value;
    if (value > most) most = value;
  }
  return most - least < start.length ? listIntegers(least, most) : null;
}

/** Lists the different start values in ascending order; null as for createCodes. */
function listValues(start: Float64Array): Float64Array | null {
  if (start.some((value) => Object.is(value, -0))) return null;
  const different = new Set<number>();
  for (const value of start) if (different.add(value).size > MOST_RANKS) return null;
  return Float64Array.from(different).sort();
}

/** Returns the codes of values: their ranks if these are given, otherwise their distances from the value of code 0. */
function encode(
  values: Float64Array,
  origin: number,
  ranks: ReadonlyMap<number, number> | null,
): CodedStart {
  const codes = new Uint32Array(values.length);
  let final = 0;
  let holding = 0;
  for (let node = 0; node < values.length; node++) {
    const code = ranks === null ? Math.abs(values[node] - origin) : ranks.get(values[node])!;
    codes[node] = code;
    if (code > final) {
      final = code;
      holding = 0;
    }
    if (code === final) holding++;
  }
  return { codes, final, holding };
}
