import type { EntryInfo, LastingMethods } from '../client/lasting.ts';
import type { MemberInfo } from '../member/membership/member-list.ts';
import type { NodeStorage } from '../member/saved/saver.ts';
import type { Batch, Delete, PutOptions } from '../member/store/requests.ts';
import type { Measure, Strategy } from '../strategies/strategy.ts';
import type { PeerTransport } from '../transport/transport.ts';

/** The options of a node service. Only `name` is required, with `neighbors` or `join`. */
export interface NodeServiceOptions {
  /** The name by which its neighbors know it: letters, digits, ".", "_" and "-". */
  readonly name: string;
  /**
   * Its neighbors, each as `name`, `name:port`, `name=host:port` or `name=URL`. Over TCP, a name without a host is the
   * host name, and the default port is this node's `peerPort`. A neighbor with a URL is called over HTTP. With a
   * period, one that is given only by its host, or as `host:port`, may answer with any name.
   */
  readonly neighbors?: readonly string[];
  /**
   * In place of `neighbors`: seeds, each as `host`, `host:port` or a URL. A host may have many addresses, and may be this
   * node. The node joins their cluster, and picks its neighbors itself. It implies a `period` of 1 s.
   */
  readonly join?: readonly string[];
  /** With `join`: the name of the only node that may found a cluster while a seed does not answer. Default: any node. */
  readonly founder?: string;
  /**
   * The `host:port` or URL at which other nodes reach a node with a period. Default: its peer port, at the address that
   * its connections to them have.
   */
  readonly advertise?: string;
  /** The zone of a node with a period, such as `eu-west-1a`. With `join`, a write enters each other zone once. */
  readonly zone?: string;
  /** What a node with a period tells the other members about itself: at most 512 bytes as `key=value,key=value`. */
  readonly tags?: Readonly<Record<string, string>>;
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
   * The TCP port for its neighbors. Default: none if all neighbors have a URL, 50052 with `join` or if all have a
   * loopback address and a port, and otherwise 90.
   */
  readonly peerPort?: number;
  /**
   * The address of that port. Default: 127.0.0.1, and with a period also ::1, if all neighbors or seeds have a loopback
   * address and a port. Otherwise all addresses, but a node without a period uses the address of `name` if it has one.
   */
  readonly peerHost?: string;
  /** With false, its requests over TCP are exactly `name:value`, each on a new connection. Not with a period. Default: true. */
  readonly peerFraming?: boolean;
  /** A path, such as `/gossip`, under which it also serves all its routes. */
  readonly pathPrefix?: string;
  /** The origins whose pages may call it, such as `http://localhost:8080`. */
  readonly allowOrigins?: readonly string[];
  /**
   * If set, calls must send it in the header `gossip-token`. Health checks, metrics and exchanges do not. Without it, a
   * fetch handler refuses `OfferValue`, `EntryService` and `MemberService`, and with a period, `StopApplication`.
   */
  readonly token?: string;
  /** A second token for that header, which lets a caller only read and watch entries and members. It needs `token`. */
  readonly readToken?: string;
  /**
   * The secret that all nodes share. It authorizes only exchanges. A node with a `period` seals its messages with it, and
   * needs it beyond loopback and for URLs. One without sends it in exchanges over HTTP, and needs it if it has `token`.
   */
  readonly peerToken?: string;
  /** A second token whose messages a node with a period accepts, while `peerToken` is being replaced. */
  readonly acceptedPeerToken?: string;
  /** Allows a node without a period to send `peerToken` to `http://` URLs beyond loopback. */
  readonly peerInsecure?: boolean;
  /** Where it keeps its state, from which a node with the same options continues. Default: only in memory. */
  readonly storage?: NodeStorage;
  /** In place of `storage`, on Node and Deno: the path of a file. Its folder must exist. */
  readonly stateFile?: string;
  /** Called with the new value after each change. It may not be saved yet. Errors are logged. */
  readonly onChange?: (value: number) => unknown;
  /**
   * Called after each change of an entry on this node, with undefined if it was deleted, but not for the saved entries
   * at the start. The change may not be saved yet. Errors are logged.
   */
  readonly onEntry?: (key: string, value: string | undefined) => unknown;
  /** Called by `StopApplication`, whose response does not wait for it. Default: closes the service. */
  readonly onStop?: () => unknown;
  /** Receives warnings and failed exchanges. Default: JSON lines on standard error. */
  readonly log?: (message: string, fields?: Readonly<Record<string, unknown>>) => void;
  /** Returns the name by which messages call an option, such as `measures.degree`. `readNodeOptions` sets it. */
  readonly nameOption?: (option: string) => string;
}

/**
 * A running node that your program can use directly. `put`, `delete`, `write`, `offer` and `gossip` resolve once the state is
 * saved. They reject with a GossipError `failed` if it cannot be saved, or if the node is closed. Entries, tags and
 * statuses need a period. Writes of entries first wait up to 7 s for `ready`, and then reject likewise.
 */
export interface EmbeddedNode extends LastingMethods {
  /** Answers calls in gRPC-web and Connect, and /healthz and /readyz. On Node and Deno, it also answers /metrics. */
  readonly fetch: (request: Request) => Promise<Response>;
  /**
   * Finishes the exchanges in flight, rejects new ones, and leaves the transport. It may be called again. A node with a
   * period says that it leaves, and waits up to 5 s until a neighbor that stays has saved its entries.
   */
  readonly close: () => Promise<void>;
  /** The port on which it listens for its neighbors, if its transport has ports. */
  readonly peerPort?: number;
  /**
   * Resolves when `get` and `entries` are meaningful: the node has caught up with its cluster, has founded one, or had
   * done so before its restart. Rejects with `failed` if the node closes first, or if its state is another cluster's.
   */
  readonly ready: () => Promise<void>;
  /** Writes a text under a key. Rejects with `input` if either is too long, and with `failed` if the store is full. */
  readonly put: (key: string, value: string, options?: PutOptions) => Promise<void>;
  /** Returns the value that this node has for a key. */
  readonly get: (key: string) => string | undefined;
  /** Deletes a key, whether or not this node has a value for it. With `{ prefix }`, it deletes those that this node has. */
  readonly delete: (key: string | Delete) => Promise<void>;
  /** Applies many puts and deletes: on this node all or none, with one save. Other nodes may see a part first. */
  readonly write: (batch: Batch) => Promise<void>;
  /** Returns a copy of the entries, or of those whose keys begin with a prefix, in the order of their keys. */
  readonly entries: (prefix?: string) => Map<string, string>;
  /** Returns the same entries with their TTLs and owners. */
  readonly listEntries: (prefix?: string) => EntryInfo[];
  /** Returns the sorted names of the members that are alive or suspect. In a graph, those are this node and its neighbors. */
  readonly members: () => string[];
  /** Returns all members that this node knows, also those that have failed or left, in the order of their names. */
  readonly listMembers: () => MemberInfo[];
  /** Replaces all tags of this node, until it restarts. Rejects with `input` if they are invalid. */
  readonly setTags: (tags: Readonly<Record<string, string>>) => Promise<void>;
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
