/**
 * A node's member list. Every node has its own list, so the representation is compact. It takes 3 bytes per member, or
 * 6 bytes after any incarnation number in the list has reached 32.
 */
import type { TimedNode } from '../../protocol.ts';

/** The statuses of a member. From `DEAD` on, a member is gone. */
export const UNLISTED = 0;
export const ALIVE = 1;
export const SUSPECT = 2;
export const DEAD = 3;
export const LEFT = 4;

/** One packed entry per node: 8 * incarnation + status. */
export type Entries = Uint8Array | Uint32Array;

/** A member list. It includes the node itself, and members that are gone until they are purged. */
export interface Members {
  entries: Entries;
  /**
   * The probe order. The first `length` elements are the members. Members before `cursor` have already been visited in
   * the current pass.
   */
  readonly order: Uint16Array;
  length: number;
  cursor: number;
}

type Draws = Pick<TimedNode, 'random' | 'sample'>;

export const statusIn = (entries: Entries, member: number): number => entries[member] & 7;
export const incarnationIn = (entries: Entries, member: number): number => entries[member] >>> 3;

/**
 * Creates a member list in which the `known` nodes are alive with incarnation 1. The list starts partway through its
 * first pass over the members to probe, at a random position.
 */
export function createMembers(node: Draws, nodeCount: number, known: readonly number[]): Members {
  const entries = new Uint8Array(nodeCount);
  const order = new Uint16Array(nodeCount);
  const members = { entries, order, length: known.length, cursor: 0 };
  order.set(known);
  for (const member of known) entries[member] = 8 + ALIVE;
  for (let done = Math.floor(node.random() * known.length); done > 0; done--)
    nextMember(node, members);
  return members;
}

/** Sets a member's status and incarnation. A new member is inserted at a random position in the probe order. */
export function updateMember(
  node: Draws,
  members: Members,
  member: number,
  status: number,
  incarnation: number,
): void {
  if (incarnation >= 32 && members.entries instanceof Uint8Array) {
    members.entries = Uint32Array.from(members.entries);
  }
  const { entries, order } = members;
  if (entries[member] === UNLISTED) {
    const place = Math.floor(node.random() * members.length);
    order[members.length++] = order[place];
    order[place] = member;
  }
  entries[member] = 8 * incarnation + status;
}

/**
 * Returns the next member to probe. The current pass over the members must not be finished. The member is drawn at
 * random from the members not yet visited in this pass (an incremental Fisher-Yates shuffle).
 */
export function nextMember(node: Draws, members: Members): number {
  const { order, cursor, length } = members;
  const place = cursor + Math.floor(node.random() * (length - cursor));
  const member = order[place];
  order[place] = order[cursor];
  order[members.cursor++] = member;
  return member;
}

/** Starts a new probe pass, and removes the members for which `isPurged` returns true. */
export function restartPass(members: Members, isPurged: (member: number) => boolean): void {
  const { entries, order, length } = members;
  members.cursor = 0;
  members.length = 0;
  for (let place = 0; place < length; place++) {
    if (isPurged(order[place])) entries[order[place]] = UNLISTED;
    else order[members.length++] = order[place];
  }
}

/** Returns `count` distinct random members that satisfy `isWanted`, or all such members if there are fewer. */
export function chooseMembers(
  node: Draws,
  { order, length }: Members,
  count: number,
  isWanted: (member: number) => boolean,
): number[] {
  const chosen: number[] = [];
  for (let draws = 4 * count; draws > 0 && chosen.length < count; draws--) {
    const member = order[Math.floor(node.random() * length)];
    if (isWanted(member) && !chosen.includes(member)) chosen.push(member);
  }
  if (chosen.length === count) return chosen;
  return node.sample(order.subarray(0, length).filter(isWanted), count);
}
