import type { Key } from '../../base/random/index.ts';

/**
 * The state of a strategy that learns from exchanges, for all nodes of a host during the current run. Node indices and
 * slots (positions in `neighbors`) refer to the whole graph.
 */
export interface Learner {
  /** The number of values that the strategy piggybacks on each message. */
  readonly piggybackLength: number;
  /** The arrays that hold everything that the nodes have learned, by the names under which node services save them. */
  readonly state: Readonly<Record<string, Float64Array>>;
  /**
   * Null unless nodes call the neighbors with the highest weights. Of two equal weights, the one whose slot has the
   * higher rank wins, and of two equal ranks the first.
   */
  readonly ranks: Int32Array | null;
  /**
   * Clears all learned state for a new run.
   *
   * @param values the start value of each node
   * @param key draws the ranks
   * @param runningFor the rounds before round 1. They are added to every round, because a strategy counts from the start
   * of its node
   */
  begin(values: Float64Array, key: Key, runningFor?: number): void;
  /** Records that a node calls the neighbor in `slot`. */
  call(slot: number): void;
  /** Writes the weight of each neighbor of a node to out[0..degree). */
  weigh(node: number, value: number, round: number, out: Float64Array): void;
  /** Writes the data that a node piggybacks on its message into `piggybacked`. */
  piggyback(node: number, value: number, round: number, piggybacked: Float64Array): void;
  /** Processes a message from the neighbor in `slot`, which has changed the node's value from `value` to `after`. */
  receive(
    node: number,
    slot: number,
    value: number,
    round: number,
    piggybacked: Float64Array,
    after: number,
  ): void;
}
