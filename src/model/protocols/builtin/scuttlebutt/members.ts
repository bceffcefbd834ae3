/**
 * What a node knows about each member. A member is one life of a node, from a start until it loses its state.
 *
 * The list is a set of columns. Its first rows belong to the nodes in order, so that most digests can be compared
 * without a lookup. In Cassandra, a later life replaces the earlier one in that row. In chitchat, it gets a row of its own.
 */
import type { Item } from '../../protocol.ts';
import type { Windows } from './detector.ts';

/** The statuses of a member. A new one is known, but has no verdict yet. The node itself is not judged. */
export const [UNKNOWN, SELF, NEW, LIVE, DEAD] = [0, 1, 2, 3, 4];

/** A summary of what a node knows, by row of its list. */
export interface Digest {
  readonly lives: readonly number[];
  /** 0 for a member that the digest does not list. */
  readonly heartbeats: Int32Array;
  /** The number of keys. null if the node has no key of any member. */
  readonly versions: Int32Array | null;
  /** The number of members that the digest lists. */
  readonly size: number;
}

/** A member list. Its typed arrays may have more rows than `lives`. */
export interface Members extends Windows {
  readonly nodeCount: number;
  /** See `lifeOf`. Digests share this array, so it is replaced and never changed. */
  lives: readonly number[];
  /** The row of each life that has one of its own. */
  readonly rows: Map<number, number>;
  /** 0 for an unknown member. */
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
  /** The last heartbeat of each member that was removed. */
  readonly removed: Map<number, number>;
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
    size: 0,
    keys: new Map(),
    unjudged: [],
    deaths: new Map(),
    removed: new Map(),
    nodes: new Map(),
  };
}

const COLUMNS = ['heartbeats', 'statuses', 'arrivals', 'sums', 'counts'] as const;

/** Returns the row of a life in chitchat, and adds one if it has none. */
export function findRow(members: Members, life: number): number {
  const known = life < members.nodeCount ? life : members.rows.get(life);
  if (known !== undefined) return known;
  const row = members.lives.length;
  members.lives = members.lives.concat(life);
  members.rows.set(life, row);
  for (const name of row === members.statuses.length ? COLUMNS : []) {
    const Column = members[name].constructor as Float64ArrayConstructor;
    const longer = new Column(Math.ceil(1.25 * row));
    longer.set(members[name]);
    Object.assign(members, { [name]: longer });
  }
  return row;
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

/** Creates a digest of the known members, except for those that died before `horizon`, in milliseconds. */
export function createDigest(members: Members, horizon = -Infinity): Digest {
  const { lives, keys, deaths } = members;
  const heartbeats = members.heartbeats.slice(0, lives.length);
  let { size } = members;
  for (const [member, death] of deaths) {
    if (death >= horizon) break;
    heartbeats[member] = 0;
    size--;
  }
  const versions = keys.size === 0 ? null : new Int32Array(lives.length);
  for (const [member, items] of keys) if (heartbeats[member] > 0) versions![member] = items.length;
  return { lives, heartbeats, versions, size };
}

/** Returns the highest version of a member's keys in a digest. */
export const versionIn = ({ versions }: Digest, member: number): number => versions?.[member] ?? 0;
