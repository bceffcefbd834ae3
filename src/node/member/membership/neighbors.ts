/** The neighbors of a node that has a period. Unlike those under a runner, they come and go. */
import { locate, type NamedAddress } from '../../../transport/names.ts';
import type { Failure } from '../../controller/exchanges.ts';
import type { GossipNode } from '../../node.ts';
import { createLink, type Link } from '../peer.ts';
import type { Slot } from '../store/store.ts';
import type { Opened } from '../wire/seal.ts';

/** A cluster admits no further member beyond this many, and a node in a graph no further caller. */
export const MAX_MEMBERS = 256;
/** The turns for which a neighbor must be gone before it is dropped. */
export const DROP_TURNS = 15;
/** Once in this many turns, a node calls those that are gone and would not call it. That heals a long partition. */
export const RECALL_TURNS = 10;

/** The links to the current neighbors. */
export interface Neighbors {
  readonly links: ReadonlyMap<string, Link>;
  /** As `Exchanges.failures`. */
  readonly failures: ReadonlyMap<string, Failure>;
  /** Adds a neighbor, or moves it to another address. */
  add(contact: NamedAddress): void;
  remove(name: string): void;
}

/** Decides who a node's neighbors are: those of a graph, or all members. */
export interface Topology {
  /** Whether this node must tell its neighbors of a write at once. */
  isNews(slot: Slot): boolean;
  /** Returns `Note.contact`. */
  contact(): string | undefined;
  /** Returns `Note.callsBack`. */
  onRequest(request: Opened): boolean;
  /** As in `SyncHooks`. */
  onReply(reply: Opened, hasCaughtUp: boolean): void;
  /** As `Seeds.list`. */
  listSeeds(): Promise<Link[]>;
  /** Makes the calls that should not wait for the first turn. */
  start(): void;
  /** Does the work of a turn, and resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  /** Prepares to stop, and resolves to the nodes that can take this one's last writes. */
  leave(): Promise<Link[]>;
}

/** The calls that a topology can make. */
export interface Calls {
  /** Calls a neighbor, unless a call to it is open. */
  toNeighbor(link: Link): Promise<void>;
  /** Calls another node. Resolves to the reason if that fails before this node stops, and otherwise to null. */
  toStranger(link: Link): Promise<string | null>;
}

/** Creates the table, and keeps the node's picker in step with it. */
export function createNeighbors(
  node: GossipNode,
  given: readonly NamedAddress[],
  failures: Map<string, Failure>,
): Neighbors {
  const links = new Map(given.map((contact) => [contact.name, createLink(contact)]));
  return {
    links,
    failures,
    add(contact) {
      const old = links.get(contact.name);
      if (old !== undefined && locate(old) === locate(contact)) return;
      links.set(contact.name, createLink({ name: contact.name, address: contact.address }));
      failures.delete(contact.name);
      if (old === undefined) node.setNeighbors([...links.keys()]);
    },
    remove(name) {
      if (!links.delete(name)) return;
      failures.delete(name);
      node.setNeighbors([...links.keys()]);
    },
  };
}
