/**
 * The measurements of the event engine. Times are in milliseconds since the end of the warm-up, and nothing during the
 * warm-up is counted.
 */

/**
 * The measurements of a timed run. They cover only what surviving nodes send, receive and count. `liveNodes` is the
 * number of surviving nodes: all nodes except those that have crashed permanently by the end of the run.
 */
export interface TimedMeasurements {
  readonly liveNodes: number;
  /** The length of the run after the warm-up. It can be 0 for an exchange protocol, whose run ends when the nodes agree. */
  readonly duration: number;
  readonly spread: Spread;
  readonly traffic: Traffic;
  /** The totals of the protocol's counters, in the order of their declaration. */
  readonly counters: Readonly<Record<string, number>>;
  /**
   * For an exchange protocol, the value on which the running nodes agree (for the mean aggregate, the mean of their
   * values). Null if they do not agree.
   */
  readonly value: number | null;
  /**
   * For an exchange protocol that computes the mean: the distance between the mean of the running nodes' values and the
   * mean of all start values, as a fraction of the range of the start values. Null for other protocols, or if no node
   * is running.
   */
  readonly meanError: number | null;
  /** Only with a membership protocol. */
  readonly membership?: Membership;
  /** Only in a live run. */
  readonly timekeeping?: Timekeeping;
  /** Number of handler calls, including those in the warm-up. 0 in a live run. */
  readonly events: number;
}

/** How closely the hosts of a live run kept to their schedule. */
export interface Timekeeping {
  /** The p99 and the maximum of how late timers fired, each taken from the host where it was worst. */
  readonly latenessP99: number;
  readonly latenessMax: number;
  /** Whether either lateness exceeds its limit in `MAX_LATENESS`, in which case the outcomes reflect overloaded hosts. */
  readonly isLate: boolean;
  /** The maximum possible difference between the clocks of any two hosts, after correction. */
  readonly clockUncertainty: number;
}

/** The lateness of timers, in milliseconds, above which a live run is marked as late. */
export const MAX_LATENESS = { p99: 5, max: 100 } as const;

/** How items have spread. For an exchange protocol, the final value is the only item; see agreement.ts. */
export interface Spread {
  readonly items: number;
  /**
   * `pairs` counts the expected deliveries: pairs of an item and a surviving node that was running when another node
   * published the item. `delivered` counts the pairs that were delivered.
   */
  readonly pairs: number;
  readonly delivered: number;
  /**
   * The time from publication to first delivery. The mean and the nearest-rank quantiles are computed for each item
   * with deliveries, and then averaged over those items. Null if nothing was delivered.
   */
  readonly times: Readonly<Record<'mean' | 'p50' | 'p90' | 'p99' | 'max', number>> | null;
  /**
   * The mean and maximum hop count of first deliveries, averaged over items like `times`. Null if nothing was
   * delivered, if the aggregate is the mean, or if a relay forwarded an item that it did not have.
   */
  readonly hops: Readonly<Record<'mean' | 'max', number>> | null;
  /** Number of duplicate copies that nodes received: for all items, and for the first item only. */
  readonly duplicates: number;
  readonly firstDuplicates: number;
  /**
   * Entry k is the number of pairs that were delivered within `curveTime(k)`. The list ends with the first entry that
   * includes every delivery.
   */
  readonly curve: readonly number[];
  /** Present only if an item supersedes earlier items from the same source. */
  readonly updates?: Updates;
}

/** Counts of the (item, node) pairs defined in `Spread`, for items that are updates of their source's state. */
export interface Updates {
  /** Number of undelivered pairs whose node has a newer item from the same source. */
  readonly superseded: number;
  /** Number of pairs for each source's newest item, and how many of those pairs were delivered. */
  readonly newestPairs: number;
  readonly newestDelivered: number;
}

/**
 * What nodes believed, compared with what was true. A node counts as up unless it has crashed or has not joined yet, so
 * slow, paused and partitioned nodes are up. Only the beliefs of nodes that are up count.
 */
export interface Membership {
  /**
   * `crashes` counts the crashes of nodes that were in at least one other node's view. `detected` counts the crashes
   * that all other nodes noticed before the crashed node recovered or the run ended.
   */
  readonly crashes: number;
  readonly detected: number;
  /**
   * The time from a crash until any node suspects the crashed node, until any node believes it dead, and until no node
   * has it in its view. Each time is the mean over the crashes that reached that stage, or null if no crash did.
   */
  readonly times: Readonly<Record<'firstSuspect' | 'firstDead' | 'allDead', number | null>>;
  /** The total uptime of all nodes. */
  readonly upTime: number;
  /** Failed probes of nodes that were up. */
  readonly falseSuspicions: number;
  /**
   * How many times a node that was up went from being believed dead by no node to being believed dead by at least one.
   * `healthyDeaths` counts only nodes that no fault other than message loss affects.
   */
  readonly falseDeaths: number;
  readonly healthyDeaths: number;
  /**
   * With full views: the mean fraction of other nodes that a view gets wrong, by including a node that is down or
   * omitting a node that is up.
   */
  readonly wrongShare: number | null;
  /**
   * With full views: the time from the end of the last fault until all views are correct and no node is suspected. Null
   * if that did not happen during the run.
   */
  readonly agreed: number | null;
  /** With partial views, the overlay of the nodes that are up at the end. */
  readonly overlay: OverlaySummary | null;
  /** Whether, at the end, all full views are correct or, with partial views, the overlay is connected. */
  readonly isWhole: boolean;
}

/** A summary of the overlay: the directed links from each node that is up to the nodes in its view that are also up. */
export interface OverlaySummary {
  readonly nodes: number;
  readonly links: number;
  /** Number of links that have no link in the opposite direction. */
  readonly oneSided: number;
  /** The size of the largest connected component, ignoring the direction of links. */
  readonly largestPart: number;
}

/**
 * The traffic that surviving nodes have sent. A message is counted when it leaves the uplink, and only once, even if it
 * is retransmitted.
 */
export interface Traffic {
  readonly bytes: number;
  readonly messages: number;
  readonly datagrams: number;
  /** The bytes sent by the node that sent the most. */
  readonly busiestBytes: number;
  /** Bytes for each of the protocol's `kinds`, in their declared order. Empty if the protocol declares no kinds. */
  readonly bytesByKind: Readonly<Record<string, number>>;
  /** Bytes to nodes in other regions; 0 without regions. */
  readonly crossRegionBytes: number;
  /**
   * The bytes of messages that are still waiting for an uplink or a congestion window at the end. Absent if there are
   * none, or in a live run.
   */
  readonly backlogBytes?: number;
}

/**
 * Returns the time of an entry of a delivery curve, in milliseconds. The scale starts at 1 ms and has 16 equal steps
 * per doubling.
 */
export function curveTime(entry: number): number {
  return ((16 + (entry % 16)) * 2 ** Math.floor(entry / 16)) / 16;
}

/** A message that a node has sent. */
export interface TracedMessage {
  /** When the node sent the message. Negative during the warm-up. */
  readonly sent: number;
  /**
   * When the message left the uplink. With a congestion window, this is when the flight that completed the message
   * left, or when the message timed out.
   */
  readonly left: number;
  /**
   * When the message arrives, which may be after the end of the run. For a slow receiver, this includes the receiver's
   * delay. Null if the message is lost or times out, or if the receiver is crashed on arrival.
   */
  readonly arrives: number | null;
  readonly from: number;
  readonly to: number;
  readonly transport: 'stream' | 'dialed' | 'datagram';
  readonly kind: string;
  readonly bytes: number;
  /** The receiver's copy of the message, valid only until the listener returns. */
  readonly message: unknown;
}

/** A timed run. It executes in slices, so that its thread can do other work in between. */
export interface TimedRun {
  /**
   * Processes at most `events` events. Returns the measurements if the run has ended, and null otherwise.
   *
   * @throws GossipError `input` if a handler throws, or the protocol exceeds a limit
   */
  advance(events: number): TimedMeasurements | null;
  /** Returns the fraction of the run's duration, including the warm-up, that has been simulated. */
  progress(): number;
  /**
   * Returns a node's current view, in ascending order. Returns null if the node is down, or if the protocol is not a
   * membership protocol.
   */
  viewOf(node: number): number[] | null;
}
