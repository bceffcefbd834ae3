/** The digest: a heartbeat and a version for each member. */
import { findRows, type Members } from './members.ts';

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

/** Creates a digest of the known members, except for those that died before `horizon`, in milliseconds. */
export function createDigest(members: Members, horizon = -Infinity): Digest {
  const { lives, keys, deaths, removed } = members;
  const heartbeats = allocateColumn(lives.length);
  heartbeats.set(members.heartbeats);
  let { size } = members;
  for (const member of removed) heartbeats[member] = 0;
  for (const [member, death] of deaths) {
    if (death >= horizon) break;
    heartbeats[member] = 0;
    size--;
  }
  const versions = keys.size === 0 ? null : allocateColumn(lives.length);
  for (const [member, items] of keys) if (heartbeats[member] > 0) versions![member] = items.length;
  return { lives, heartbeats, versions, size };
}

/** Returns the highest version of a member's keys in a digest. */
export const versionIn = ({ versions }: Digest, member: number): number => versions?.[member] ?? 0;

/** Returns a peer's digest in the rows of this node. Only later lives can have other rows. */
export function align(members: Members, digest: Digest): Digest {
  const { lives } = digest;
  let same = members.nodeCount;
  while (same < lives.length && lives[same] === members.lives[same]) same++;
  if (same === lives.length) return digest;
  const listed: number[] = [];
  for (let row = same; row < lives.length; row++) if (digest.heartbeats[row] > 0) listed.push(row);
  const own = findRows(
    members,
    listed.map((row) => lives[row]),
  );
  function move(column: Int32Array): Int32Array {
    const moved = allocateColumn(members.lives.length);
    moved.set(column.subarray(0, same));
    for (let index = 0; index < own.length; index++) moved[own[index]] = column[listed[index]];
    return moved;
  }
  const heartbeats = move(digest.heartbeats);
  const versions = digest.versions && move(digest.versions);
  return { lives: members.lives, heartbeats, versions, size: digest.size };
}

/** `structuredClone` copies the whole buffer of an array, so only a few share one. */
const COLUMNS_PER_SLAB = 16;
let slab = new ArrayBuffer(0);
let slabUsed = 0;

/** Returns a new array of zeros. Several share a buffer, because one for each digest took a fifth of a run's time. */
function allocateColumn(rows: number): Int32Array {
  if (slabUsed + 4 * rows > slab.byteLength) {
    slab = new ArrayBuffer(COLUMNS_PER_SLAB * 4 * rows);
    slabUsed = 0;
  }
  const column = new Int32Array(slab, slabUsed, rows);
  slabUsed += column.byteLength;
  return column;
}
