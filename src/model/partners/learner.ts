/**
 * A strategy that learns from exchanges, for all nodes of a host. It keeps what it has learned in the current run. Nodes
 * and slots (positions in the graph's `neighbors`) are those of the graph.
 */
export interface Learner {
  /** How many numbers a node tells in each message. */
  readonly tells: number;
  /** Forgets everything, for a new run with these values by node. */
  begin(values: Float64Array): void;
  /** Writes the weight of each neighbor of a node to out[0..degree). */
  weigh(node: number, value: number, round: number, out: Float64Array): void;
  /** Writes what a node tells the other. */
  tell(node: number, value: number, round: number, told: Float64Array): void;
  /** Takes what the neighbor in `slot` told a node. */
  hear(node: number, slot: number, value: number, round: number, told: Float64Array): void;
}
