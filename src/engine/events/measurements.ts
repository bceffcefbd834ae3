/** What the event engine measures. Times are in milliseconds after the warm-up, and nothing in the warm-up counts. */

/**
 * What is measured in a run in time. The live nodes are all but those that have crashed for good by its end. Only
 * what they send, get and count is measured.
 */
export interface TimedMeasurements {
  readonly liveNodes: number;
  /** The length of the run after the warm-up. Exchanges can end it at time 0. */
  readonly duration: number;
  readonly spread: Spread;
  readonly traffic: Traffic;
  /** The totals of the protocol's counters, in the order of their declaration. */
  readonly counters: Readonly<Record<string, number>>;
  /** With exchanges, the value on which the nodes that are up agree, or the mean of their values; null unless they agree. */
  readonly value: number | null;
  /**
   * With exchanges that compute the mean: how far the mean of the nodes that are up is from that of all start values,
   * as a share of the start values' range; otherwise, or if none is up, null.
   */
  readonly meanError: number | null;
  /** Only with a membership protocol. */
  readonly membership?: Membership;
  /** Only in a live run. */
  readonly timekeeping?: Timekeeping;
  /** Number of handlers that were called, also in the warm-up; 0 in a live run. */
  readonly events: number;
}

/** How well the hosts of a live run have kept time. */
export interface Timekeeping {
  /** The lateness that 99 % of a host's timers kept to, and that of the latest one; each at the worst host. */
  readonly latenessP99: number;
  readonly latenessMax: number;
  /** Whether one of the two exceeds its limit (MOST_LATENESS), so that the outcomes describe busy hosts. */
  readonly isLate: boolean;
  /** The most by which the clocks of two hosts may have differed after their correction. */
  readonly clockUncertainty: number;
}

/** The lateness of timers, in milliseconds, above which a live run is marked as late. */
export const MOST_LATENESS = { p99: 5, max: 100 } as const;

/** How items have spread. With exchanges, the final value is the one item: see agreement.ts. */
export interface Spread {
  readonly items: number;
  /** Pairs of an item and a live node that was up when another node published it, and how many were delivered. */
  readonly pairs: number;
  readonly delivered: number;
  /**
   * The time from publishing to first delivery: for each item with deliveries, the mean and the quantiles by nearest
   * rank, and then the mean over these items. Null if nothing was delivered.
   */
  readonly times: Readonly<Record<'mean' | 'p50' | 'p90' | 'p99' | 'max', number>> | null;
  /** The mean and the longest path of first deliveries, averaged over items like `times`; null also for a mean, and if a relay lacked the item. */
  readonly hops: Readonly<Record<'mean' | 'max', number>> | null;
  /** Further copies that nodes got of all items, and of the first item alone. */
  readonly duplicates: number;
  readonly firstDuplicates: number;
  /** Entry k is the number of pairs that were delivered within `curveTime(k)`. It ends with the first that has all. */
  readonly curve: readonly number[];
  /** Only if an item supersedes the earlier ones of its source. */
  readonly updates?: Updates;
}

/** Counts of the pairs of Spread, for items that are updates of their source's state. */
export interface Updates {
  /** The pairs that were not delivered, but whose node has a newer item of the same source. */
  readonly superseded: number;
  /** The pairs of each source's newest item, and how many of them were delivered. */
  readonly newestPairs: number;
  readonly newestDelivered: number;
}

/**
 * What nodes believed, beside what was true. A node is up unless it has crashed or is yet to join: also while it is
 * slow, paused or cut off. Only the beliefs of nodes that are up count.
 */
export interface Membership {
  /** The crashes of nodes that some other had in its view, and how many all others noticed before they or the run ended. */
  readonly crashes: number;
  readonly detected: number;
  /**
   * The time from a crash until a node suspects it, until one believes it dead, and until none has it in its view. Each
   * is the mean over the crashes that got that far; null if none did.
   */
  readonly times: Readonly<Record<'firstSuspect' | 'firstDead' | 'allDead', number | null>>;
  /** The sum of the times for which each node was up. */
  readonly upTime: number;
  /** Failed probes of nodes that were up. */
  readonly falseSuspicions: number;
  /** How often a node that was up went from dead in nobody's view to dead in somebody's, and how often a healthy one. */
  readonly falseDeaths: number;
  readonly healthyDeaths: number;
  /** With full views: the mean share of the other nodes that a view has although they are down, or lacks although they are up. */
  readonly wrongShare: number | null;
  /** With full views: the time from the end of the last fault until all views are right, without a suspect; null: not in the run. */
  readonly agreed: number | null;
  /** With partial views, the overlay of the nodes that are up at the end. */
  readonly overlay: OverlaySummary | null;
  /** Whether at the end all full views are right, or the overlay is connected. */
  readonly isWhole: boolean;
}

/** The links from the nodes that are up to the nodes in their views that are up too. */
export interface OverlaySummary {
  readonly nodes: number;
  readonly links: number;
  /** The links without one in the opposite direction. */
  readonly oneSided: number;
  /** The most nodes that are connected, along links in any direction. */
  readonly largestPart: number;
}

/** What the live nodes have sent. A message counts when it has left the uplink, and once, also if it is retransmitted. */
export interface Traffic {
  readonly bytes: number;
  readonly messages: number;
  readonly datagrams: number;
  /** The bytes of the node that sent most. */
  readonly busiestBytes: number;
  /** By the `kinds` of the protocol, in their order; empty if it declares none. */
  readonly bytesByKind: Readonly<Record<string, number>>;
  /** Bytes to nodes in other regions; 0 without regions. */
  readonly crossRegionBytes: number;
  /** The bytes of the messages that still wait for an uplink or a congestion window at the end; absent: none, or the run is live. */
  readonly backlogBytes?: number;
}

/** Returns the time of an entry of a delivery curve, in milliseconds: 1 ms, and then 16 equal steps for each doubling. */
export function curveTime(entry: number): number {
  return ((16 + (entry % 16)) * 2 ** Math.floor(entry / 16)) / 16;
}

/** A message that a node has sent. */
export interface TracedMessage {
  /** When the node sent it; negative in the warm-up. */
  readonly sent: number;
  /** When it has left the uplink; with a congestion window, when the flight that completes it has, or it is given up. */
  readonly left: number;
  /**
   * When it arrives, which may be after the run; at a slow node, when its wait there is over. Null if it is lost, times
   * out, or finds its receiver crashed.
   */
  readonly arrives: number | null;
  readonly from: number;
  readonly to: number;
  readonly transport: 'stream' | 'dialed' | 'datagram';
  readonly kind: string;
  readonly bytes: number;
  /** The receiver's copy. It is valid until the listener returns. */
  readonly message: unknown;
}

/** A run in time. It is played in slices, so that its thread can do other work in between. */
export interface TimedRun {
  /**
   * Plays at most this many events. Returns what was measured if the run is over, and else null.
   *
   * @throws GossipError `input` if a handler throws, or the protocol exceeds a limit
   */
  advance(events: number): TimedMeasurements | null;
  /** Returns the share of the run's time, with the warm-up, that has been played. */
  progress(): number;
  /** Returns the view that a node has now, ascending; null if it is down, or the protocol is not one of membership. */
  viewOf(node: number): number[] | null;
}
