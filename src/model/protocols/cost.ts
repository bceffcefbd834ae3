/**
 * The resources that a timed protocol needs. `gossip plan` bases its estimates on these figures, and runs that cannot
 * fit in memory are rejected.
 */

/**
 * The bytes of JavaScript heap per node that survive a full garbage collection. These figures can cause a run to be
 * rejected, so round them down.
 */
export interface HeapCost {
  /** The size of a node's initial state. */
  readonly node: number;
  /** The additional state per neighbor. */
  readonly peer?: number;
  /**
   * The additional state under traffic: `busy` once per node, `item` per cached item, and `link` per link that an item
   * is crossing.
   */
  readonly busy?: number;
  readonly item?: number;
  readonly link?: number;
  /** The maximum additional state per link for each further item in flight. */
  readonly overlap?: number;
}

/** The result of a timed protocol's `estimateCost`. Times are in milliseconds. */
export interface ProtocolCost {
  /** If omitted, runs are never rejected for needing too much heap. */
  readonly heap?: HeapCost;
  /** How long a node caches an item. Default: 0. */
  readonly cacheTime?: number;
  /** Whether node state consists of JavaScript objects, as opposed to typed arrays or no state at all. Default: true. */
  readonly keepsObjects?: boolean;
  /**
   * A lower bound on the mean number of copies of an item that a node sends. Infinity means one copy to each neighbor.
   * Default: 0.
   */
  readonly minCopies?: number;
  /** The maximum number of peers to which a node sends an item. Default: all neighbors. */
  readonly maxCopies?: number;
  /**
   * For a broadcast protocol on full views, where every node is a neighbor: the bytes of state and the number of
   * pending events per pair of nodes.
   */
  readonly onFullViews?: { readonly bytes: number; readonly waiting: number };
  /** For a membership protocol: the time between two probes by a node. */
  readonly probeInterval?: number;
  /**
   * For full views: the value of `bytesPerMember` when there is no loss and there are no slow nodes to cause
   * refutations. Default: `bytesPerMember`.
   */
  readonly calmBytesPerMember?: number;
}
