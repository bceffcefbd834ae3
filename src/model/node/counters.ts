/**
 * The per-round counters, all set to zero. Every loop, shard and host reports the counters listed here in a run's
 * outcomes. Model code increments one with `counters.of(node, round).name++`, and must do so in a function that runs
 * exactly once per counted event. Partner selection does not qualify, because shards may repeat it.
 */
export const ZERO_COUNTS = {
  exchanges: 0,
  /** Exchanges in which a node received new information; see the outcome `useful`. */
  useful: 0,
  /** Requests and replies. */
  messages: 0,
  /** Messages that contain the rumor. Only counted if nodes can lose interest. */
  rumors: 0,
  /** Messages dropped by simulated faults. */
  lost: 0,
};

/** The value of each counter. */
export type Counts = typeof ZERO_COUNTS;

/** The names of all counters. */
export const COUNTERS = Object.keys(ZERO_COUNTS) as readonly (keyof Counts)[];

/** Adds `counts` to `sum` in place, and returns `sum`. Missing counters count as 0, and other fields are ignored. */
export function addCounts(sum: Counts, counts: Readonly<Partial<Counts>>): Counts {
  for (const name of COUNTERS) sum[name] += counts[name] ?? 0;
  return sum;
}

/** Copies the counter fields of an object, omitting its other fields. */
export function pickCounts(counted: Readonly<Partial<Counts>>): Counts {
  return addCounts({ ...ZERO_COUNTS }, counted);
}

/**
 * The counts of the rounds in progress. The nodes of a host share these counts, although they may be in different
 * rounds.
 */
export interface RoundCounters {
  /**
   * Returns the counts that a node increments in a round. Every process computes the turns of all nodes, so counts for
   * nodes in other processes are discarded.
   */
  of(node: number, round: number): Counts;
  /** Removes and returns the counts of a node's host. Call this once all of the host's nodes have finished the round. */
  take(node: number, round: number): Counts;
  /** Begins a run. */
  clear(): void;
}

/**
 * Creates the counters for the hosts in this process. Each host holds the nodes in [first, end). The default is a
 * single host with all nodes.
 */
export function createCounters(
  nodeCount: number,
  hosts?: readonly { readonly first: number; readonly end: number }[],
): RoundCounters {
  const hostByNode = hosts && new Int32Array(nodeCount).fill(-1);
  for (const [host, { first, end }] of hosts?.entries() ?? []) hostByNode?.fill(host, first, end);
  const toKey = (node: number, round: number) =>
    round * (hosts?.length ?? 1) + (hostByNode?.[node] ?? 0);
  const open = new Map<number, Counts>();
  const discarded = { ...ZERO_COUNTS };

  function of(node: number, round: number): Counts {
    if (hostByNode?.[node] === -1) return discarded;
    const key = toKey(node, round);
    let counts = open.get(key);
    if (counts === undefined) {
      counts = { ...ZERO_COUNTS };
      open.set(key, counts);
    }
    return counts;
  }

  return {
    of,
    take(node, round) {
      const counts = of(node, round);
      open.delete(toKey(node, round));
      return counts;
    },
    clear: () => open.clear(),
  };
}
