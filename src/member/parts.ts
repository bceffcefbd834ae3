import type { CallParts, Calls } from './calls.ts';
import type { MemberList } from './membership/member-list.ts';
import type { BroadcastCounter } from './pace.ts';

/** The lower parts of a member, on which membership, readiness and the hand-over are built. */
export interface Parts extends CallParts {
  readonly calls: Calls;
  readonly list: MemberList;
  readonly broadcasts: BroadcastCounter;
}
