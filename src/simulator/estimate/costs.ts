/**
 * Measured costs. Sizes are in bytes. Times are in seconds, on one core of a machine on which the probe of
 * `measureSlowdown` takes `PROBE`. On other machines, all times scale by about the same factor. Most costs are the
 * rounded slope of a line fitted to measurements, and some rest on only a few commands. bench/simulator/estimates.ts
 * checks the times and the sizes of results.
 *
 * Many costs are given per slot. A slot is a position in a graph's arrays, so a graph has nodes + 2 * edges slots.
 */
import { KEPT_SOCKETS } from '../../node/defaults.ts';

/**
 * Seconds for the probe. This is a chosen unit, not a measurement. A 2.0 GHz Xeon takes 2 to 4 times as long, depending
 * on the load of its other threads.
 */
export const PROBE = 4e-4;

/** Seconds to start and stop the program. */
export const START_PROGRAM = 0.4;

/** Seconds per slot to read a graph file, including finding its connected components and hashing it. */
export const READ_SLOT = 2e-7;
/** Seconds per slot to compute each graph measure. */
export const MEASURE_SLOT = { communities: 4e-6, eigenvector: 4e-7, hubScore: 2e-7 } as const;
/** Multiply this by the number of nodes and by the number of slots to get the seconds needed to compute betweenness. */
export const BETWEENNESS_NODE_SLOT = 1.2e-8;
/** Multiply this by the number of rumors and by the number of slots to get the seconds needed to plan a timetable. */
export const TIMETABLE_RUMOR_SLOT = 8e-10;
/** Seconds to compute a strategy's weights, per slot of the graph and per execution (combination of parameters). */
export const WEIGH_SLOT = 3e-8;
/** Seconds per slot of the graph that an earlier round of a running cluster adds to its exchanges, to weigh neighbors. */
export const EARLIER_ROUND_SLOT = 5e-9;

/**
 * Seconds per exchange for a simulation that runs in a single process, by how partners are picked. In each pair, the
 * first value is for graphs that fit in the CPU cache, and the second is for graphs with at least `CACHED_SLOTS` slots.
 */
export const EXCHANGE = {
  uniform: [2e-8, 4e-8],
  weighted: [2.5e-8, 6e-8],
  memory: [9e-8, 2e-7],
  /** The cost in the `fast-learning` loop. It grows with the degree. */
  'fast-learning': [5e-8, 1e-7],
  /** The cost in the `learning` loop. Most of it is the strategy's, and grows with the degree. */
  learning: [1.5e-7, 3e-7],
  /**
   * The cost in the engine's general round loop, which supports all settings. The first three entries are for the
   * optimized (fast) loop.
   */
  general: [2e-7, 4e-7],
} as const;
export const CACHED_SLOTS = 2_000_000;
/**
 * The time per exchange in the `lanes` loop, as a fraction of the `EXCHANGE` time. That loop simulates several runs at
 * once with vector instructions. The value lies between the fractions for algorithms with and without memory, going by
 * the times in bench/simulator/rounds.ts.
 */
export const LANES_TIME_FACTOR = 0.25;
/** The fixed seconds per run in a single process, in addition to the time of its exchanges. */
export const RUN = 5e-5;
/** Seconds per node and round to write a run's history of node values, for each kind of history. */
export const HISTORY = { rounds: 1e-7, changes: 4e-8, summaries: 0, none: 0 } as const;
/**
 * Seconds to write one object to a folder, or to a MinIO server on the same machine. Measured with 16 concurrent
 * writes.
 */
export const PUT = { folder: 1.5e-4, minio: 1e-3 } as const;
/** Seconds to draw one frame of a GIF: a fixed cost (`each`), plus a cost per node (`node`). */
export const FRAME = { each: 0.008, node: 3e-6 } as const;
/** Seconds to draw the PNG of a run. */
export const SHEET = 0.06;

/** Seconds that each host process adds until the first run has ended. Measured with 3 to 34 hosts on 2 cores. */
export const START_HOST = 0.3;
/**
 * Seconds to configure a host: a fixed cost (`call`), plus a cost for each number in the graph's arrays (`number`),
 * plus a cost for each address of another host (`peer`). The host and the runner each spend this time.
 */
export const CONFIGURE = { call: 3e-3, number: 1.5e-7, peer: 2e-6 } as const;
/**
 * The overhead, in seconds, of one call in which the runner asks a host to run a batch of rounds. `runner` and `host`
 * are the fixed costs on the two sides. `value` is the additional cost per start value, which both sides pay.
 */
export const CALL = { runner: 3e-4, host: 5e-4, value: 5e-8 } as const;
/**
 * Seconds per node to compute the turns of one round. Every process computes the turns of all nodes, including nodes
 * that it does not hold.
 */
export const PLAN_NODE = 1e-7;
/** Seconds that the runner needs to read one node's value in one round. */
export const ROUND_NODE = 3e-7;
/**
 * Seconds for an exchange between nodes on different hosts, summed over both hosts. `alone` applies if the hosts are
 * otherwise idle, and `among` applies if they are handling many other messages.
 */
export const MESSAGE = { alone: 4e-4, among: 2.8e-5 } as const;

/**
 * The costs of a node service.
 * - `start`: seconds that each process adds until the first run begins, on 2 cores
 * - `startNode`: seconds that each node adds to that, for each graph and simulation
 * - `call`: seconds per call of the runner, with the exchange that it may cause
 * - `packedCall`: the same if nodes share processes, which then rarely wait to be scheduled
 * - `processBytes`: the memory of a process that runs from the source on Deno, which needs more than Node
 * - `podBytes`: the request of a pod, between a node's private memory (about 50 MB) and its peak RSS
 * - `nodeBytes`: the memory of each further node of a process, with the garbage that V8 lets it leave
 * - `neighborBytes`: the same for what it knows of a neighbor
 * - `socketBytes`: the same for one end of an idle connection between neighbors
 * - `keptSockets`: how many of these a process keeps at most for each of its nodes, if it has several
 * - `clientBytes`: the runner's memory for each node
 */
export const NODE_SERVICE = {
  start: 0.3,
  startNode: 3e-3,
  call: 5e-4,
  packedCall: 1.5e-4,
  processBytes: 115e6,
  podBytes: 80e6,
  nodeBytes: 300e3,
  neighborBytes: 300,
  socketBytes: 10e3,
  keptSockets: KEPT_SOCKETS,
  clientBytes: 300e3,
} as const;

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
/**
 * The size in bytes of the Kubernetes Secret that tells pods what to simulate. `assignment` is the fixed size. Each
 * graph adds `graph` bytes, plus the length of its name.
 */
export const SECRET = { assignment: 1800, graph: 90 } as const;

/**
 * Bytes used by a host. Measured with the default number of concurrent runs, and with a memory limit below 512 MiB (the
 * limit matters because V8 collects garbage earlier under a lower limit).
 * - `slot`, `weight`: per slot of the graph
 * - `address`: per host
 * - `planned`: per node of the graph, for each concurrent run
 * - `running`: per node on this host, for each concurrent run
 * - `maxRunning`: caps the count that `running` is multiplied by (nodes × concurrent runs), because at most this many
 *   nodes have a pending message
 */
export const HOST = {
  process: 38e6,
  slot: 36,
  weight: 70,
  address: 220,
  planned: 200,
  running: 14_000,
  maxRunning: 4000,
} as const;
/**
 * Bytes used by a runner.
 * - `process`: the base size
 * - `slot`: per slot of the graph
 * - `community`: per slot of the graph, for detecting communities
 * - `host`: per host
 * - `planned`: per node of the graph, for each concurrent run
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
 * - `thread`: per additional thread
 * - `threadSlot`: per slot of the graph in each additional thread, including the copy of the graph in WebAssembly
 *   memory
 * - `slot`: per slot of the graph
 * - `community`: per slot of the graph, for detecting communities
 * - `history`: per node, for run histories that have not been written yet
 * - `histories`: the maximum total for those histories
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
 * Memory outside the heap, measured with a WebAssembly module in Go. A node starts with 4 MB, and grows with its garbage
 * until its collector keeps up. If no pilot run has measured this, a node is assumed to grow by the fraction `growth`
 * during its first `events` events. `thread` is the bytes per thread for compiled code and for the nodes of earlier
 * runs that are not freed yet.
 */
export const EXTERNAL = { growth: 1.5, events: 1000, thread: 75e6 } as const;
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
 * The costs of membership protocols with full views (every node lists every other node) and with partial views. They
 * were measured with the built-in protocols. Byte figures are peaks that include uncollected garbage.
 */
export const VIEWS = {
  /**
   * Bytes per node, excluding the member lists. `full` applies to full views, and `partial` to partial views.
   * `partialBelow` replaces `partial` if a broadcast protocol runs on top of the membership protocol and keeps its
   * state in objects.
   */
  full: 12_000,
  partial: 16_000,
  partialBelow: 28_000,
  /** Bytes per pair of nodes, for a protocol that does not declare `bytesPerMember`. */
  member: 100,
  /**
   * The cost for one node to handle a membership update about one member. `news` is the memory in bytes, and `newsTime`
   * is the time in seconds. `newsWaiting` is how much the update's pending timers count toward `MAX_PENDING_WEIGHT`.
   */
  news: 800,
  newsWaiting: 7,
  newsTime: 7e-6,
  /**
   * `garbage` is the bytes of garbage that one node creates while handling one membership update. `maxGarbage` caps the
   * total over all updates.
   */
  garbage: 1600,
  maxGarbage: 160e6,
  /** How long an update occupies memory, in seconds. */
  newsSeconds: 60,
  /** The fraction of the estimated memory for objects that is live data rather than garbage. */
  liveShare: 0.4,
  /** Seconds per pair of nodes to initialize the member lists. */
  startSeconds: 2.7e-8,
  /**
   * The number of events per node.
   * - `quiet`: per probe interval, while nothing else happens
   * - `item`: per published item
   * - `change`: multiplied by the square root of the number of members whose status changes
   */
  events: {
    full: { quiet: 4, item: 20, change: 35 },
    partial: { quiet: 0.35, item: 5, change: 0 },
  },
} as const;
/** What digests of all members add to `VIEWS`, measured with scuttlebutt. */
export const DIGESTS = {
  /** The events of an exchange, and its seconds per member. */
  events: 3,
  memberSeconds: 5e-9,
  /** Its seconds for each node that has restarted, which a digest in datagrams then lists twice. */
  restartSeconds: 4e-8,
  /** Bytes that wait for the garbage collector: per pair of nodes, and at most. Streams double them. */
  garbage: 30_000,
  maxGarbage: 110e6,
  /** The bytes of a stream, and the most peers to which a node opens one in a run of the default length. */
  stream: 500,
  maxStreams: 700,
} as const;
/**
 * Heap usage in bytes after a full garbage collection. It was measured on Node 24 with 4 to 50 peers per node, and
 * rounded down. These figures exclude the state of timed protocols, which each protocol declares itself. heap.test.ts
 * repeats the measurements.
 */
export const HEAP = {
  /**
   * The heap that the program itself uses. `min` was measured in a worker thread of the bundled build, and `max` in the
   * main thread when running from source.
   */
  program: { min: 8 * 2 ** 20, max: 32 * 2 ** 20 },
  /** The heap per node in a run of an exchange protocol, in bytes. */
  exchanges: { min: 40, max: 200 },
  /**
   * The maximum bytes per link if streams have a congestion window: `connection` once, plus `write` for each item in
   * flight on the link. Unless an uplink delays it, a small item is assumed to be in flight for one long round trip.
   */
  window: { connection: 800, write: 300, roundTripMicroseconds: 300_000 },
  /**
   * The assumed number of neighbors per node when a broadcast protocol runs on top of a membership protocol with
   * partial views.
   */
  activeView: 4,
  /** How long an item is assumed to be in flight. */
  spreadMicroseconds: 2e6,
  /** A safety factor that allows for different latencies. */
  margin: 1.75,
  /**
   * The share of the heap limit that a run can rely on. Above it, V8 aborts the process if several collections in a row
   * take most of the time, which depends on the machine's load (`Heap::IsIneffectiveMarkCompact` in V8's heap.cc).
   */
  usable: 0.8,
} as const;
