/** A node's member list. There are as many lists as nodes, so it takes only 3 bytes for each node, or 6 with high incarnations. */
import type { TimedNode } from '../../protocol.ts';

/** The statuses of a member. */
export const [UNLISTED, ALIVE, SUSPECT, DEAD] = [0, 1, 2, 3];

/** By node: 4 times its incarnation, plus its status. */
export type Entries = Uint8Array | Uint32Array;

/** The list has the node itself, and the dead until they are purged. */
export interface Members {
  entries: Entries;
  /** The first `length` are the members. Those before `cursor` have had their turn to be probed. */
  readonly order: Uint16Array;
  length: number;
  cursor: number;
}

type Draws = Pick<TimedNode, 'random' | 'sample'>;

export const statusIn = (entries: Entries, member: number): number => entries[member] & 3;
export const incarnationIn = (entries: Entries, member: number): number => entries[member] >>> 2;

/** Creates a list in which these nodes are alive in their first incarnation, at a random point of its pass. */
export function createMembers(node: Draws, nodeCount: number, known: readonly number[]): Members {
  const [entries, order] = [new Uint8Array(nodeCount), new Uint16Array(nodeCount)];
  const members = { entries, order, length: known.length, cursor: 0 };
  order.set(known);
  for (const member of known) entries[member] = 4 + ALIVE;
  for (let done = Math.floor(node.random() * known.length); done > 0; done--) next(node, members);
  return members;
}

/** Changes the entry of a node. A new member gets a random place in the pass. */
export function update(
  node: Draws,
  members: Members,
  member: number,
  status: number,
  incarnation: number,
): void {
  if (incarnation >= 64 && members.entries instanceof Uint8Array) {
    members.entries = Uint32Array.from(members.entries);
  }
  const { entries, order } = members;
  if (entries[member] === UNLISTED) {
    const place = Math.floor(node.random() * members.length);
    order[members.length++] = order[place];
    order[place] = member;
  }
  entries[member] = 4 * incarnation + status;
}

/** Returns the next member of a pass that is not over. Drawing it from those that are left is a shuffle. */
export function next(node: Draws, members: Members): number {
  const { order, cursor, length } = members;
  const place = cursor + Math.floor(node.random() * (length - cursor));
  const member = order[place];
  order[place] = order[cursor];
  order[members.cursor++] = member;
  return member;
}

/** Begins another pass, without the members that `isPurged` chooses. */
export function restart(members: Members, isPurged: (member: number) => boolean): void {
  const { entries, order, length } = members;
  members.cursor = 0;
  members.length = 0;
  for (let place = 0; place < length; place++) {
    if (isPurged(order[place])) entries[order[place]] = UNLISTED;
    else order[members.length++] = order[place];
  }
}

/** Returns `count` different random members of those that `isWanted` chooses, or all if there are no more. */
export function choose(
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
