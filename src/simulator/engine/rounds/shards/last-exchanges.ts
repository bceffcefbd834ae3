import type { DeliveryResult } from '../../../model/faults/faults.ts';

/** An exchange as seen by one of its two nodes. */
export interface LastExchange {
  /** The round number, starting at 1. */
  readonly round: number;
  /** The position of the exchange within the round, starting at 0. */
  readonly turn: number;
  readonly other: number;
  /**
   * The node's value before and after the exchange. In a synchronous round, these are its values at the start and end
   * of the round.
   */
  readonly before: number;
  readonly after: number;
  readonly fate: DeliveryResult;
}

/** The most recent exchange of each node in a run, kept so that users can inspect nodes. */
export interface LastExchanges {
  note(
    node: number,
    round: number,
    turn: number,
    other: number,
    before: number,
    after: number,
    fate: DeliveryResult,
  ): void;
  /** Returns a node's most recent exchange, or null if it has not had one yet. */
  of(node: number): LastExchange | null;
}

/** Creates a store for the most recent exchange of each node from 0 to `count` - 1. */
export function createLastExchanges(count: number): LastExchanges {
  const rounds = new Uint32Array(count);
  const turns = new Uint32Array(count);
  const others = new Uint32Array(count);
  const befores = new Float64Array(count);
  const afters = new Float64Array(count);
  const fates = new Array<DeliveryResult>(count).fill('delivered');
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
