import { deriveKey, type Key, keyOf, Purpose, unit } from '../../base/random/index.ts';
import type { NodeArrays } from './arrays.ts';

/**
 * When a node that spreads a rumor loses interest (Demers et al., 1987). An exchange counts if the other node already
 * knew the rumor (`feedback`), or always (`blind`). The node loses interest after `k` such exchanges (`counter`), or
 * with probability 1 / k after each (`coin`). With feedback, an exchange that was news sets the counter back to 0.
 */
export interface Interest {
  readonly after: 'feedback' | 'blind';
  readonly by: 'counter' | 'coin';
  /** An integer from 1. */
  readonly k: number;
}

/** Which nodes have lost interest in the current run. */
export interface Interests {
  /** Begins a run (repetition counts from 1). */
  begin(repetition: number): void;
  /** Returns the key for the coins of a round. */
  coinsOf(round: number): Key;
  hasLost(node: number): boolean;
  /** Gives a node its interest back. */
  restart(node: number): void;
  /** Counts an exchange in which a node told the rumor as the initiator. `exchange` is its place in the round. */
  countAsked(node: number, wasNews: boolean, round: number, exchange: number): void;
  /** Notes an exchange in which a node told the rumor as the partner. */
  noteAnswered(node: number, wasNews: boolean): void;
  /** Counts the noted exchanges of a node as one at the end of a round: as news if one of them was. */
  endRound(node: number, round: number): void;
}

/** The attempts that distinguish the draws for initiators from those for partners. */
const ASKED = 0;
const ANSWERED = 1;

/** Creates the interests of all nodes. */
export function createInterests(
  { after, by, k }: Interest,
  { bored, tellings, answered }: NodeArrays,
  simulation: { readonly seed: number; readonly graphWords: readonly number[] },
): Interests {
  let key: Key = { k0: 0, k1: 0 };
  let coins = { round: 0, key };

  function coinsOf(round: number): Key {
    if (coins.round !== round) coins = { round, key: deriveKey([round], key) };
    return coins.key;
  }

  function count(node: number, wasNews: boolean, round: number, place: number, attempt: number) {
    if (after === 'feedback' && wasNews) {
      tellings[node] = 0;
      return;
    }
    if (by === 'counter' ? ++tellings[node] >= k : toss(round, place, attempt)) bored[node] = 1;
  }

  function toss(round: number, place: number, attempt: number): boolean {
    const { k0, k1 } = coinsOf(round);
    return unit(k0, k1, place, attempt) * k < 1;
  }

  return {
    begin(repetition) {
      bored.fill(0);
      tellings.fill(0);
      answered.fill(0);
      key = keyOf(simulation, Purpose.interest, repetition);
      coins = { round: 0, key };
    },
    restart(node) {
      bored[node] = 0;
      tellings[node] = 0;
    },
    coinsOf,
    hasLost: (node) => bored[node] === 1,
    countAsked: (node, wasNews, round, exchange) => count(node, wasNews, round, exchange, ASKED),
    noteAnswered(node, wasNews) {
      answered[node] = Math.max(answered[node], wasNews ? 2 : 1);
    },
    endRound(node, round) {
      if (answered[node] === 0) return;
      count(node, answered[node] === 2, round, node, ANSWERED);
      answered[node] = 0;
    },
  };
}
