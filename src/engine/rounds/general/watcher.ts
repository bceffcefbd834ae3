import type { Fate } from '../../../model/faults/faults.ts';

/** Listener for the exchanges of a round. */
export interface Watcher {
  /** Called before a node chooses its partners. `place` is that of its first exchange in the round. */
  onTurn(node: number, round: number, counter: number, place: number): void;
  /**
   * Called after each exchange, in order; in a synchronous round, after all of them. The arguments are its place in the
   * round, the two nodes, their values before it, and what happened to its messages.
   */
  onExchange(
    place: number,
    initiator: number,
    partner: number,
    initiatorBefore: number,
    partnerBefore: number,
    fate: Fate,
  ): void;
}
