import type { Fate } from '../../../model/faults/faults.ts';

/** An exchange from the view of one of its two nodes. */
export interface LastExchange {
  /** From 1. */
  readonly round: number;
  /** Its place in the round's order, from 0. */
  readonly turn: number;
  readonly other: number;
  /** The node's value before and after; in a synchronous round, at the start and the end of the round. */
  readonly before: number;
  readonly after: number;
  readonly fate: Fate;
}

/** The last exchange of each node in a run, for users who inspect them. */
export interface LastExchanges {
  note(
    node: number,
    round: number,
    turn: number,
    other: number,
    before: number,
    after: number,
    fate: Fate,
  ): void;
  /** Returns the last exchange of a node; null before its first. */
  of(node: number): LastExchange | null;
}

/** Creates the store for `count` nodes, counted from 0. */
export function createLastExchanges(count: number): LastExchanges {
  const rounds = new Uint32Array(count);
  const turns = new Uint32Array(count);
  const others = new Uint32Array(count);
  const befores = new Float64Array(count);
  const afters = new Float64Array(count);
  const fates = new Array<Fate>(count).fill('delivered');
  return {
    note(node, round, turn, other, before, after, fate) {
      rounds[node] = round;
      turns[node] = turn;
      others[node] = other;
      befores[node] = before;
      afters[node] = after;
      fates[node] = fate;
    },
    of(node) {
      if (rounds[node] === 0) return null;
      return {
        round: rounds[node],
        turn: turns[node],
        other: others[node],
        before: befores[node],
        after: afters[node],
        fate: fates[node],
      };
    },
  };
}
