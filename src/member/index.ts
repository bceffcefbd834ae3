/**
 * A member of a cluster that shares entries. note.proto defines its messages.
 *
 * **Store** (store/). Each member holds all entries, in a last-writer-wins map. A write has a stamp from its writer's
 * clock, and an id: the origin that the writer drew at its start, and a sequence number. A delete writes a tombstone.
 * The ids of tombstones, and of writes that have lost or expired, form gaps, in which the store never takes a write
 * again. So it can forget tombstones. It logs its writes in the order of their arrival, and keeps one hash of all values
 * and gaps. Users see the values whose time is not up, and whose owner, if they have one, is running (store/view.ts).
 *
 * **Wire** (wire/). A request and its reply are notes, sealed under the cluster's token. Each has the hash of its
 * sender's store, and the member that it is meant for merges its writes. A request may be a replay, but a reply is
 * bound to its request, so only replies advance a repair.
 *
 * **Turns** (partners.ts, calls.ts). Once per period, the member's owner starts a turn, which calls the neighbor that
 * the owner's partner choice picks. A call may carry one integer of the owner each way: the payload.
 *
 * **Membership** (membership/). A member joins by calling a seed, and announces itself in a record: a write under a
 * reserved key, which spreads like any other. The records give a ring, on which each member probes its successor. If
 * that stays silent, also to witnesses, or its port is closed, the observer replaces its record with a verdict, which
 * the member can refute with a later write. Some members keep calling the failed ones, which heals partitions. A graph
 * has no records: its neighbors are those of the settings, and callers that answer a call.
 *
 * **Broadcast** (membership/relay.ts, graph-broadcast.ts). A new write goes out at once, at a limited rate (pace.ts).
 * Among members, it enters each zone once, and goes down a tree. In a graph, each node passes it on to its neighbors.
 * In a storm of entries (traffic.ts), members share that rate, and compare their stores less often.
 *
 * **Anti-entropy** (repair/). If the hashes differ in the call of a turn, the two stores are repaired by push and pull,
 * in pages. Heads, which say what the receiver has seen of each origin, leave that out. This brings whatever a broadcast
 * has missed, and all entries to a new member. What still differs then is found by comparing ranges of ids.
 *
 * **Readiness** (readiness.ts, founding.ts). A member is ready once it has caught up with a ready one. If its seeds or
 * neighbors answer, but none has anything for it, it founds a cluster after a wait. Until then, calls on entries wait.
 *
 * **Identity** (identity.ts). Each note names its sender's cluster. A member ignores those of other clusters, unless the
 * call goes to a seed or a listed neighbor, which merges the two.
 *
 * **Leaving** (hand-over.ts). A member that stops refuses writes, deletes its record, and pushes its log until a
 * neighbor that stays has saved all of it, or until a deadline.
 *
 * **Saved state** (saved/). With a storage, the member saves after each call: it appends its changes, and from time to
 * time replaces the whole text. A restart checks and loads that, and draws a new origin.
 *
 * member.ts puts these parts together. Each keeps its own state for a peer (peer.ts). The member has no listener and no
 * periodic timer: its owner passes it requests, and starts its turns.
 */
export { createMember, type Member } from './member.ts';
export type { ResolveSeed } from './membership/seeds.ts';
export type { PartnerChoice } from './settings.ts';
