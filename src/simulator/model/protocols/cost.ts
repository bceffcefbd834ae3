/**
 * The resources that a timed protocol needs. `gossip plan` bases its estimates on these figures, and runs that cannot
 * fit in memory are rejected.
 */

/**
 * How many bytes of JavaScript heap a protocol needs per node, measured after a full garbage collection. Round these
 * figures down, because a run is rejected if its estimate exceeds the available memory.
 */
export interface HeapCost {
  /** The size of a node's initial state. */
  readonly node: number;
  /** The additional state per neighbor. */
  readonly peer?: number;
  /**
   * The additional bytes that are needed while items are spreading: `busy` once per node, `item` for each cached item,
   * and `link` for each link over which an item is being sent.
   */
  readonly busy?: number;
  readonly item?: number;
  readonly link?: number;
  /**
   * When several items spread at the same time, each item beyond the first needs at most this many additional bytes per
   * link.
   */
  readonly overlap?: number;
}

/** The result of a timed protocol's `estimateCost`. Times are in milliseconds. */
export interface ProtocolCost {
  /** If omitted, runs are never rejected for needing too much heap. */
  readonly heap?: HeapCost;
  /** The bytes that a node holds outside the JavaScript heap soon after its start, such as WebAssembly memory. */
  readonly externalBytes?: number;
  /**
   * The CPU time to load the protocol in a thread, to start a node, and to handle one event. Declare these if handlers
   * take much longer than a few microseconds. They limit the pilot runs, and decide whether threads are worth starting.
   */
  readonly cpu?: { readonly load?: number; readonly start: number; readonly event: number };
  /** How long a node caches an item. Default: 0. */
  readonly cacheTime?: number;
  /** Whether node state consists of JavaScript objects, rather than typed arrays or no state at all. Default: true. */
  readonly keepsObjects?: boolean;
  /**
   * A lower bound on the mean number of copies of an item that a node sends. Infinity means one copy to each neighbor.
   * Default: 0.
   */
  readonly minCopies?: number;
  /** The maximum number of peers to which a node sends an item. Default: all neighbors. */
  readonly maxCopies?: number;
  /**
   * The cost of a broadcast protocol that runs on full membership views, where all nodes are neighbors of each other.
   * Both figures are per pair of nodes: `bytes` is the size of the state, and `waiting` is the number of pending
   * events.
   */
  readonly onFullViews?: { readonly bytes: number; readonly waiting: number };
  /** For a membership protocol: the time between two probes by a node. */
  readonly probeInterval?: number;
  /**
   * For a membership protocol with full views: the bytes that a node stores per member, in runs without message loss,
   * churn, pauses or slow nodes. In such runs, nodes do not have to refute suspicions, so they may need less memory.
   * Other runs need at least as much. Default: `membership.bytesPerMember`.
   */
  readonly calmBytesPerMember?: number;
  /**
   * For a protocol with full views that exchanges digests of all members, instead of gossiping each change. A node starts
   * `exchanges` per `probeInterval`. If digests are datagrams, `maxMembers` is the most that fit into one, and larger
   * clusters are rejected. Otherwise, nodes are assumed to use streams.
   */
  readonly digests?: { readonly exchanges: number; readonly maxMembers?: number };
}
