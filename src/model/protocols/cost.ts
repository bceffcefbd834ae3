/** What a timed protocol needs of a machine. `gossip plan` estimates from it, and runs that cannot fit are refused. */

/** Bytes of JavaScript heap per node that survive a full garbage collection. They can refuse a run, so round them down. */
export interface HeapCost {
  /** Its state at the start. */
  readonly node: number;
  /** Further state for each neighbor. */
  readonly peer?: number;
  /** What traffic adds: once, for each cached item, and for each link that an item is crossing. */
  readonly busy?: number;
  readonly item?: number;
  readonly link?: number;
  /** The most that each further item in flight adds per link. */
  readonly overlap?: number;
}

/** What `estimateCost` of a timed protocol returns. Times are in milliseconds. */
export interface ProtocolCost {
  /** Without it, runs are never refused for their heap. */
  readonly heap?: HeapCost;
  /** For how long a node caches an item. Default: 0. */
  readonly cacheTime?: number;
  /** Whether nodes keep objects, rather than typed arrays or nothing. Default: true. */
  readonly keepsObjects?: boolean;
  /** The fewest copies of an item that a node sends on average; Infinity: one to each neighbor. Default: 0. */
  readonly minCopies?: number;
  /** The most peers to which a node sends an item. Default: all neighbors. */
  readonly maxCopies?: number;
  /** Of a broadcast protocol whose neighbors are all nodes: its bytes and its waiting events for each pair of nodes. */
  readonly onFullViews?: { readonly bytes: number; readonly waiting: number };
  /** Of a membership protocol: the time between two probes of a node. */
  readonly probeInterval?: number;
  /** With full views: `bytesPerMember` while neither loss nor slow nodes make members refute. Default: the same. */
  readonly calmBytesPerMember?: number;
}
