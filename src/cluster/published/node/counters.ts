/** The number of exchanges since the start of a host, by outcome. */
export interface Counters {
  /** Initiated by this node, and complete. */
  initiated: number;
  /** Answered as the partner of another node. */
  answered: number;
  /** Initiated, but the partner did not read the message, so nothing changed. */
  unreachable: number;
  /** Initiated, but it is unknown whether the partner took part. */
  lost: number;
  /** Invalid messages from peers. */
  refused: number;
}

/** Creates counters, all zero. */
export function createCounters(): Counters {
  return { initiated: 0, answered: 0, unreachable: 0, lost: 0, refused: 0 };
}
