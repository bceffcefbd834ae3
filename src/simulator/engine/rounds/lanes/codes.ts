import { RANDOM_START_MAXIMUM } from '../../../../node/defaults.ts';
import type { HostConfiguration } from '../../../model/configuration.ts';
import { computeRunStart } from '../../../model/node/progress.ts';

/** The encoded start values of a run. */
export interface CodedStart {
  /** The code of each node's start value. */
  readonly codes: Uint32Array;
  /** The greatest code, which all nodes hold once the run has converged. */
  readonly final: number;
  /** Number of nodes that hold the final code at the start. */
  readonly holding: number;
}

/**
 * Maps a simulation's start values to integer codes. The codes are ordered so that both nodes of an exchange keep the
 * greater code, whether the aggregate is the minimum or the maximum.
 */
export interface Codes {
  /** The value that each code stands for. */
  readonly values: Float64Array;
  /**
   * Returns the encoded start values of a repetition (1-based). If all repetitions have the same start values, always
   * returns the same object.
   */
  begin(repetition: number): CodedStart;
}

/**
 * The maximum number of distinct start values that are encoded by their rank in sorted order. With more values,
 * computing the ranks takes more time than the WebAssembly kernel saves.
 */
const MAX_RANKS = 2 ** 16;

/**
 * Creates the integer codes for the start values of a minimum or maximum aggregate. Returns null if the start values
 * include -0. Also returns null if they must be encoded by rank, but more than `MAX_RANKS` of them are distinct.
 */
export function createCodes(configuration: HostConfiguration): Codes | null {
  const { start, aggregate, redraw } = configuration;
  const isDrawn = start.kind === 'random' || start.kind === 'source';
  const getStartValues = (repetition: number) => computeRunStart(configuration, repetition).values;
  const first = getStartValues(1);
  // Random start values may differ between repetitions, but are always integers from 0 to a known maximum, so give a
  // code to every integer in that range.
  const range = isDrawn
    ? listIntegers(0, start.kind === 'source' ? 1 : RANDOM_START_MAXIMUM)
    : findRange(first);
  const values = range ?? listValues(first);
  if (values === null) return null;
  if (aggregate === 'minimum') values.reverse();
  const ranks = range !== null ? null : new Map(Array.from(values, (value, code) => [value, code]));
  const begin = (repetition: number) => encode(getStartValues(repetition), values[0], ranks);
  if (isDrawn && redraw === 'run') return { values, begin };
  const coded = encode(first, values[0], ranks);
  return { values, begin: () => coded };
}

function listIntegers(min: number, max: number): Float64Array {
  const integers = new Float64Array(max - min + 1);
  for (let index = 0; index < integers.length; index++) integers[index] = min + index;
  return integers;
}

/**
 * Lists all integers from the smallest to the largest start value. Returns null if a start value is not an integer, or
 * if the range has more integers than there are nodes.
 */
function findRange(start: Float64Array): Float64Array | null {
  let min = start[0];
  let max = min;
  for (let node = 0; node < start.length; node++) {
    const value = start[node];
    if (!Number.isSafeInteger(value) || Object.is(value, -0)) return null;
    if (value < min) min = value;
    if (value > max) max = value;
  }
  return max - min < start.length ? listIntegers(min, max) : null;
}

/**
 * Lists the distinct start values in ascending order. Returns null if they include -0, or if there are more than
 * `MAX_RANKS` of them.
 */
function listValues(start: Float64Array): Float64Array | null {
  if (start.some((value) => Object.is(value, -0))) return null;
  const distinct = new Set<number>();
  for (const value of start) if (distinct.add(value).size > MAX_RANKS) return null;
  return Float64Array.from(distinct).sort();
}

/**
 * Encodes start values. If `ranks` is given, a value's code is looked up there. Otherwise, the code is the value's
 * distance from `origin`, which is the value that has code 0.
 */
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
