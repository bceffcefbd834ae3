/**
 * What a node knows about each member. A member is one life of a node, from a start until it loses its state.
 *
 * The list is a set of columns. Its first rows belong to the nodes in order, so that most digests can be compared
 * without a lookup. In Cassandra, a later life replaces the earlier one in that row. In chitchat, it gets a row of its own.
 */
import type { Item } from '../../protocol.ts';
import type { Windows } from './detector.ts';

/** The statuses of a member. A new one is known, but has no verdict yet. The node itself is not judged. */
export const UNKNOWN = 0;
export const SELF = 1;
export const NEW = 2;
export const LIVE = 3;
export const DEAD = 4;

/** A member list. */
export interface Members extends Windows {
  readonly nodeCount: number;
  /** See `lifeOf`. Digests share this array, so it is replaced and never changed. */
  lives: readonly number[];
  /** The row of each life that has one of its own. */
  readonly rows: Map<number, number>;
  /** 0 for a member that was never known. */
  heartbeats: Int32Array;
  statuses: Uint8Array;
  /** The number of known members. */
  size: number;
  /** The keys of each member that has any. A key's version is its position, counted from 1. */
  readonly keys: Map<number, Item[]>;
  /** The members that chitchat has discovered since the last round. */
  readonly unjudged: number[];
  /** When each dead member died, in milliseconds, with the earliest first. */
  readonly deaths: Map<number, number>;
  /** The members that are unknown again. Only a higher heartbeat than their last makes them known. */
  readonly removed: Set<number>;
  /** The results of `listNodes` by status, until a status changes. */
  readonly nodes: Map<number, Uint16Array>;
}

/** Returns the id of a life that began at `start`, in milliseconds. A later life of a node has a higher id. */
export const lifeOf = (node: number, start: number, nodeCount: number): number =>
  Math.round(start * 1000) * nodeCount + node;

/** Returns the node of which a member is a life. */
export const nodeOf = ({ lives, nodeCount }: Members, member: number): number =>
  member < nodeCount ? member : lives[member] % nodeCount;

/** Creates a list in which all members are unknown. */
export function createMembers(nodeCount: number): Members {
  return {
    nodeCount,
    lives: [...Array(nodeCount).keys()],
    rows: new Map(),
    heartbeats: new Int32Array(nodeCount),
    statuses: new Uint8Array(nodeCount),
    arrivals: new Float64Array(nodeCount),
    sums: new Float64Array(nodeCount),
    counts: new Int32Array(nodeCount),
    intervals: [],
    size: 0,
    keys: new Map(),
    unjudged: [],
    deaths: new Map(),
    removed: new Set(),
    nodes: new Map(),
  };
}

const COLUMNS = ['heartbeats', 'statuses', 'arrivals', 'sums', 'counts'] as const;

/** Returns the rows of some lives in chitchat, and adds those that are missing. */
export function findRows(members: Members, lives: readonly number[]): number[] {
  const { rows, nodeCount } = members;
  const added: number[] = [];
  const found = lives.map((life) => {
    const known = life < nodeCount ? life : rows.get(life);
    if (known !== undefined) return known;
    const row = nodeCount + rows.size;
    rows.set(life, row);
    added.push(life);
    return row;
  });
  if (added.length === 0) return found;
  members.lives = members.lives.concat(added);
  for (const name of COLUMNS) {
    const longer = new (members[name].constructor as Float64ArrayConstructor)(members.lives.length);
    longer.set(members[name]);
    Object.assign(members, { [name]: longer });
  }
  return found;
}

/** Changes a member's status. */
export function setStatus(members: Members, member: number, status: number): void {
  members.size += Number(status !== UNKNOWN) - Number(members.statuses[member] !== UNKNOWN);
  members.statuses[member] = status;
  if (members.nodes.size > 0) members.nodes.clear();
}

/** Returns the distinct nodes that have a life with this status, in ascending order. */
export function listNodes(members: Members, status: number): Uint16Array {
  const { statuses, nodes, nodeCount } = members;
  if (nodes.has(status)) return nodes.get(status)!;
  const found = new Uint16Array(nodeCount);
  for (let member = 0; member < statuses.length; member++)
    if (statuses[member] === status) found[nodeOf(members, member)] = 1;
  let count = 0;
  for (let node = 0; node < nodeCount; node++) if (found[node] === 1) found[count++] = node;
  nodes.set(status, found.slice(0, count));
  return nodes.get(status)!;
}
