import { createInterface } from 'node:readline/promises';
import { Option } from 'commander';
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { deriveKey, Purpose, seedWords, unit } from '../../../base/random/index.ts';
import {
  type Family,
  type FamilyParameters,
  getParameterTraits,
  type ParameterType,
} from '../../../graph/generators/index.ts';
import { RANGE } from '../../../simulation/requests/lists.ts';
import { toFlag } from '../../../simulation/requests/to-flags.ts';
import { toBoolean } from '../flags/flags.ts';

/** A parameter of a graph family, with its command-line option. */
export interface ParameterFlag {
  readonly name: string;
  readonly option: Option;
  readonly type: ParameterType;
  /** Whether the parameter is required, because the family has no default for it. */
  readonly isNeeded: boolean;
}

/** The placeholder that the help shows for a value of each type. */
const VALUES = { boolean: ' [true|false]', text: ' <text>', integer: ' <n>', real: ' <x>' };

/** Returns the flags of a family's parameters. The parameter `newEdges` has the flag --new-edges. */
export function parameterFlags({ parameters }: Family): ParameterFlag[] {
  return Object.entries(parameters.shape).map(([name, schema]) => {
    const { type, description, isNeeded, fallback } = getParameterTraits(schema);
    const about = fallback === undefined ? description : `${description} (default: ${fallback})`;
    const option = new Option(toFlag(name) + VALUES[type], about);
    return { name, type, isNeeded, option };
  });
}

/** The parameters from the command line, by name. Each is a string, or true for a flag without a value. */
export type GivenParameters = Readonly<Record<string, string | true | undefined>>;

/** The input and output streams for prompting the user. */
export interface PromptStreams {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
}

/** Returns the streams of the terminal, or null if the process is not interactive. */
export function terminalStreams(): PromptStreams | null {
  const { stdin, stderr } = process;
  return stdin.isTTY && stderr.isTTY ? { input: stdin, output: stderr } : null;
}

/**
 * Prompts the user for any required parameters of a graph family that were not given.
 *
 * @throws GossipError `input` that names the first missing flag, if there is no terminal to prompt on
 */
export async function promptForMissing(
  flags: readonly ParameterFlag[],
  given: GivenParameters,
  streams: PromptStreams | null,
): Promise<GivenParameters> {
  const missing = flags.filter(({ name, isNeeded }) => isNeeded && given[name] === undefined);
  if (missing.length === 0) return given;
  if (streams === null) {
    const [{ name, option }] = missing;
    throw inputError(msg`${setting(name)} is missing: ${option.description}`);
  }
  const answers: Record<string, string> = {};
  const terminal = createInterface(streams);
  try {
    for (const { name, option } of missing) {
      const answer = await terminal.question(`${name} (${option.description}): `);
      answers[name] = answer.trim();
    }
  } finally {
    terminal.close();
  }
  return { ...given, ...answers };
}

/** The parsed value of --count. It asks for `sets` parameter sets, and `graphs` graphs for each set. */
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
 * Parses --count. N means N graphs, and MxN means N graphs for each of M parameter sets. The prefix K/ keeps only K of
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
 * ranges but no lists, `--count N` means N parameter sets with one graph each.
 *
 * @throws GossipError `input` that names the flag, if a value is invalid or the length of a list contradicts --count
 */
export function parameterSets(
  flags: readonly ParameterFlag[],
  given: GivenParameters,
  count: Count,
  seed: number,
): FamilyParameters[] {
  const sweeps = flags
    .filter(({ name }) => given[name] !== undefined)
    .map((flag) => parseSweep(flag, given[flag.name]!));
  const lists = sweeps.filter(({ values }) => values.length > 1);
  const varies = lists.length > 0 || sweeps.some(({ range }) => range !== null);
  const { sets, graphs } =
    count.sets === null && varies && lists.length === 0 ? { sets: count.graphs, graphs: 1 } : count;
  const length = sets ?? lists[0]?.values.length ?? 1;
  const wrong = lists.find(({ values }) => values.length !== length);
  if (wrong !== undefined) {
    throw inputError(
      msg`${setting(wrong.flag.name)} has ${wrong.values.length} values for ${length} parameter sets: give one value per set`,
    );
  }
  const key = deriveKey([Purpose.graph, ...seedWords(seed), PARAMETER_STREAM]);
  return Array.from({ length }, (_, set) =>
    Object.fromEntries(
      sweeps.map(({ flag, values, range }, position) => {
        if (range === null) return [flag.name, values[values.length === 1 ? 0 : set]];
        const share = range.isDrawn
          ? unit(key.k0, key.k1, set, position)
          : length === 1
            ? 0
            : set / (length - 1);
        return [flag.name, interpolate(range, share, flag.type === 'integer')];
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
  readonly flag: ParameterFlag;
  readonly values: readonly FamilyParameters[string][];
  readonly range: Range | null;
}

function parseSweep(flag: ParameterFlag, text: string | true): Sweep {
  const { type, name } = flag;
  const wrong = (right: string) =>
    inputError(msg`${setting(name)} ${String(text)}: it must be ${right}`);
  if (type === 'text') return { flag, values: [String(text)], range: null };
  if (type === 'boolean') {
    const value = toBoolean(String(text));
    if (typeof value !== 'boolean') throw wrong('true or false');
    return { flag, values: [value], range: null };
  }
  const range = RANGE.exec(String(text));
  const texts = range === null ? String(text).split(',') : [range[1], range[2]];
  const values = texts.map(Number);
  // Number('') is 0, so empty items need a separate check.
  if (values.some((value) => !Number.isFinite(value)) || texts.some((item) => item.trim() === ''))
    throw wrong(
      'a number, a list such as 1,2,3, a range such as 1..10, or a range with a trailing "?" such as "1..10?", which draws a random value',
    );
  if (range === null) return { flag, values, range: null };
  return { flag, values: [], range: { from: values[0], to: values[1], isDrawn: range[3] === '?' } };
}

/** Interpolates within a range. Rounds to ten digits, so that the result is 1.1 and not 1.1000000000000001. */
function interpolate({ from, to, isDrawn }: Range, share: number, isInteger: boolean): number {
  if (!isInteger) return Number((from + (to - from) * share).toPrecision(10));
  if (!isDrawn) return Math.round(from + (to - from) * share);
  // Round down instead of to the nearest integer, so that all integers in the range are equally likely, including both
  // ends.
  return Math.min(from, to) + Math.floor((Math.abs(to - from) + 1) * share);
}
