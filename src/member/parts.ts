import type { Calls } from './calls.ts';
import type { Neighbors } from './membership/neighbors.ts';
import type { Repair } from './repair.ts';
import type { Store } from './store/store.ts';
import type { Wire } from './wire/wire.ts';

/** The lower parts of a member, on which membership, broadcast, readiness and the hand-over are built. */
export interface Parts {
  readonly store: Store;
  readonly wire: Wire;
  readonly repair: Repair;
  readonly neighbors: Neighbors;
  readonly calls: Calls;
  readonly stopping: AbortSignal;
}
