/**
 * The state of a strategy that learns from exchanges, for all nodes of a host during the current run. Node indices and
 * slots (positions in `neighbors`) refer to the whole graph.
 */
export interface Learner {
  /** The number of values that the strategy piggybacks on each message. */
  readonly piggybackLength: number;
  /** Clears all learned state for a new run. `values` holds each node's start value. */
  begin(values: Float64Array): void;
  /** Writes the weight of each neighbor of a node to out[0..degree). */
  weigh(node: number, value: number, round: number, out: Float64Array): void;
  /** Writes the data that a node piggybacks on its message into `piggybacked`. */
  piggyback(node: number, value: number, round: number, piggybacked: Float64Array): void;
  /** Processes the piggybacked data that a node received from the neighbor in `slot`. */
  receive(
    node: number,
    slot: number,
    value: number,
    round: number,
    piggybacked: Float64Array,
  ): void;
}
