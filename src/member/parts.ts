import type { CallParts, Calls } from './calls.ts';

/** The lower parts of a member, on which membership, broadcast, readiness and the hand-over are built. */
export interface Parts extends CallParts {
  readonly calls: Calls;
}
