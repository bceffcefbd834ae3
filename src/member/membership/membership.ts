import type { Peer } from '../peer.ts';
import type { NoteInit, Opened } from '../wire/seal.ts';

/** A cluster admits no further member beyond this many. */
export const MAX_MEMBERS = 2048;
/** A member that has not answered a call for this many turns has failed. */
export const FAIL_TURNS = 4;
/** How many turns a node waits instead if it cannot tell that the fault is the other's. */
export const PATIENT_TURNS = 15;
/** Once in this many turns, a member calls those that are gone and would not call it. That heals a long partition. */
export const RECONNECT_TURNS = 10;

/** Decides who the members and the neighbors are: in a cluster that they join (members.ts), or in a graph (graph.ts). */
export interface Membership {
  /** Whether each turn calls a neighbor even without the partner choice. */
  readonly probes: boolean;
  /** Returns fields of the reply. */
  respond(request: Opened): NoteInit;
  listSeeds(): Promise<Peer[]>;
  /** Makes the calls that should not wait for the first turn. */
  start(): void;
  /** Resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  /**
   * Prepares to stop, and resolves to the nodes that can take this member's last writes.
   *
   * @param signal ends its last calls
   */
  leave(signal: AbortSignal): Promise<Peer[]>;
}
