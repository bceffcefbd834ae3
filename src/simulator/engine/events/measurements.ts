/**
 * The measurements of the event engine. Times are in milliseconds since the end of the warm-up, and nothing during the
 * warm-up is counted.
 */
import type { Delays } from '../../../base/statistics/delays.ts';

/**
 * The measurements of a timed run. They cover only what surviving nodes send, receive and count. `liveNodes` is the
 * number of surviving nodes: all nodes except those that have crashed or left permanently by the end of the run.
 */
export interface TimedMeasurements {
  readonly liveNodes: number;
  /**
   * The length of the run after the warm-up. It can be 0 for an exchange protocol, whose run ends when the nodes agree.
   */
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
   * The error of the computed mean, for an exchange protocol that computes the mean. It is the absolute difference
   * between the mean of the running nodes' values and the mean of all start values, divided by the range of the start
   * values. Null for other protocols, or if no node is running.
   */
  readonly meanError: number | null;
  /** Set if a run of a timed protocol ended before its temporary faults were over. */
  readonly isInFault?: true;
  /** Only with a membership protocol. */
  readonly membership?: Membership;
  /** Only in a live run. */
  readonly timekeeping?: Timekeeping;
  /** Number of handler calls, including those in the warm-up. 0 in a live run. */
  readonly events: number;
  /** What the user should know about a program's behavior. Results do not store this. */
  readonly warnings?: readonly string[];
}

/** How closely the hosts of a live run kept to their schedule. */
export interface Timekeeping {
  /**
   * The 99th percentile and the maximum of the delay with which timers fired. Each is computed per host, and the
   * highest value among the hosts is reported.
   */
  readonly latenessP99: number;
  readonly latenessMax: number;
  /**
   * Whether either lateness exceeds its limit in `MAX_LATENESS`, in which case the outcomes reflect overloaded hosts.
   */
  readonly isLate: boolean;
  /**
   * An upper bound on the difference between the clocks of any two hosts, after their measured offsets have been
   * subtracted.
   */
  readonly clockUncertainty: number;
}

/**
 * Limits on how late timers may fire, in milliseconds. A live run is marked as late if the 99th percentile or the
 * maximum of the delay exceeds its limit.
 */
export const MAX_LATENESS = { p99: 5, max: 100 } as const;

/**
 * Statistics on how the items spread. For an exchange protocol, the final value (the true minimum, maximum or mean) is
 * treated as the only item. See agreement.ts.
 */
export interface Spread {
  readonly items: number;
  /**
   * `pairs` is the number of expected deliveries, counted as (item, node) pairs. A node is expected to receive an item
   * if the node survives the run and had neither crashed nor left when another node published the item. `delivered` is
   * how many of the expected deliveries happened.
   */
  readonly pairs: number;
  readonly delivered: number;
  /**
   * The time from an item's publication until a node receives its first copy. The mean and the nearest-rank quantiles
   * are first computed for each item, and then averaged over all items that were delivered at least once. Null if
   * nothing was delivered.
   */
  readonly times: Readonly<Record<'mean' | 'p50' | 'p90' | 'p99' | 'max', number>> | null;
  /**
   * The mean and maximum number of hops that a node's first copy of an item traveled. Both are computed for each item
   * and then averaged over the items. Null if nothing was delivered, if the aggregate is the mean, or if a relay
   * forwarded an item that it did not have.
   */
  readonly hops: Readonly<Record<'mean' | 'max', number>> | null;
  /**
   * Number of duplicate copies that nodes received. `duplicates` covers all items, and `firstDuplicates` covers only
   * the first item. Both are null if the protocol does not report duplicates.
   */
  readonly duplicates: number | null;
  readonly firstDuplicates: number | null;
  /**
   * The cumulative delivery curve. Entry k is the number of deliveries that happened within `curveTime(k)` milliseconds
   * of the item's publication. The list ends with the first entry that includes every delivery.
   */
  readonly curve: readonly number[];
  /** Number of items whose source was up when they were due. The other items were never published. */
  readonly published: number;
  /**
   * The delivery times of all expected deliveries of the published items, including the missing ones. A superseded item
   * counts as delivered when the newer one arrives.
   */
  readonly delays: Delays;
  /**
   * How many of these deliveries happened within the deadline, even if sparse reads have timed them too early. Without a
   * deadline, all that happened.
   */
  readonly inTime: number;
  /** The items that surviving nodes of a polled protocol had, but no longer list at the end. Absent if there are none. */
  readonly forgotten?: number;
  /** Like `pairs` and `delivered`, for the deliveries that owed.ts defines. Present only if faults stop nodes. */
  readonly owed?: Pick<Spread, 'pairs' | 'delivered'>;
  /** Present only if an item supersedes earlier items from the same source. */
  readonly updates?: Updates;
  /** Present only for a timed protocol with items, if faults stop nodes. */
  readonly held?: Held;
  /** Absent if no queue held an item back, as opposed to the time that messages take to travel. */
  readonly queued?: QueuedItems;
}

/** What the nodes that are up at the end hold, and how the nodes that came back or joined have caught up. */
export interface Held {
  /** The pairs of a published item and a node, and those in which the node holds the item or one that supersedes it. */
  readonly pairs: number;
  readonly held: number;
  /**
   * The returns and joins at which a node lacked items, and those after which it got them all before it stopped again or
   * the run ended.
   */
  readonly returns: number;
  readonly caughtUp: number;
  /** The mean time that the latter took. Null if there are none. */
  readonly catchUpTime: number | null;
}

/** A number of items at the publication of the middle item, and at that of the last. See queued-items.ts. */
export type QueuedItems = Readonly<Record<'midway' | 'atLast', number>>;

/**
 * Delivery counts for a protocol in which each item updates its source's state, and so supersedes older items from that
 * source. As in `Spread`, an expected delivery is counted as an (item, node) pair.
 */
export interface Updates {
  /**
   * Number of expected deliveries in which the node never received the item, but has a newer item from the same source.
   */
  readonly superseded: number;
  /**
   * The expected deliveries (`newestPairs`) and the actual deliveries (`newestDelivered`), counting only the newest
   * item of each source.
   */
  readonly newestPairs: number;
  readonly newestDelivered: number;
}

/**
 * What nodes believed, compared with what was true. A node counts as up unless it has crashed, has begun to leave, or
 * has not joined yet. Nodes that are slow, paused or partitioned therefore count as up. Only the beliefs of nodes that
 * are up are measured.
 */
export interface Membership {
  /**
   * `crashes` counts the crashes of nodes that were in at least one other node's view. `detected` counts the crashes
   * that all other nodes noticed before the crashed node recovered or the run ended.
   */
  readonly crashes: number;
  readonly detected: number;
  /**
   * How long it took to detect a crash. `firstSuspect` is the time until any node suspects the crashed node.
   * `firstDead` is the time until any node believes that the crashed node is dead. `allDead` is the time until the
   * crashed node is no longer in any view. Each time is the mean over the crashes that reached that stage, or null if
   * no crash reached it.
   */
  readonly times: Readonly<Record<'firstSuspect' | 'firstDead' | 'allDead', number | null>>;
  /**
   * The leaves of nodes that were in at least one other node's view. Absent if there were none. Before its node came
   * back or the run ended, a leave was `known` if the node was in no view anymore, and `mistaken` if some node declared
   * it dead. `time` is the mean time until a leave was known, or null if none was.
   */
  readonly leaves?: Readonly<Record<'count' | 'known' | 'mistaken', number>> & {
    readonly time: number | null;
  };
  /** The total uptime of all nodes. */
  readonly upTime: number;
  /** Failed probes of nodes that were up. */
  readonly falseSuspicions: number;
  /**
   * `falseDeaths` counts how often a node was declared dead although it was up. A declaration counts only if no other
   * node already believed that node to be dead. `healthyDeaths` is the same count, restricted to nodes that are not
   * affected by any fault except message loss.
   */
  readonly falseDeaths: number;
  readonly healthyDeaths: number;
  /** Like `healthyDeaths`, but only the beliefs of healthy nodes count. */
  readonly deathsAmongHealthy: number;
  /**
   * The fraction of its peers about which a node's view is wrong, averaged over nodes and time. A view is wrong if it
   * includes a peer that is down, or omits a peer that is up. Null unless every node tracks all other nodes (full
   * views).
   */
  readonly wrongShare: number | null;
  /**
   * With full views: the time from the end of the last fault until all views are correct and no node is suspected. Null
   * if the run never reached that state.
   */
  readonly agreed: number | null;
  /** With partial views, the overlay of the nodes that are up at the end. */
  readonly overlay: OverlaySummary | null;
  /**
   * Whether membership is intact at the end of the run. With full views, this means that all views are correct. With
   * partial views, it means that the overlay is connected.
   */
  readonly isWhole: boolean;
  /** Whether running nodes have lost each other at the end, and not just for a moment. See membership/split.ts. */
  readonly isSplit: boolean;
  /** With full views: the longest time for which a node that was up held a peer that was up dead or left. */
  readonly longestExclusion: number;
  /** How many times a node came back. */
  readonly restarts: number;
}

/**
 * A summary of the overlay. The overlay is a directed graph of the nodes that are up, with a link from each node to
 * every peer in its view.
 */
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
  /**
   * The bytes sent while items were being published, and the length of that time: the number of items times their
   * interval, but at most the run. Without items, and with an exchange protocol, this is the whole run.
   */
  readonly load: { readonly bytes: number; readonly duration: number };
  /** Bytes for each of the protocol's `kinds`, in their declared order. Empty if the protocol declares no kinds. */
  readonly bytesByKind: Readonly<Record<string, number>>;
  /** Bytes to nodes in other regions; 0 without regions. */
  readonly crossRegionBytes: number;
  /**
   * The total size of the messages that are still waiting for upload bandwidth, or for room in a congestion window, at
   * the end of the run. Absent if no messages are waiting, and always absent in a live run.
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
   * When the message left the sender's uplink. A congestion window may split a message into segments. In that case,
   * this is the send time of the last segment that got through, or the time at which the message timed out.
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
  /** One of the protocol's `kinds`. If it declares none, the message's own `kind`, or else `item`. */
  readonly kind: string;
  readonly bytes: number;
  /** The message that the receiver gets. The listener must neither change nor keep it. */
  readonly message: unknown;
}

/** Text that a node has passed to `log`. */
export interface LogEntry {
  /** Milliseconds since the end of the warm-up; negative during the warm-up. */
  readonly time: number;
  readonly node: number;
  /** The text as it was given. It may contain line breaks and control characters. */
  readonly text: string;
}

/** A timed run. It executes in slices, so that its thread can do other work in between. */
export interface TimedRun {
  /**
   * Processes at most `events` events. Returns the measurements if the run has ended, and null otherwise.
   *
   * @throws GossipError `input` if a handler throws, or the protocol exceeds a limit
   */
  advance(events: number): TimedMeasurements | null;
  /**
   * Throws GossipError `input` if a handler's promise was rejected, or if a node was used after its handler had returned.
   * `advance` checks this too, but such code runs only once the caller yields, which may be after the end.
   */
  checkLate(): void;
  /** Ends a run that was interrupted inside a handler, and throws as if that handler had thrown `error`. */
  fail(error: Error): never;
  /** Frees the nodes' states. Call this if the run is abandoned; a run that ends or throws frees them itself. */
  close(): void;
  /** Returns the fraction of the run's duration, including the warm-up, that has been simulated. */
  progress(): number;
  /**
   * Returns a node's current view, in ascending order. Returns null if the node is down, or if the protocol is not a
   * membership protocol.
   */
  viewOf(node: number): number[] | null;
  /** Whether a node keeps its items when it loses its state. See engine-memory.ts. */
  keepsItems(): boolean;
  /** Whether a peer has a new address that a node has not learned. */
  lacksAddress(node: number, peer: number): boolean;
}
