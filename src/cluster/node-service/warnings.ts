/** Warnings about environment variables that are allowed, but probably do not do what their author meant. */
import { distance } from 'fastest-levenshtein';
import { nearest, quoted } from '../../base/text/index.ts';
import { isServiceLink } from '../transport/address.ts';

type Environment = Readonly<Record<string, unknown>>;

/** Variables of other programs that look like typos of ours. npm sets NODE. */
const UNRELATED = ['NODE', 'NODEJS', 'FLAVOR', 'FACTORY', 'SPEED', 'SED'];
/** Two edits turn a shorter name into another word, such as FACTOR into FAVOR. */
const MIN_LENGTH_FOR_TWO_EDITS = 7;

/** Yields a warning for each variable whose name is close to a known one that is not set. It contains no value. */
export function* findNearMisses(
  environment: Environment,
  known: readonly string[],
): Generator<string> {
  for (const name of listNames(environment)) {
    if (known.includes(name)) continue;
    const upper = name.toUpperCase();
    const meant = nearest(upper, known);
    if (meant === null || environment[meant] !== undefined || !isTypo(upper, meant)) continue;
    if (environment[name] !== undefined && !isServiceLink(environment[name]))
      yield `${name} is ignored: if it is meant for Gossip, rename it to ${meant}`;
  }
}

/** Yields a warning if a variable for which any text but `False` is true, as in the original, is not `True` either. */
export function* findUnclearBoolean(
  name: string,
  text: string | undefined,
  effect: string,
): Generator<string> {
  if (text !== undefined && !/^(true|false)$/i.test(text))
    yield `${name} is ${quoted(text)}, which counts as True, so ${effect}: set it to True or False, without quotes, spaces or line breaks`;
}

function listNames(environment: Environment): string[] {
  try {
    return Object.keys(environment);
  } catch {
    // Deno's --allow-env=NAME,… permits reading variables, but not listing them.
    return [];
  }
}

function isTypo(name: string, meant: string): boolean {
  if (UNRELATED.includes(name)) return false;
  // Swapped letters would count as two edits.
  if (sortLetters(name) === sortLetters(meant)) return true;
  const maxEdits = meant.length < MIN_LENGTH_FOR_TWO_EDITS ? 1 : 2;
  // Another initial makes another word: GRPC_HOST is no typo of GRPC_PORT.
  return initialsOf(name) === initialsOf(meant) && distance(name, meant) <= maxEdits;
}

function splitWords(name: string): string[] {
  return name.split(/[\W_]/);
}

function sortLetters(name: string): string {
  return [...splitWords(name).join('')].sort().join('');
}

function initialsOf(name: string): string {
  return splitWords(name)
    .map((word) => word[0])
    .join('');
}
