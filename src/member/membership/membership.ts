import type { Peer } from '../peer.ts';
import type { Slot } from '../store/store.ts';
import type { Opened } from '../wire/seal.ts';

/** A cluster admits no further member beyond this many, and a node in a graph no further caller. */
export const MAX_MEMBERS = 256;
/** The turns for which a neighbor must be gone before it is dropped. */
export const DROP_TURNS = 15;
/** Once in this many turns, a member calls those that are gone and would not call it. That heals a long partition. */
export const RECONNECT_TURNS = 10;

/** Decides who the neighbors are: all members (members.ts), or those of a graph (graph.ts). */
export interface Membership {
  /** Whether this member must pass a write on to its neighbors. */
  broadcasts(slot: Slot): boolean;
  /** Returns `Note.callsBack`. */
  onRequest(request: Opened): boolean;
  listSeeds(): Promise<Peer[]>;
  /** Makes the calls that should not wait for the first turn. */
  start(): void;
  /** Resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  /** Prepares to stop, and resolves to the nodes that can take this member's last writes. */
  leave(): Promise<Peer[]>;
}
