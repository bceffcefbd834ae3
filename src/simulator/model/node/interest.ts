import { deriveKey, deriveStreamKey, type Key, Purpose, unit } from '../../../base/random/index.ts';
import type { NodeArrays } from './arrays.ts';

/**
 * The rule by which a node loses interest in spreading a rumor (Demers et al., 1987).
 *
 * `after` says which exchanges count toward losing interest: only exchanges in which the other node already knew the
 * rumor (`feedback`), or all exchanges (`blind`). With `feedback`, an exchange that informs the other node resets the
 * count to 0.
 *
 * `by` says when the node loses interest: after `k` counted exchanges (`counter`), or with probability 1 / k after each
 * counted exchange (`coin`).
 */
export interface Interest {
  readonly after: 'feedback' | 'blind';
  readonly by: 'counter' | 'coin';
  /** An integer of at least 1. */
  readonly k: number;
}

/** Tracks which nodes have lost interest in the current run. */
export interface Interests {
  /** Starts a run. `repetition` counts from 1. */
  begin(repetition: number): void;
  /** Returns the key of the random draws that decide whether nodes lose interest in a round. */
  coinsOf(round: number): Key;
  hasLost(node: number): boolean;
  /** Restores a node's interest. */
  restart(node: number): void;
  /**
   * Counts an exchange in which a node sent the rumor as the initiator. `exchange` is the position of the exchange in
   * the round.
   */
  countAsInitiator(node: number, wasNews: boolean, round: number, exchange: number): void;
  /** Records an exchange in which a node sent the rumor as the partner. */
  recordAsPartner(node: number, wasNews: boolean): void;
  /**
   * Finishes a node's round. All exchanges that `recordAsPartner` recorded in this round count as a single exchange. If
   * the rumor was new to at least one of their initiators, this single exchange counts as one that informed the other
   * node.
   */
  endRound(node: number, round: number): void;
}

/** Attempt numbers that keep the random draws for initiators separate from the draws for partners. */
const INITIATOR_ATTEMPT = 0;
const PARTNER_ATTEMPT = 1;

/** The random keys that decide when nodes lose interest. */
export interface Coins {
  /** Starts a run. `repetition` counts from 1. */
  begin(repetition: number): void;
  of(round: number): Key;
}

/** Creates the coins of a simulation. */
export function createCoins(simulation: Parameters<typeof deriveStreamKey>[0]): Coins {
  let key: Key = { k0: 0, k1: 0 };
  let latest = { round: 0, key };
  return {
    begin(repetition) {
      key = deriveStreamKey(simulation, Purpose.interest, repetition);
      latest = { round: 0, key };
    },
    of(round) {
      if (latest.round !== round) latest = { round, key: deriveKey([round], key) };
      return latest.key;
    },
  };
}

/** Creates the interest state of all nodes. */
export function createInterests(
  { after, by, k }: Interest,
  { bored, tellings, answered }: NodeArrays,
  simulation: { readonly seed: number; readonly graphWords: readonly number[] },
): Interests {
  const coins = createCoins(simulation);

  function count(node: number, wasNews: boolean, round: number, place: number, attempt: number) {
    if (after === 'feedback' && wasNews) {
      tellings[node] = 0;
      return;
    }
    if (by === 'counter' ? ++tellings[node] >= k : toss(round, place, attempt)) bored[node] = 1;
  }

  function toss(round: number, place: number, attempt: number): boolean {
    const { k0, k1 } = coins.of(round);
    return unit(k0, k1, place, attempt) * k < 1;
  }

  return {
    begin(repetition) {
      bored.fill(0);
      tellings.fill(0);
      answered.fill(0);
      coins.begin(repetition);
    },
    restart(node) {
      bored[node] = 0;
      tellings[node] = 0;
    },
    coinsOf: coins.of,
    hasLost: (node) => bored[node] === 1,
    countAsInitiator: (node, wasNews, round, exchange) =>
      count(node, wasNews, round, exchange, INITIATOR_ATTEMPT),
    recordAsPartner(node, wasNews) {
      answered[node] = Math.max(answered[node], wasNews ? 2 : 1);
    },
    endRound(node, round) {
      if (answered[node] === 0) return;
      count(node, answered[node] === 2, round, node, PARTNER_ATTEMPT);
      answered[node] = 0;
    },
  };
}
