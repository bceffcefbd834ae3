/**
 * Costs in seconds of one core of an Intel Xeon virtual machine (2 cores), and in bytes. Each figure is the rounded
 * slope of a line through the measurements of bench/needs.ts and bench/estimates.ts, which can repeat them. Other
 * machines are faster or slower by about the same factor for all figures.
 *
 * A slot is a position in a graph's arrays. There is one slot per node and two per edge.
 */

/** Seconds to start and stop the program. */
export const START_PROGRAM = 0.4;

/** Seconds per slot to read a graph file, including its connected parts and hashes. */
export const READ_SLOT = 2e-7;
/** Seconds per slot to compute a measure. */
export const MEASURE_SLOT = { communities: 4e-6, eigenvector: 4e-7, hubScore: 2e-7 } as const;
/** Seconds per node and slot. */
export const BETWEENNESS_NODE_SLOT = 1.2e-8;
/** Seconds per slot and execution to compute a strategy's weights. */
export const WEIGH_SLOT = 3e-8;

/**
 * Seconds per exchange in memory, for graphs that fit the processor's cache, and for graphs with CACHED_SLOTS or more.
 */
export const EXCHANGE = {
  uniform: [2e-8, 4e-8],
  weighted: [2.5e-8, 6e-8],
  memory: [9e-8, 2e-7],
  /** In the general loop. The others are of the fast loop. */
  general: [2e-7, 4e-7],
} as const;
export const CACHED_SLOTS = 2_000_000;
/** The part of this time that lanes take: between the figures of bench/rounds.ts without and with memory. */
export const IN_LANES = 0.25;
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
/** Seconds to configure a host: per call, per number of the graph, and per address. The runner needs the same time. */
export const CONFIGURE = { call: 3e-3, number: 1.5e-7, peer: 2e-6 } as const;
/** Seconds per call that plays some rounds, for the runner and for the host, and per start value for both. */
export const CALL = { runner: 3e-4, host: 5e-4, value: 5e-8 } as const;
/** Seconds per node to plan a round. Each process plans all nodes. */
export const PLAN_NODE = 1e-7;
/** Seconds per node and round for the runner to read a value. */
export const ROUND_NODE = 3e-7;
/** Seconds per exchange between two hosts, for both together: if the hosts were idle, and among many other messages. */
export const MESSAGE = { alone: 4e-4, among: 1.2e-5 } as const;

/** Seconds of wall time per machine until the first pod is ready, and for each further pod. */
export const START_POD = { first: 4, each: 0.36 } as const;
/** Seconds of computing per pod to load and compile code for its first request and its first rounds. */
export const FIRST_PLAY = 0.7;
/** Seconds until the operator accepts a Simulation, and until it reports the end. */
export const OPERATOR = 3;

/**
 * Bytes per object in etcd, as the API server stores it in protobuf. The events of a pod (four of 600 bytes each)
 * remain for an hour.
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
/** Bytes of a Secret with an assignment: a fixed part, and a part per graph in addition to its name. */
export const SECRET = { assignment: 1800, graph: 90 } as const;

/**
 * Bytes of a host with a limit below 512 MiB. (V8 collects garbage earlier under a lower limit.) `slot` and `weight`
 * are per slot of the graph, `address` is per host, and `planned` is per node and concurrent run. `played` is per node
 * of this host and concurrent run, up to `mostPlayed`, since only that many have a pending message. Measured with the
 * default number of concurrent runs.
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
/** Bytes of a runner: the process, per slot, per slot for communities, per host, and per node and concurrent run. */
export const RUNNER = {
  process: 180e6,
  slot: 60,
  community: 300,
  host: 150_000,
  planned: 500,
} as const;
/**
 * Bytes of a process that plays in memory: the process, per further thread, per slot in such a thread (with its
 * kernel's copy of the graph), per slot, per slot for communities, and histories that are not written yet, per node and at most.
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

/** Seconds per event of a run in time, if no pilot run has measured them. */
export const EVENT = 1.5e-6;
/**
 * Bytes of a run in time, per node, per slot and per message under way: with flooding and exchanges, whose state is in
 * typed arrays, and with protocols that keep objects, such as gossipsub and Plumtree.
 */
export const IN_TIME = {
  arrays: { node: 600, slot: 60, message: 30 },
  objects: { node: 5000, slot: 700, message: 160 },
} as const;

/** The costs of full and of partial views, as measured with the built-in protocols. Bytes are peaks, with garbage that is not yet collected. */
export const VIEWS = {
  /** Bytes per node, beside the lists: with full views, with partial ones, and with these below a protocol with objects. */
  full: 12_000,
  partial: 16_000,
  partialBelow: 28_000,
  /** Bytes per pair of nodes of a protocol that does not declare them. */
  member: 100,
  /** Per node and member of which it has news: bytes, the weight of waiting timers, and seconds. */
  news: 800,
  newsWaiting: 7,
  newsTime: 4.5e-5,
  /** Further bytes of garbage for each, and for all together. */
  garbage: 1600,
  mostGarbage: 160e6,
  /** For how long news keeps its memory, in seconds. */
  newsSeconds: 60,
  /** The part of the bytes of objects that is no garbage. */
  liveShare: 0.4,
  /** Seconds per pair of nodes to fill the lists. */
  startSeconds: 2.7e-8,
  /** Events per node: in a quiet second, for an item, and for the change of one member. */
  events: {
    full: { quiet: 4, item: 20, change: 35 },
    partial: { quiet: 0.35, item: 5, change: 0 },
  },
} as const;
/**
 * Bytes of heap that survive a full garbage collection, measured on Node 24 with 4 to 50 peers and rounded down.
 * Protocols declare their own share. heap.test.ts measures them again.
 */
export const HEAP = {
  /** The program itself, from a worker thread of the bundle to the main thread of a checkout. */
  program: { min: 8 * 2 ** 20, max: 32 * 2 ** 20 },
  /** Per node of an exchange protocol. */
  exchanges: { min: 48, max: 200 },
  /** With congestion windows, the most per link: for its connection, and for each item that is crossing it. */
  window: { connection: 800, write: 300 },
  /** Number of neighbors on top of partial views. */
  activeView: 4,
  /** How long an item is assumed to be in flight. */
  spreadMicroseconds: 2e6,
  /** The factor that covers other latencies and leaves the garbage collector room to work. */
  margin: 1.75,
} as const;
