/**
 * Measured costs, in bytes and in seconds of one core of a 2-core Intel Xeon virtual machine. Each figure is the
 * rounded slope of a line fitted to measurements; run bench/needs.ts and bench/estimates.ts to repeat them. On other
 * machines, all times scale by about the same factor.
 *
 * A slot is a position in a graph's arrays. There is one slot per node and two per edge.
 */

/** Seconds to start and stop the program. */
export const START_PROGRAM = 0.4;

/** Seconds per slot to read a graph file, including finding its connected components and hashing it. */
export const READ_SLOT = 2e-7;
/** Seconds per slot to compute a measure. */
export const MEASURE_SLOT = { communities: 4e-6, eigenvector: 4e-7, hubScore: 2e-7 } as const;
/** Seconds to compute betweenness, per (number of nodes * number of slots). */
export const BETWEENNESS_NODE_SLOT = 1.2e-8;
/** Seconds per slot and execution to compute a strategy's weights. */
export const WEIGH_SLOT = 3e-8;

/**
 * Seconds per exchange in memory. The first value is for graphs that fit in the CPU cache, and the second for graphs
 * with at least `CACHED_SLOTS` slots.
 */
export const EXCHANGE = {
  uniform: [2e-8, 4e-8],
  weighted: [2.5e-8, 6e-8],
  memory: [9e-8, 2e-7],
  /** The cost in the general loop. The entries above are for the fast loop. */
  general: [2e-7, 4e-7],
} as const;
export const CACHED_SLOTS = 2_000_000;
/**
 * The fraction of the `EXCHANGE` time that the lanes loop needs. It lies between the ratios that bench/rounds.ts
 * measures without and with memory.
 */
export const LANES_TIME_FACTOR = 0.25;
/** Seconds per run in memory, in addition to its exchanges. */
export const RUN = 5e-5;
/** Seconds per node and round to write a history, by its kind. */
export const HISTORY = { rounds: 1e-7, changes: 4e-8, summaries: 0, none: 0 } as const;
/** Seconds per written object with 16 concurrent writes, to a folder and to MinIO on the same machine. */
export const PUT = { folder: 1.5e-4, minio: 1e-3 } as const;
/** Seconds per frame of a GIF, and per node in a frame. */
export const FRAME = { each: 0.15, node: 1.5e-4 } as const;

/** Seconds of wall time per host process until it is ready, with 8 concurrent starts on 2 cores. */
export const START_HOST = 0.11;
/**
 * Seconds to configure a host: per call, per number in the graph's arrays, and per peer address. The runner spends the
 * same time.
 */
export const CONFIGURE = { call: 3e-3, number: 1.5e-7, peer: 2e-6 } as const;
/**
 * Seconds per call that runs a batch of rounds, on the runner and on the host. `value` is the additional cost per start
 * value, on each of them.
 */
export const CALL = { runner: 3e-4, host: 5e-4, value: 5e-8 } as const;
/** Seconds per node to plan a round. Every process plans the turns of all nodes. */
export const PLAN_NODE = 1e-7;
/** Seconds per node and round for the runner to read a value. */
export const ROUND_NODE = 3e-7;
/**
 * Seconds per exchange between two hosts, summed over both: `alone` if the hosts are otherwise idle, and `among` if
 * they are handling many other messages.
 */
export const MESSAGE = { alone: 4e-4, among: 1.2e-5 } as const;

/** Seconds of wall time until the first pod on a machine is ready, and for each additional pod on that machine. */
export const START_POD = { first: 4, each: 0.36 } as const;
/** CPU seconds per pod to load and compile the code for its first request and first rounds. */
export const POD_WARM_UP = 0.7;
/** Seconds for the operator to accept a Simulation and, at the end, to report its completion. */
export const OPERATOR = 3;

/**
 * Bytes per object in etcd, where the API server stores objects as protobuf. A pod's events (four of 600 bytes each)
 * are kept for an hour.
 */
export const ETCD = {
  pod: 6000,
  podEvents: 2400,
  job: 4400,
  service: 1300,
  endpoint: 280,
  networkPolicy: 1500,
  simulation: 2500,
} as const;
/** Bytes of the Secret that holds an assignment: a fixed size, plus a size per graph that excludes the graph's name. */
export const SECRET = { assignment: 1800, graph: 90 } as const;

/**
 * Bytes used by a host whose memory limit is below 512 MiB (V8 collects garbage earlier under a lower limit), measured
 * with the default number of concurrent runs.
 * - `slot`, `weight`: per slot of the graph
 * - `address`: per host
 * - `planned`: per node of the graph and concurrent run
 * - `played`: per local node and concurrent run, counting at most `mostPlayed`, because no more than that have a
 *   pending message
 */
export const HOST = {
  process: 38e6,
  slot: 36,
  weight: 70,
  address: 220,
  planned: 200,
  played: 14_000,
  mostPlayed: 4000,
} as const;
/**
 * Bytes used by a runner: for the process, per slot, per slot for communities, per host, and per node and concurrent
 * run (`planned`).
 */
export const RUNNER = {
  process: 180e6,
  slot: 60,
  community: 300,
  host: 150_000,
  planned: 500,
} as const;
/**
 * Bytes used by a process that simulates in memory.
 * - `process`: the base size
 * - `thread`, `threadSlot`: per additional thread, and per slot in that thread (including its kernel's copy of the
 *   graph)
 * - `slot`, `community`: per slot, and per slot for communities
 * - `history`, `histories`: for histories that have not been written yet, per node and as an overall cap
 */
export const WORKER = {
  process: 130e6,
  thread: 20e6,
  threadSlot: 65,
  slot: 20,
  community: 300,
  history: 6000,
  histories: 64e6,
} as const;

/** Seconds per event of a timed run, used if no pilot run has measured the actual cost. */
export const EVENT = 1.5e-6;
/**
 * Bytes used by a timed run, per node, per slot and per message in flight. `arrays` applies to flooding and exchange
 * protocols, whose state is in typed arrays. `objects` applies to protocols that keep their state in objects, such as
 * gossipsub and Plumtree.
 */
export const TIMED_RUN_BYTES = {
  arrays: { node: 600, slot: 60, message: 30 },
  objects: { node: 5000, slot: 700, message: 160 },
} as const;

/**
 * The costs of full and partial views, measured with the built-in protocols. Byte figures are peaks that include
 * uncollected garbage.
 */
export const VIEWS = {
  /**
   * Bytes per node, excluding the member lists: with full views, with partial views, and with partial views under a
   * broadcast protocol that keeps objects.
   */
  full: 12_000,
  partial: 16_000,
  partialBelow: 28_000,
  /** Bytes per pair of nodes, for a protocol that does not declare `bytesPerMember`. */
  member: 100,
  /** The cost of one node handling an update about one member: in bytes, in weight of pending timers, and in seconds. */
  news: 800,
  newsWaiting: 7,
  newsTime: 4.5e-5,
  /** The additional bytes of garbage per such update, and the cap on the total. */
  garbage: 1600,
  maxGarbage: 160e6,
  /** How long an update occupies memory, in seconds. */
  newsSeconds: 60,
  /** The fraction of the object bytes that is not garbage. */
  liveShare: 0.4,
  /** Seconds per pair of nodes to initialize the member lists. */
  startSeconds: 2.7e-8,
  /** Events per node: per idle second, per item, and per member whose status changes. */
  events: {
    full: { quiet: 4, item: 20, change: 35 },
    partial: { quiet: 0.35, item: 5, change: 0 },
  },
} as const;
/**
 * Bytes of heap that survive a full garbage collection, measured on Node 24 with 4 to 50 peers and rounded down. Each
 * protocol declares its own usage separately. heap.test.ts repeats the measurements.
 */
export const HEAP = {
  /**
   * The heap of the program itself. The minimum is a worker thread of the bundle, and the maximum is the main thread
   * when running from source.
   */
  program: { min: 8 * 2 ** 20, max: 32 * 2 ** 20 },
  /** Per node, for an exchange protocol. */
  exchanges: { min: 48, max: 200 },
  /** With congestion windows, the maximum per link: for its connection, and for each item in flight on the link. */
  window: { connection: 800, write: 300 },
  /** The assumed number of neighbors of a broadcast protocol that runs on partial views. */
  activeView: 4,
  /** How long an item is assumed to be in flight. */
  spreadMicroseconds: 2e6,
  /** A safety factor that allows for different latencies and leaves headroom for the garbage collector. */
  margin: 1.75,
} as const;
