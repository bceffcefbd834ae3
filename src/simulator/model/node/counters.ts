/**
 * The per-round counters, all set to zero. Every counter listed here is reported in a run's outcomes, no matter which
 * loop, shard or host simulates the run. To increment a counter, write `counters.of(node, round).name++` in a function
 * that runs exactly once per counted event. Do not count during partner selection, because shards may repeat that step.
 */
export const ZERO_COUNTS = {
  exchanges: 0,
  /** Exchanges in which a node received new information; see the outcome `useful`. */
  useful: 0,
  /** Requests and replies. */
  messages: 0,
  /** Messages with a payload whose sender knows the rumor. Meaningless in runs without a rumor. */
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
 * The counters of the rounds that are in progress. All nodes of a host share one set of counters per round. Several
 * rounds can be in progress at once, because the nodes may be in different rounds.
 */
export interface RoundCounters {
  /**
   * Returns the counters that a node should increment in a round. Every process computes the turns of all nodes,
   * including nodes held by other processes. For those nodes, this returns dummy counters that are never reported.
   */
  of(node: number, round: number): Counts;
  /**
   * Removes and returns a round's counts for the host that holds `node`. Call this after all of that host's nodes have
   * finished the round.
   */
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
