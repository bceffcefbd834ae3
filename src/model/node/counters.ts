/**
 * What is counted in a round. A counter in this list reaches the outcomes of a run from every loop, shard and host.
 * Code in the model counts with `counters.of(node, round).name++`, in a function that runs once for what it counts. The
 * choice of partners is not one: shards may repeat it.
 */
export const NO_COUNTS = {
  exchanges: 0,
  /** Exchanges in which a node heard news; see the outcome `useful`. */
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

/** The names of all counters. */
export const COUNTERS = Object.keys(NO_COUNTS) as readonly (keyof Counts)[];

/** Adds counts to a sum. Missing counters are 0, and other fields are ignored. */
export function addCounts(sum: Counts, counts: Readonly<Partial<Counts>>): Counts {
  for (const name of COUNTERS) sum[name] += counts[name] ?? 0;
  return sum;
}

/** Returns only the counts of an object. */
export function countsOf(counted: Readonly<Partial<Counts>>): Counts {
  return addCounts({ ...NO_COUNTS }, counted);
}

/** The counts of the rounds in progress. Nodes of one host share them, and may be in different rounds. */
export interface RoundCounters {
  /**
   * Returns the counts to which a node adds in a round. For a node of another process they are thrown away, since every
   * process works out the turns of all nodes.
   */
  of(node: number, round: number): Counts;
  /** Removes and returns the counts of a node's host, when all of its nodes have finished the round. */
  take(node: number, round: number): Counts;
  /** Begins a run. */
  clear(): void;
}

/** Creates the counters of the hosts of a process, each with the nodes first..end - 1 (default: one with all nodes). */
export function createCounters(
  nodeCount: number,
  hosts?: readonly { readonly first: number; readonly end: number }[],
): RoundCounters {
  const hostOf = hosts && new Int32Array(nodeCount).fill(-1);
  for (const [host, { first, end }] of hosts?.entries() ?? []) hostOf?.fill(host, first, end);
  const keyOf = (node: number, round: number) =>
    round * (hosts?.length ?? 1) + (hostOf?.[node] ?? 0);
  const open = new Map<number, Counts>();
  const ofOthers = { ...NO_COUNTS };

  function of(node: number, round: number): Counts {
    if (hostOf?.[node] === -1) return ofOthers;
    const key = keyOf(node, round);
    let counts = open.get(key);
    if (counts === undefined) {
      counts = { ...NO_COUNTS };
      open.set(key, counts);
    }
    return counts;
  }

  return {
    of,
    take(node, round) {
      const counts = of(node, round);
      open.delete(keyOf(node, round));
      return counts;
    },
    clear: () => open.clear(),
  };
}
