import type { Measure, Strategy } from '../strategies/strategy.ts';
import type { PeerTransport } from '../transport/transport.ts';

/** The options of a node service. Only `name` and `neighbors` are required. */
export interface NodeServiceOptions {
  /** The name by which its neighbors know it: letters, digits, ".", "_" and "-". */
  readonly name: string;
  /**
   * Its neighbors, each as `name`, `name:port`, `name=host:port` or `name=URL`. Over TCP, a name without a host is the
   * host name, and the default port is this node's `peerPort`. A neighbor with a URL is called over HTTP.
   */
  readonly neighbors: readonly string[];
  /** The strategy that picks partners, with `_memory` or `_complex_memory` if wanted. Default: `default`. */
  readonly algorithm?: string;
  /** The parameters of the algorithm. A list is a sweep: see `repetitions`. */
  readonly parameters?: Readonly<Record<string, number | string | readonly (number | string)[]>>;
  /** The measures that the strategy reads, each with one number per neighbor. `sameCommunity` is 1 or 0. */
  readonly measures?: Readonly<Partial<Record<Measure, readonly number[]>>>;
  /** The start value, an int32. Default: a random integer from 0 to 100. */
  readonly value?: number;
  /**
   * The time between the turns that it takes itself, from `10ms` to `1h`. It then needs no runner, and refuses one. With
   * `manual`, it has no timer, and your program calls `gossip()`. Default: it takes a turn only when `Gossip` is called.
   */
  readonly period?: string;
  /** The number of runs after which `Reset` moves on to the next combination of parameters. Default: 30. */
  readonly repetitions?: number;
  /** The seed of the start value and of all picks. Default: a random seed. */
  readonly seed?: number;
  /** The SHA-256 of the graph's content in hex, which is combined with `seed`. */
  readonly graphHash?: string;
  /** Its index in the graph, which `seed` requires. Default: the number at the end of a name such as `sim-n5`. */
  readonly index?: number;
  /**
   * Its numeric id in the graph, followed by that of each neighbor. A strategy that learns needs them, and expects
   * turns in ascending order of these ids. Default: the numbers at the end of names such as `sim-n5`. A node with a
   * `period` needs none.
   */
  readonly numbers?: readonly number[];
  /** Custom strategies, by name. */
  readonly strategies?: Readonly<Record<string, Strategy>>;
  /** A folder with custom strategies, on Node and Deno. */
  readonly strategyDirectory?: string;
  /** Carries its exchanges with neighbors that have no URL. Default, on Node and Deno: TCP. */
  readonly transport?: PeerTransport;
  /**
   * The TCP port for its neighbors. Default: none if all neighbors have a URL, 50052 if all have a loopback address and
   * a port, and otherwise 90.
   */
  readonly peerPort?: number;
  /**
   * The address of that port. Default: 127.0.0.1 if all neighbors have a loopback address and a port; otherwise the
   * address of `name`, or all addresses if it has none.
   */
  readonly peerHost?: string;
  /** With false, its requests over TCP are exactly `name:value`, each on a new connection. Default: true. */
  readonly peerFraming?: boolean;
  /** A path, such as `/gossip`, under which it also serves all its routes. */
  readonly pathPrefix?: string;
  /** The origins whose pages may call it, such as `http://localhost:8080`. */
  readonly allowOrigins?: readonly string[];
  /**
   * If set, calls must send it in the header `gossip-token`. Health checks, metrics and exchanges do not. Without it, a
   * fetch handler refuses `OfferValue`.
   */
  readonly token?: string;
  /**
   * The token that it requires in exchanges over HTTP and, with a `period`, over TCP. It authorizes nothing else. A
   * node with `token` needs it to exchange over HTTP.
   */
  readonly peerToken?: string;
  /** Allows it to send `peerToken` to `http://` URLs beyond loopback. */
  readonly peerInsecure?: boolean;
  /** Where it keeps its state, from which a node with the same options continues. Default: only in memory. */
  readonly storage?: NodeStorage;
  /** Called with the new value after each change. It may not be saved yet. Errors are logged. */
  readonly onChange?: (value: number) => unknown;
  /** Called by `StopApplication`, whose response does not wait for it. Default: closes the service. */
  readonly onStop?: () => unknown;
  /** Receives warnings and failed exchanges. Default: JSON lines on standard error. */
  readonly log?: (message: string, fields?: Readonly<Record<string, unknown>>) => void;
  /** Returns the name by which messages call an option, such as `measures.degree`. `readNodeOptions` sets it. */
  readonly nameOption?: (option: string) => string;
}

/** Keeps one text for one node. Only one instance of the node may use it at a time. */
export interface NodeStorage {
  /** Returns the text that was saved last, or null or undefined if there is none. It is called once, at the start. */
  load(): string | null | undefined | Promise<string | null | undefined>;
  /** Replaces the text. If it returns a promise, the node's response and the next call of `save` wait for it. */
  save(state: string): unknown;
}

/**
 * A running node that your program can use directly. `offer` and `gossip` resolve once the state is saved. They reject
 * with a GossipError `failed` if it cannot be saved, or if the node is closed.
 */
export interface EmbeddedNode {
  /** Answers calls in gRPC-web and Connect, and /healthz. On Node and Deno, it also answers /metrics. */
  readonly fetch: (request: Request) => Promise<Response>;
  /**
   * Finishes the exchanges in flight, rejects new ones, and leaves the transport. It may be called again. A node with a
   * period ends its clock, and does not wait for replies.
   */
  readonly close: () => Promise<void>;
  /** The port on which it listens for its neighbors, if its transport has ports. */
  readonly peerPort?: number;
  /** Returns the current value. */
  readonly value: () => number;
  /** Offers an int32, which the node keeps if it is smaller. Resolves to the value afterward. */
  readonly offer: (value: number) => Promise<number>;
  /**
   * Takes one turn. With a `period`, a neighbor that does not answer is only logged. Without one, it acts as the call
   * `Gossip`, and so rejects if the exchange is lost.
   */
  readonly gossip: () => Promise<void>;
}
