/**
 * Scuttlebutt reconciliation (van Renesse, Dumitriu, Gough and Thomas, 2008). A member numbers its keys, and nodes pass
 * them on in that order. One version for each member therefore tells a peer exactly which keys a node lacks.
 */
import type { Item } from '../../protocol.ts';
import { type Digest, versionIn } from './digest.ts';
import type { Members } from './members.ts';
import { CHITCHAT } from './sizes.ts';
import type { KeyRange, Node } from './state.ts';

/** Adds a key to a member, with its next version. */
export function addKey({ keys }: Members, member: number, item: Item): void {
  if (keys.has(member)) keys.get(member)!.push(item);
  else keys.set(member, [item]);
}

/** Takes a member's keys from a peer, unless they would leave a gap in its versions. */
export function applyKeys(node: Node, from: number, member: number, range: KeyRange): void {
  const { members } = node.state;
  const known = (members.keys.get(member)?.length ?? 0) - range.after;
  if (known < 0) return;
  for (const [index, item] of range.items.entries()) {
    node.deliver(item, from);
    if (index >= known) addKey(members, member, item);
  }
}

/** A member of which a peer has the keys up to the version `after`, but not all. */
interface Stale {
  readonly member: number;
  readonly after: number;
  readonly missing: number;
}

/** The paper's scuttle-depth order: most missing keys first. chitchat begins with the members of which the peer has none. */
function compareStale(a: Stale, b: Stale): number {
  if (a.after > 0 && b.after > 0) return b.missing - a.missing;
  return a.after - b.after || a.missing - b.missing;
}

const EMPTY = { delta: [], bytes: CHITCHAT.emptyDelta };

/**
 * Returns as many of the keys that a peer lacks as fit into `room` bytes, and their size.
 *
 * @param theirs the peer's digest, in the rows of this node
 * @param horizon members that died before this time are left out
 */
export function computeDelta(
  node: Node,
  theirs: Digest,
  room: number,
  horizon: number,
): { delta: readonly KeyRange[]; bytes: number } {
  const { keys, lives, deaths } = node.state.members;
  const stale: Stale[] = [];
  for (const [member, { length }] of keys) {
    const after = versionIn(theirs, member);
    if (after < length && (deaths.get(member) ?? Infinity) >= horizon)
      stale.push({ member, after, missing: length - after });
  }
  if (stale.length === 0) return EMPTY;
  const memberBytes = CHITCHAT.member + node.parameters.nameBytes;
  const keyBytes = CHITCHAT.key + node.itemBytes;
  const delta: KeyRange[] = [];
  let bytes: number = CHITCHAT.delta;
  // The shuffle breaks ties.
  for (const { member, after, missing } of node.sample(stale, stale.length).sort(compareStale)) {
    const count = Math.min(missing, Math.floor((room - bytes - memberBytes) / keyBytes));
    if (count <= 0) break;
    const items = keys.get(member)!.slice(after, after + count);
    delta.push({ life: lives[member], after, items });
    bytes += memberBytes + count * keyBytes;
  }
  return delta.length === 0 ? EMPTY : { delta, bytes };
}
