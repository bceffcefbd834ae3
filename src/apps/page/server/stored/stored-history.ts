import { roundsOf } from '../../../../analysis/results/index.ts';
import { inputError } from '../../../../base/errors/index.ts';
import {
  changesKey,
  historyKey,
  type RunPlace,
  type Storage,
} from '../../../../simulation/storage/index.ts';
import { tooLarge } from './refusals.ts';

/** The stored rounds of a run. */
export interface StoredHistory {
  /** The numbers of the nodes, ascending. */
  readonly numbers: readonly number[];
  /** The values of all nodes at the start and after each round. */
  readonly values: readonly Float64Array[];
}

/** Maximum size of an object in bytes. Parsing it blocks the server. */
const LARGEST = 64 * 2 ** 20;
/** Maximum number of values, of 8 bytes each. Objects can be much smaller, since they contain only changes. */
const MOST_VALUES = 2 ** 24;

/** Returns the possible keys of a run's history. */
export function historyKeys(place: RunPlace): string[] {
  return [historyKey(place), changesKey(place)];
}

/**
 * Reads the history under the first existing key; null if there is none. Throws GossipError `input` if it is invalid,
 * and ConnectError if it is too large.
 */
export async function readStoredHistory(
  storage: Storage,
  keys: readonly string[],
): Promise<StoredHistory | null> {
  for (const key of keys) {
    const bytes = await storage.get(key);
    if (bytes === null) continue;
    if (bytes.length > LARGEST) {
      throw tooLarge(
        `${key} has ${bytes.length} bytes: at most ${LARGEST} can be read, so this run cannot be shown unless it can be played again`,
      );
    }
    const place = `${storage.describe()}/${key}`;
    const rounds = roundsOf(key, new TextDecoder().decode(bytes));
    const nodes = Object.keys(rounds?.[0]?.nodes ?? {}).length;
    if (rounds !== null && rounds.length * nodes > MOST_VALUES) {
      throw tooLarge(
        `${key} has ${rounds.length} rounds of ${nodes} nodes: at most ${MOST_VALUES} values can be read, so this run cannot be shown unless it can be played again`,
      );
    }
    return historyOf(rounds, place);
  }
  return null;
}

function historyOf(rounds: ReturnType<typeof roundsOf>, place: string): StoredHistory {
  const refuse = (why: string) => inputError(`${place}: invalid run history: ${why}`);
  if (rounds === null || rounds.length === 0) throw refuse('it has no rounds');
  const numbers = Object.keys(rounds[0].nodes).map(Number);
  numbers.sort((a, b) => a - b);
  const nodes = new Map(numbers.map((number, node) => [`${number}`, node]));
  const now = new Float64Array(numbers.length).fill(Number.NaN);
  const values = rounds.map(({ round, nodes: held }, index) => {
    if (round !== index) throw refuse(`expected round ${index}, but found ${round}`);
    for (const [number, value] of Object.entries(held)) {
      const node = nodes.get(number);
      if (node === undefined || typeof value !== 'number') {
        throw refuse(`round ${index} has an invalid value or node: ${number.slice(0, 20)}`);
      }
      now[node] = value;
    }
    return now.slice();
  });
  return { numbers, values };
}
