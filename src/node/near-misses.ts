/** Finds environment variables whose names look like typos of ours. */
import { distance } from 'fastest-levenshtein';
import { inputError } from '../base/errors/index.ts';
import { nearest } from '../base/text/index.ts';
import { isServiceLink } from '../server/address.ts';

type Environment = Readonly<Record<string, unknown>>;

/** Variables of other programs that look like typos of ours. npm sets NODE. */
const UNRELATED = [
  'NODE',
  'NODEJS',
  'FLAVOR',
  'FACTORY',
  'SPEED',
  'SED',
  'PR_TOKEN',
  'TAG',
  'ZONES',
];
/** Two edits turn a shorter name into another word, such as FACTOR into FAVOR. */
const MIN_LENGTH_FOR_TWO_EDITS = 7;

/** Without one of these, a node would run another algorithm than intended, lose its entries, or be open to anyone. */
const CRITICAL = [
  'ALGORITHM',
  'FACTOR',
  'PRIOR_PARTNER_FACTOR',
  'WEIGHTING_PARAM_A',
  'FAVOR',
  'PARAMETERS',
  'STATE_FILE',
  'GOSSIP_TOKEN',
  'PEER_TOKEN',
  'REQUIRE_TOKEN',
];

/**
 * Throws GossipError `input` for a near miss of the algorithm, a parameter, the state's file or a token. Only Gossip's own programs call
 * this: the environment of an embedded node belongs to another program.
 *
 * @param known the variables that the caller reads
 */
export function rejectNearMisses(environment: Environment, known: readonly string[]): void {
  for (const { name, meant } of findNearMisses(environment, known)) {
    if (!CRITICAL.includes(meant)) continue;
    throw inputError(`${name} looks like ${meant}, which is not set: rename it, or unset it`);
  }
}

/** Returns a warning for each near miss. It contains no value. */
export function describeNearMisses(environment: Environment, known: readonly string[]): string[] {
  return [...findNearMisses(environment, known)].map(
    ({ name, meant }) => `${name} is ignored: if it is meant for Gossip, rename it to ${meant}`,
  );
}

/** Yields each variable whose name is close to a known one that is not set. */
function* findNearMisses(
  environment: Environment,
  known: readonly string[],
): Generator<{ name: string; meant: string }> {
  for (const name of listNames(environment)) {
    if (known.includes(name)) continue;
    const upper = name.toUpperCase();
    const meant = nearest(upper, known);
    if (meant === null || environment[meant] !== undefined || !isTypo(upper, meant)) continue;
    if (environment[name] !== undefined && !isServiceLink(environment[name])) yield { name, meant };
  }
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
