/**
 * A timed protocol is a state machine without I/O. A driver calls its handlers, one at a time, and they take no time.
 * They act only through `node`, and report facts from which the driver computes all outcomes.
 */
import type { ProtocolCost } from './cost.ts';
import type { ProtocolDescription } from './description.ts';

/** Something that is published. Items are numbered from 0, in the order of publishing. */
export type Item = number;

/** What a node holds of a peer. Those that are alive or suspect are its view. */
export type Belief = 'alive' | 'suspect' | 'dead' | 'unknown';

/** The node whose handler is running. The object is reused for other nodes, so a protocol must not keep it. */
export interface TimedNode<State = unknown, Message = unknown, Timer = unknown, Values = unknown> {
  /** From 0 to the number of nodes - 1. */
  readonly id: number;
  /** Milliseconds since the nodes started, in whole microseconds. */
  readonly now: number;
  /** What `start` returned for this node. */
  readonly state: State;
  /** The values of the protocol's parameters. Durations are in milliseconds. */
  readonly parameters: Values;
  /** The size of an item's payload, in bytes. */
  readonly itemBytes: number;

  /** Returns a new array with the node's neighbors, ascending: those in the graph, or with membership, its view. */
  neighbors(): number[];
  /** Checks whether this node opened the connection to a peer. A seeded coin decides which of the two did. */
  hasDialed(peer: number): boolean;
  /** Returns a seeded random number from 0 to below 1. */
  random(): number;
  /** Returns `count` random entries of a list, or all if it has no more, in a new array and in random order. */
  sample<Entry>(entries: Iterable<Entry>, count: number): Entry[];
  /** Returns a neighbor by the simulation's strategy; undefined without neighbors. It requires `picks`. */
  pick(): number | undefined;

  /**
   * Writes a message to the lasting stream to a peer. Messages on it arrive in order, and a loss is a delay. The peer
   * gets a copy, so a message must be plain data: numbers, strings, booleans, null, arrays, typed arrays and plain objects.
   *
   * @param bytes its size on the wire, without transport headers
   */
  send(peer: number, message: Message, bytes: number): void;
  /** Sends a message like `send`, but ahead of the messages to that peer that are not urgent and have not begun to leave. */
  sendUrgent(peer: number, message: Message, bytes: number): void;
  /**
   * Returns how many messages on the lasting stream to a peer wait for the uplink or the congestion window, including the
   * one that is leaving. A protocol with a bounded queue drops a message if there are too many.
   */
  backlog(peer: number): number;
  /** Sends a message like `send`, but on a stream that is opened for it, which first takes a round trip. */
  dial(peer: number, message: Message, bytes: number): void;
  /** Sends a message like `send`, but as a datagram. It may be lost, and may overtake others. */
  sendDatagram(peer: number, message: Message, bytes: number): void;
  /** Has `timeout` called with this value after a delay, in milliseconds. */
  setTimer(delay: number, timer: Timer): void;

  /** Checks whether the node has published or delivered an item. */
  has(item: Item): boolean;
  /**
   * Reports a copy of an item that a peer sent, or completed. Returns true for the first copy, and false for a duplicate.
   * If that peer lacks the item itself, as a relay of chunks may, the run has no hops.
   */
  deliver(item: Item, from: number): boolean;
  /** Adds to one of the protocol's `counters` (default: 1). */
  count(counter: string, amount?: number): void;
}

/** What the node of a membership protocol has beside that. */
export interface MembershipPart {
  /** The number of nodes, with those that are down or join later. */
  readonly nodeCount: number;
  /** For how long a write on a stream is tried, in milliseconds. */
  readonly streamTimeout: number;
  /** When the warm-up ends, in milliseconds since the nodes started. */
  readonly warmUp: number;

  /** Reports what the node holds of a peer from now on. */
  believe(peer: number, belief: Belief): void;
  /** Returns what it has reported last. A partial view does not remember the dead, so they are unknown. */
  beliefOf(peer: number): Belief;
  /** Reports that a probe of its own has failed, whatever it believes afterwards. */
  accuse(peer: number): void;
  /**
   * Returns a node to join through, like a list of seeds: the contact that the faults name, or else a random one that is
   * up and has run from the beginning, or else the one that has run longest; undefined if none is up. At time 0 it has a
   * lower id, so that the contacts of the first nodes connect them all.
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

/** Defaults of settings for a membership protocol. Times are in milliseconds. */
export interface TimedDefaults {
  /** The number of items, which may be 0. */
  readonly items?: number;
  readonly itemBytes?: number;
  readonly streamTimeout?: number;
  /** In place of the protocol's `warmUp`. */
  readonly warmUp?: number;
  /** For how long a run goes on at least after the latest fault. With `items: 0`, also the length of a run without faults. */
  readonly afterFaults?: number;
}

/** What a membership protocol says of itself. */
export interface MembershipDeclaration {
  /**
   * - full: each node lists all others. The first nodes start as a cluster in which all believe each other alive.
   * - partial: each node has a few neighbors, and starts with none.
   *
   * A node that joins later, or comes back with amnesia, knows nobody. With full views, messages are lost in the
   * warm-up too, so that false alarms have reached their rate when they are counted.
   */
  readonly views: 'full' | 'partial';
  /** With full views, the memory that a node needs for each other node, in bytes. Default: 100. */
  readonly bytesPerMember?: number;
  /** Whether an item that it publishes replaces the earlier ones of the same source, as an update does. Default: false. */
  readonly supersedes?: boolean;
}

/** A parameter of a timed protocol. Users write durations with a unit; here they are in milliseconds. */
export type TimedParameter = {
  readonly description: string;
  /** Other names that users can write, such as those in the config files of real libraries. Results have its own name. */
  readonly aliases?: readonly string[];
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

/** What pictures of a run show of a protocol. Its functions must not change the state or the timer. */
export interface Drawing<State = unknown, Timer = unknown> {
  /** The edges worth drawing: their name, such as "mesh", and the peers to which a node has one. */
  readonly edges?: { readonly name: string; of(state: State): Iterable<number> };
  /** Returns what a node waits for, such as "heartbeat". Default: the timer if it is a string, or else its `kind`. */
  timerName?(timer: Timer): string;
}

/** The default limits of the library that a protocol models. */
export interface LibraryLimits {
  /** The library's name, for messages. */
  readonly library: string;
  /** The largest payload that it delivers. Larger items are simulated with a warning. */
  readonly itemBytes?: number;
  /** The default of `--stream-timeout`, in milliseconds. A membership protocol has it in `defaults` instead. */
  readonly streamTimeout?: number;
}

/** What a node does when something happens to it. */
export interface TimedProtocol<
  State = unknown,
  Message = unknown,
  Timer = unknown,
  Values = TimedValues,
  /** What its nodes have beside TimedNode. */
  More = unknown,
> {
  /** A description in one line. */
  readonly summary: string;
  readonly parameters?: { readonly [Name in keyof Values]: TimedParameter };
  /** Named values that replace defaults of parameters. Without `--preset`, none is used. */
  readonly presets?: Readonly<Record<string, Partial<Values>>>;
  /** The time that nodes need before items are published, in milliseconds, unless `--warm-up` is given. Default: 0. */
  readonly warmUp?: number;
  /**
   * The values that the field `kind` of its messages can have. Each has a column `bytes_per_s_KIND`. A message without
   * that field is of the first kind. Default: one kind, without a column.
   */
  readonly kinds?: readonly string[];
  /** What each counter means, by the name of its column. A run has the total of the live nodes, divided by their number. */
  readonly counters?: Readonly<Record<string, string>>;
  /** Whether it calls `node.pick`, so that the strategy matters. Default: false. */
  readonly picks?: boolean;
  readonly libraryLimits?: LibraryLimits;
  /** What answers and reports say about it. */
  readonly description?: ProtocolDescription;
  /** Returns what it needs of a machine with these values of its parameters. */
  estimateCost?(values: Values): ProtocolCost;
  readonly drawing?: Drawing<State, Timer>;
  /**
   * Makes the values of parameters fit each other, before anything is played.
   *
   * @param given the names of those that the user has set; the others may be changed
   * @returns the values to play, or a sentence with the problem and its fix
   */
  settle?(values: Values, given: ReadonlySet<keyof Values>): Values | string;

  /** Called at time 0, and when a node comes back with amnesia. Returns the node's state. */
  start?(node: TimedNode<undefined, Message, Timer, Values> & More): State;
  /** Called at the source of an item. */
  publish(node: TimedNode<State, Message, Timer, Values> & More, item: Item): void;
  receive(
    node: TimedNode<State, Message, Timer, Values> & More,
    from: number,
    message: Message,
  ): void;
  timeout?(node: TimedNode<State, Message, Timer, Values> & More, timer: Timer): void;
  /**
   * Called for each write on a stream that was not delivered within the stream timeout. On top of a membership
   * protocol, it is called instead when a neighbor goes, and after each message from a node that is no neighbor.
   */
  unreachable?(node: TimedNode<State, Message, Timer, Values> & More, peer: number): void;
  /**
   * Called after each `unreachable`, as soon as no crash and no partition separates the two nodes. On top of a
   * membership protocol, it is called instead when a neighbor comes.
   */
  reachable?(node: TimedNode<State, Message, Timer, Values> & More, peer: number): void;
  /** Called at each live node when the run ends, to `count` something of its state. */
  end?(node: TimedNode<State, Message, Timer, Values> & More): void;
}

/** A membership protocol. One that does not publish items itself is played with flooding on top. */
export interface MembershipProtocol<
  State = unknown,
  Message = unknown,
  Timer = unknown,
  Values = TimedValues,
> extends Omit<TimedProtocol<State, Message, Timer, Values, MembershipPart>, 'publish'> {
  /** Makes it a membership protocol: it ignores the edges of the graph, and its nodes report what they believe. */
  readonly membership: MembershipDeclaration;
  /** The largest payload of an item, in bytes. Default: any. */
  readonly mostItemBytes?: number;
  /** Returns the defaults of settings that suit these values. Of several executions, the largest of each is used. */
  defaults?(values: Values, preset: string | undefined): TimedDefaults;
  publish?(node: MembershipNode<State, Message, Timer, Values>, item: Item): void;
}

/** Checks whether a protocol, or what a file exports as one, is a timed one and no exchange protocol. */
export function isTimedProtocol(protocol: unknown): protocol is TimedProtocol {
  // An exchange protocol may have further methods of any name.
  const has = (name: string) => name in Object(protocol);
  return (has('receive') || has('publish')) && !has('hear');
}

/**
 * Checks whether a protocol is a membership protocol, or is played on top of one. Any other may have fields of its own
 * with the names of those of MembershipProtocol.
 */
export function isMembership(protocol: unknown): protocol is MembershipProtocol {
  return isTimedProtocol(protocol) && typeof Object(protocol).membership?.views === 'string';
}

/** Checks whether the nodes of a protocol list all others. */
export function hasFullViews(protocol: unknown): boolean {
  return isMembership(protocol) && protocol.membership.views === 'full';
}
