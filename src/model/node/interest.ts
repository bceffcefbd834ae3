import { deriveKey, type Key, keyOf, Purpose, unit } from '../../base/random/index.ts';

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

/** Creates the interests of `nodeCount` nodes. */
export function createInterests(
  { after, by, k }: Interest,
  nodeCount: number,
  simulation: { readonly seed: number; readonly graphWords: readonly number[] },
): Interests {
  const lost = new Uint8Array(nodeCount);
  const counts = new Uint32Array(nodeCount);
  /** By node: 0 without an answer in this round, 1 if no answer was news, 2 if one was. */
  const answered = new Uint8Array(nodeCount);
  let key: Key = { k0: 0, k1: 0 };

  function count(node: number, wasNews: boolean, round: number, place: number, attempt: number) {
    if (after === 'feedback' && wasNews) {
      counts[node] = 0;
      return;
    }
    if (by === 'counter' ? ++counts[node] >= k : toss(round, place, attempt)) lost[node] = 1;
  }

  function toss(round: number, place: number, attempt: number): boolean {
    const { k0, k1 } = deriveKey([round], key);
    return unit(k0, k1, place, attempt) * k < 1;
  }

  return {
    begin(repetition) {
      lost.fill(0);
      counts.fill(0);
      answered.fill(0);
      key = keyOf(simulation, Purpose.interest, repetition);
    },
    restart(node) {
      lost[node] = 0;
      counts[node] = 0;
    },
    hasLost: (node) => lost[node] === 1,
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
