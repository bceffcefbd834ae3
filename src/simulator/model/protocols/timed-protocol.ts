import { toRecord } from '../../../base/schema/record.ts';
import type { ProtocolCost } from './cost.ts';
import type { ProtocolDescription } from './description.ts';

/** Identifies a published item. Items are numbered from 0 in the order in which they are published. */
export type Item = number;

/**
 * A node's belief about a peer. `dead` means that the peer has failed, and `left` that it has announced its departure.
 * A node's view consists of the peers for which its belief is `alive` or `suspect`.
 */
export type Belief = 'alive' | 'suspect' | 'dead' | 'left' | 'unknown';

/** The node on which a handler is running. The object is reused for other nodes, so do not keep a reference to it. */
export interface TimedNode<State = unknown, Message = unknown, Timer = unknown, Values = unknown> {
  /** The node index, from 0 to n - 1. */
  readonly id: number;
  /** The time since the nodes started, in milliseconds, with microsecond resolution. */
  readonly now: number;
  /** The state that `start` returned for this node. */
  readonly state: State;
  /** The values of the protocol's parameters. Durations are in milliseconds. */
  readonly parameters: Values;
  /** The size of an item's payload, in bytes. */
  readonly itemBytes: number;

  /**
   * Returns the node's neighbors as a new array, in ascending order. They are its neighbors in the graph or, with a
   * membership protocol, the peers in its view.
   */
  neighbors(): number[];
  /**
   * Returns the neighbors of every node in the graph, indexed by node. All nodes share these frozen arrays. A real
   * node has this knowledge only if it is configured with it. Not available with a membership protocol.
   */
  topology(): readonly (readonly number[])[];
  /**
   * Returns whether this node, rather than the peer, opened the connection between them. For each pair of nodes, this
   * is decided at random, based on the seed.
   */
  hasDialed(peer: number): boolean;
  /** Returns a seeded random number in [0, 1). */
  random(): number;
  /** Returns a new array with `count` random entries in random order, or with all entries if there are fewer. */
  sample<Entry>(entries: Iterable<Entry>, count: number): Entry[];
  /**
   * Picks a neighbor using the simulation's strategy. Returns undefined if the node has no neighbors. A protocol that
   * calls this must declare `picks: true`.
   */
  pick(): number | undefined;

  /**
   * Sends a message on the persistent stream to a peer. Messages on a stream arrive in order, and packet loss delays
   * them instead of dropping them. A message must be plain data: numbers, strings, booleans, null, arrays, typed
   * arrays and plain objects. The peer receives a copy, unless the protocol declares `immutableMessages`.
   *
   * @param bytes the message's size on the wire, excluding transport headers
   */
  send(peer: number, message: Message, bytes: number): void;
  /**
   * Like `send`, but with priority: the message is sent before all non-urgent messages to the same peer that are still
   * queued. A message that is already being transmitted is not interrupted.
   */
  sendUrgent(peer: number, message: Message, bytes: number): void;
  /**
   * Returns how many messages are queued on the persistent stream to a peer, including the message being transmitted.
   * Messages queue up when the uplink or the congestion window is full. To model a bounded queue, drop messages when
   * this number is too high. Under a congestion window, a message that fits into the rest of a waiting segment is not
   * counted, since a socket's buffer would take it.
   */
  backlog(peer: number): number;
  /**
   * Like `send`, but opens a new stream for the message. Opening the stream takes one round trip before the message is
   * sent.
   */
  dial(peer: number, message: Message, bytes: number): void;
  /** Like `send`, but as a datagram, which may be lost or arrive out of order. */
  sendDatagram(peer: number, message: Message, bytes: number): void;
  /** Schedules `timeout(node, timer)` after `delay` milliseconds. */
  setTimer(delay: number, timer: Timer): void;

  /** Returns whether the node has published or delivered an item. */
  has(item: Item): boolean;
  /**
   * Reports that the node has received a copy of an item from the peer `from`. If the item arrives in chunks, call this
   * when the copy is complete, with the peer that sent the last chunk. If that peer does not have the whole item
   * itself, the run's results contain no hop counts.
   *
   * Pass null for `from` if the sender cannot be observed. The run's results then contain no hop counts.
   *
   * @returns true for the node's first copy of the item, and false for a duplicate
   */
  deliver(item: Item, from: number | null): boolean;
  /**
   * Like `deliver`, for an item in a full state that peers exchange again and again. It counts no duplicate, but tells
   * that a node which has lost its state holds the item again.
   */
  merge(item: Item, from: number | null): void;
  /** Increments one of the protocol's `counters` by `amount` (default: 1). */
  count(counter: string, amount?: number): void;
  /**
   * Adds text to the log that `gossip run --log` writes, with this node and the current time. It does nothing in other
   * runs, and it never changes a run.
   */
  log(text: string): void;
}

/** The additional API, beyond `TimedNode`, that the nodes of a membership protocol have. */
export interface MembershipPart {
  /** The total number of nodes, including nodes that are down or join later. */
  readonly nodeCount: number;
  /** How long a write on a stream is retried before it times out, in milliseconds. */
  readonly streamTimeout: number;
  /** When the warm-up ends, in milliseconds since the nodes started. */
  readonly warmUp: number;

  /**
   * Returns a node's current address, as a DNS lookup would: 0 at first, and one more each time that the node starts
   * with a new address. Messages are delivered by node, so the protocol has to ignore those meant for a former address.
   */
  addressOf(node: number): number;
  /**
   * Reports the node's new belief about a peer.
   *
   * @param address the address at which the node lists the peer (default: 0). Views do not agree while it is outdated
   */
  believe(peer: number, belief: Belief, address?: number): void;
  /**
   * Returns the belief about a peer that this node last reported with `believe`. With partial views, peers that are dead
   * or have left are not remembered, so the result for them is `unknown`.
   */
  beliefOf(peer: number): Belief;
  /** Reports that this node's probe of a peer failed, regardless of what the node believes afterward. */
  accuse(peer: number): void;
  /**
   * Returns a node through which this node can join the cluster, like an entry of a seed list. The result is the first
   * of these that is available:
   * - the contact node that the simulation's `join` fault specifies, even if that node is down
   * - a random running node that has been present from the start
   * - the node that has been running longest
   *
   * Returns undefined if no node is running. At time 0, the result always has a lower id than this node, which
   * guarantees that the initial nodes form one connected cluster.
   */
  contact(): number | undefined;
}

/** The node of a membership protocol. */
export interface MembershipNode<
  State = unknown,
  Message = unknown,
  Timer = unknown,
  Values = unknown,
> extends TimedNode<State, Message, Timer, Values>,
    MembershipPart {}

/** A membership protocol's defaults for simulation settings. Times are in milliseconds. */
export interface TimedDefaults {
  /** The number of items, which may be 0. */
  readonly items?: number;
  readonly itemBytes?: number;
  readonly streamTimeout?: number;
  /** The MTU in bytes, if it is not 1,500. Protocols listed beside it get it too. */
  readonly mtu?: number;
  /** Overrides the protocol's `warmUp`. */
  readonly warmUp?: number;
  /**
   * The minimum time for which a run continues after the last fault. With `items: 0`, this is also the length of a run
   * without faults.
   */
  readonly afterFaults?: number;
}

/** The properties that a membership protocol declares. */
export interface MembershipDeclaration {
  /**
   * The kind of view that each node maintains:
   * - `full`: each node lists all other nodes. The initial nodes start as a cluster in which every node believes that
   *   all others are alive.
   * - `partial`: each node has a few neighbors, and starts with none.
   *
   * A node that joins later, or restarts without its state, knows no peers. With full views, simulated message loss
   * also applies during the warm-up. This lets the rate of false alarms reach its steady state before outcomes are
   * counted.
   */
  readonly views: 'full' | 'partial';
  /** With full views, the memory that a node needs for each other node, in bytes. Default: 100. */
  readonly bytesPerMember?: number;
  /**
   * Whether a newly published item replaces the earlier items from the same source, as a state update does. Default:
   * false.
   */
  readonly supersedes?: boolean;
  /** Whether the protocol uses `node.addressOf`. Only then can a fault give nodes a new address. Default: false. */
  readonly addresses?: boolean;
}

/** The declarations about items that depend on a parameter. Each field replaces that of the protocol. */
export type Variant = Partial<
  Pick<MembershipProtocol, 'mostItemBytes' | 'counters' | 'peakCounters'> &
    Pick<MembershipDeclaration, 'supersedes'>
>;

/**
 * A parameter of a timed protocol. Users write durations with a unit, but the durations in this declaration are in
 * milliseconds.
 */
export type TimedParameter = {
  readonly description: string;
  /**
   * Alternative names that users can write for this parameter, such as the keys in the config files of real libraries.
   * Results always show the parameter's main name, never an alias.
   */
  readonly aliases?: readonly string[];
  /**
   * Whether results leave the parameter out unless the user or a preset sets it. Use this for a feature that is off by
   * default, so that simulations without the feature keep their columns. Default: false.
   */
  readonly optional?: boolean;
  /** The other parameters that must be on or above 0 (true), or off (false). Otherwise, setting this one gets a notice. */
  readonly needs?: Readonly<Record<string, boolean>>;
} & (
  | { readonly type: 'boolean'; readonly default: boolean }
  | {
      readonly type: 'integer' | 'number' | 'duration';
      readonly default: number;
      readonly minimum?: number;
      readonly maximum?: number;
    }
);

/** The values of parameters, by name. */
export type TimedValues = Readonly<Record<string, number | boolean>>;

/** Defines how visualizations of a run show the protocol. Its functions must not modify the state or the timer. */
export interface Drawing<State = unknown, Timer = unknown> {
  /**
   * The edges to draw. `name` is their label, such as "mesh". `of` takes a node's state and returns the peers to which
   * an edge is drawn from that node.
   */
  readonly edges?: { readonly name: string; of(state: State): Iterable<number> };
  /**
   * Returns a label for a timer, such as "heartbeat". Default: the timer itself if it is a string, otherwise its
   * `kind`.
   */
  timerName?(timer: Timer): string;
}

/** The default limits of the library that a protocol models. */
export interface LibraryLimits {
  /** The library's name, for messages. */
  readonly library: string;
  /** The largest payload that the library delivers, in bytes. Larger items are still simulated, but with a warning. */
  readonly itemBytes?: number;
  /** The default for `--stream-timeout`, in milliseconds. A membership protocol sets this in `defaults` instead. */
  readonly streamTimeout?: number;
}

/** A timed protocol: the handlers with which a node reacts to published items, messages and timers. */
export interface TimedProtocol<
  State = unknown,
  Message = unknown,
  Timer = unknown,
  Values = TimedValues,
  /** The additional API, beyond `TimedNode`, that the protocol's nodes have. */
  More = unknown,
> {
  /** A one-line description. */
  readonly summary: string;
  readonly parameters?: { readonly [Name in keyof Values]: TimedParameter };
  /** Named sets of values that override the parameter defaults. A preset only applies if selected with `--preset`. */
  readonly presets?: Readonly<Record<string, Partial<Values>>>;
  /**
   * The default length of the warm-up, in milliseconds: the time that nodes need to get ready before the first item is
   * published. `--warm-up` overrides it. Default: 0.
   */
  readonly warmUp?: number;
  /**
   * The possible values of the `kind` field of the protocol's messages. For each kind, the results get a column
   * `bytes_per_s_KIND`. A message without a `kind` field counts as the first kind in this list. If the list is omitted,
   * the results do not break traffic down by kind.
   */
  readonly kinds?: readonly string[];
  /**
   * The protocol's own counters, which handlers increment with `node.count`. Maps each counter's name, which is also
   * its column in the results, to a description. A run reports each counter's mean over the surviving nodes.
   */
  readonly counters?: Readonly<Record<string, string>>;
  /** The counters for which a run instead reports the largest amount that a surviving node passed to `node.count`. */
  readonly peakCounters?: readonly string[];
  /** Whether the protocol calls `node.pick`, and therefore depends on the strategy. Default: false. */
  readonly picks?: boolean;
  /** Whether the protocol calls `node.deliver` for duplicates too. If not, their number is empty. Default: true. */
  readonly reportsDuplicates?: boolean;
  /**
   * Whether a node still holds its items after it has lost its state. Default: true if the protocol acts on `node.has`
   * or on the result of `node.deliver`, which remember items across restarts.
   */
  readonly keepsItems?: boolean;
  /**
   * Whether no node changes a message, or anything in it, once it has been sent. The receiver then gets the sender's
   * object instead of a copy, which is faster. `gossip protocols check` verifies this. Default: false.
   */
  readonly immutableMessages?: boolean;
  readonly libraryLimits?: LibraryLimits;
  /** Describes the protocol in analysis results and reports. */
  readonly description?: ProtocolDescription;
  /** Returns the resources that the protocol needs with these parameter values. */
  estimateCost?(values: Values): ProtocolCost;
  readonly drawing?: Drawing<State, Timer>;
  /**
   * Validates the parameter values and makes them consistent with each other. Called before any run starts.
   *
   * @param given the names of the parameters that the user set; all other parameters may be adjusted
   * @returns the values to use, or an error message that states the problem and how to fix it
   */
  settle?(values: Values, given: ReadonlySet<keyof Values>): Values | string;

  /** Called at time 0 or when a node joins, and whenever it restarts without its state. Returns its initial state. */
  start?(node: TimedNode<undefined, Message, Timer, Values> & More): State;
  /** Called on the source node to publish an item. */
  publish(node: TimedNode<State, Message, Timer, Values> & More, item: Item): void;
  receive(
    node: TimedNode<State, Message, Timer, Values> & More,
    from: number,
    message: Message,
  ): void;
  timeout?(node: TimedNode<State, Message, Timer, Values> & More, timer: Timer): void;
  /**
   * Called once for each message to `peer` that was sent on a stream and was not delivered within the stream timeout.
   *
   * If the protocol runs on top of a membership protocol, timeouts do not call this handler. It is instead called when
   * a neighbor leaves the node's view, and after each message from a node that is not a neighbor.
   */
  unreachable?(node: TimedNode<State, Message, Timer, Values> & More, peer: number): void;
  /**
   * Called when a peer that was reported as `unreachable` can be reached again, because no crash or partition separates
   * the two nodes anymore. There is one call for each call to `unreachable`, unless the node loses its state first.
   *
   * If the protocol runs on top of a membership protocol, this is instead called when a peer enters the node's view.
   */
  reachable?(node: TimedNode<State, Message, Timer, Values> & More, peer: number): void;
  /**
   * Called when the node begins to leave gracefully, so that it can tell its peers. Until its grace period ends, the node
   * still receives messages and timers, but publishes no items.
   */
  leave?(node: TimedNode<State, Message, Timer, Values> & More): void;
  /** Called on each surviving node when the run ends. Use it to report final state with `count`. */
  end?(node: TimedNode<State, Message, Timer, Values> & More): void;
  /**
   * Frees what a state holds outside the JavaScript heap. Called once for each state that `start` returned: when its
   * node loses the state, or when the run ends, fails or is aborted.
   */
  disposeState?(state: State): void;
}

/** A membership protocol. If it does not define `publish`, it runs with flooding on top. */
export interface MembershipProtocol<
  State = unknown,
  Message = unknown,
  Timer = unknown,
  Values = TimedValues,
> extends Omit<TimedProtocol<State, Message, Timer, Values, MembershipPart>, 'publish'> {
  /**
   * Marks the protocol as a membership protocol: it ignores the graph's edges, and its nodes report their beliefs about
   * peers.
   */
  readonly membership: MembershipDeclaration;
  /** The maximum payload of an item, in bytes. Default: unlimited. */
  readonly mostItemBytes?: number;
  /** The presets whose real software sends over TCP what the protocol sends as datagrams. An MTU does not split these. */
  readonly tcpPresets?: readonly string[];
  /** Maps boolean parameters to the declarations that hold while they are true. */
  readonly whenEnabled?: { readonly [Name in keyof Values]?: Variant };
  /**
   * Returns the default simulation settings for the given parameter values. If a simulation sweeps several combinations
   * of parameter values, each setting gets the largest value returned for any combination.
   */
  defaults?(values: Values, preset: string | undefined): TimedDefaults;
  publish?(node: MembershipNode<State, Message, Timer, Values>, item: Item): void;
}

/** Returns whether a protocol, or a file's unvalidated export, is a timed protocol rather than an exchange protocol. */
export function isTimedProtocol(protocol: unknown): protocol is TimedProtocol {
  // An exchange protocol may have extra methods with any name, so `receive` or `publish` alone is not conclusive.
  const has = (name: string) => name in toRecord(protocol);
  return (has('receive') || has('publish')) && !has('hear');
}

/**
 * Returns whether a protocol is a membership protocol or runs on top of one. The check looks at `membership.views`,
 * because other protocols may have unrelated fields with the same names as the fields of `MembershipProtocol`.
 */
export function isMembership(protocol: unknown): protocol is MembershipProtocol {
  return (
    isTimedProtocol(protocol) && typeof toRecord(toRecord(protocol).membership).views === 'string'
  );
}

/** Returns what a protocol declares for these parameter values. */
export function resolveVariant(protocol: TimedProtocol, values: TimedValues): Required<Variant> {
  const { counters = {}, peakCounters = [] } = protocol;
  const {
    membership,
    mostItemBytes = Infinity,
    whenEnabled = {},
  } = isMembership(protocol) ? protocol : {};
  return Object.assign(
    { counters, peakCounters, mostItemBytes, supersedes: membership?.supersedes === true },
    ...Object.entries(whenEnabled).map(([name, variant]) => values[name] && variant),
  );
}

/** Returns whether a protocol has full views, in which each node lists all other nodes. */
export function hasFullViews(protocol: unknown): boolean {
  return isMembership(protocol) && protocol.membership.views === 'full';
}
