/**
 * What is counted in a round. A counter in this list reaches the outcomes of a run from every loop, shard and host.
 * Code in the model counts with `counters.of(node, round).name++`.
 */
export const NO_COUNTS = {
  exchanges: 0,
  /** Exchanges that changed a value. */
  useful: 0,
  /** Requests and replies. */
  messages: 0,
  /** Messages that contain a rumor in which nodes can lose interest. */
  rumors: 0,
  /** Messages that were lost by simulated faults. */
  lost: 0,
};

/** A number for each counter. */
export type Counts = typeof NO_COUNTS;
