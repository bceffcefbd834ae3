/** Expands lists and ranges of a graph family's parameters into the parameters of each graph. */

import { inputError, msg, setting } from '../../base/errors/index.ts';
import { deriveKey, Purpose, seedWords, unit } from '../../base/random/index.ts';
import { toBoolean } from '../../base/text/index.ts';
import {
  type Family,
  type FamilyParameters,
  getParameterTraits,
  type ParameterType,
} from '../../graph/generators/index.ts';
import { RANGE } from '../model/notation/lists.ts';

/** The parameters as the user wrote them, by name. Each is a string, or true for a flag without a value. */
export type GivenParameters = Readonly<Record<string, string | true | undefined>>;

/** The parsed value of `count`. It asks for `sets` parameter sets, and `graphs` graphs for each set. */
export interface Count {
  readonly sets: number | null;
  readonly graphs: number;
  /** How many of the generated graphs to keep, or null to keep all. */
  readonly keep: number | null;
}

/** The id of the random stream for drawing parameters, which is separate from the streams that generate the graphs. */
const PARAMETER_STREAM = 3;
const MAX_GRAPHS = 100_000;

/**
 * Parses `count`. N means N graphs, and MxN means N graphs for each of M parameter sets. The prefix K/ keeps only K of
 * the graphs.
 */
export function parseCount(text: string): Count {
  const [, keep, sets, graphs] = /^(?:(\d{1,6})\/)?(?:(\d{1,6})x)?(\d{1,6})$/.exec(text) ?? [];
  const parseDigits = (digits: string | undefined) =>
    digits === undefined ? null : Number(digits);
  const count = { sets: parseDigits(sets), graphs: Number(graphs), keep: parseDigits(keep) };
  const total = (count.sets ?? 1) * count.graphs;
  if (total >= 1 && total <= MAX_GRAPHS && count.keep !== 0) return count;
  throw inputError(
    msg`${setting('count')} ${text}: it must be N (N graphs), MxN (M parameter sets with N graphs each), or K/N (generate N graphs and keep the K nearest to the value of ${setting('near')}); the limit is ${MAX_GRAPHS} graphs in total`,
  );
}

/**
 * Returns the parameters of each graph, in order. A numeric parameter may be given as a list (1,2,3), as a range whose
 * values are spread evenly over the parameter sets (1..10), or as a range to draw from at random (1..10?). If there are
 * ranges but no lists, `count: N` means N parameter sets with one graph each.
 *
 * @throws GossipError `input` that names the parameter, if a value is invalid or the length of a list contradicts `count`
 */
export function parameterSets(
  family: Family,
  given: GivenParameters,
  count: Count,
  seed: number,
): FamilyParameters[] {
  const sweeps = Object.entries(family.parameters.shape)
    .filter(([name]) => given[name] !== undefined)
    .map(([name, schema]) =>
      parseSweep(name, getParameterTraits(schema).type, String(given[name])),
    );
  const lists = sweeps.filter(({ values }) => values.length > 1);
  const varies = lists.length > 0 || sweeps.some(({ range }) => range !== null);
  const { sets, graphs } =
    count.sets === null && varies && lists.length === 0 ? { sets: count.graphs, graphs: 1 } : count;
  const length = sets ?? lists[0]?.values.length ?? 1;
  const wrong = lists.find(({ values }) => values.length !== length);
  if (wrong !== undefined) {
    throw inputError(
      msg`${setting(wrong.name)} has ${wrong.values.length} values for ${length} parameter sets: give one value per set`,
    );
  }
  const key = deriveKey([Purpose.graph, ...seedWords(seed), PARAMETER_STREAM]);
  return Array.from({ length }, (_, set) =>
    Object.fromEntries(
      sweeps.map(({ name, type, values, range }, position) => {
        if (range === null) return [name, values[values.length === 1 ? 0 : set]];
        const share = range.isDrawn
          ? unit(key.k0, key.k1, set, position)
          : length === 1
            ? 0
            : set / (length - 1);
        return [name, interpolate(range, share, type === 'integer')];
      }),
    ),
  ).flatMap((parameters) => Array.from({ length: graphs }, () => parameters));
}

interface Range {
  readonly from: number;
  readonly to: number;
  readonly isDrawn: boolean;
}

interface Sweep {
  readonly name: string;
  readonly type: ParameterType;
  readonly values: readonly FamilyParameters[string][];
  readonly range: Range | null;
}

function parseSweep(name: string, type: ParameterType, text: string): Sweep {
  const wrong = (right: string) => inputError(msg`${setting(name)} ${text}: it must be ${right}`);
  if (type === 'text') return { name, type, values: [text], range: null };
  if (type === 'boolean') {
    const value = toBoolean(text);
    if (typeof value !== 'boolean') throw wrong('true or false');
    return { name, type, values: [value], range: null };
  }
  const range = RANGE.exec(text);
  const texts = range === null ? text.split(',') : [range[1], range[2]];
  const values = texts.map(Number);
  // Number('') is 0, so empty items need a separate check.
  if (values.some((value) => !Number.isFinite(value)) || texts.some((item) => item.trim() === ''))
    throw wrong(
      'a number, a list such as 1,2,3, a range such as 1..10, or a range with a trailing "?" such as "1..10?", which draws a random value',
    );
  if (range === null) return { name, type, values, range: null };
  return {
    name,
    type,
    values: [],
    range: { from: values[0], to: values[1], isDrawn: range[3] === '?' },
  };
}

/** Interpolates within a range. Rounds to ten digits, so that the result is 1.1 and not 1.1000000000000001. */
function interpolate({ from, to, isDrawn }: Range, share: number, isInteger: boolean): number {
  if (!isInteger) return Number((from + (to - from) * share).toPrecision(10));
  if (!isDrawn) return Math.round(from + (to - from) * share);
  // Round down instead of to the nearest integer, so that all integers in the range are equally likely, including both
  // ends.
  return Math.min(from, to) + Math.floor((Math.abs(to - from) + 1) * share);
}
