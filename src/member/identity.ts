/**
 * Which cluster a member belongs to. A node has no identity until it founds a cluster, or meets a node that has one.
 * Nodes that share no identity exchange nothing, unless one calls the other as a seed or a listed neighbor. Then their
 * clusters merge, and each keeps both identities.
 *
 * A saved state may be a copy. If the node has none of the saved seeds, it has *moved*: it forgets the saved members,
 * and merges with no other cluster until it has settled among its new seeds.
 */
import { locate } from '../transport/names.ts';
import type { SavedCluster, SavedMember } from './saved/format.ts';
import { type MemberSettings, namePlace } from './settings.ts';
import type { Store } from './store/store.ts';
import { isEntryKey } from './store/write.ts';
import type { NoteInit, Opened } from './wire/seal.ts';

/** Of more, a cluster keeps the smallest. A node that has only the others returns through a seed. */
const MAX_IDENTITIES = 16;

export interface Identity {
  /** Returns the fields of each note. */
  describe(): NoteInit;
  /**
   * Decides whether to take a request, and if so, adopts its identities.
   *
   * @param isThroughSeed whether either node has the other as a seed or a listed neighbor
   */
  admit(request: Opened, isThroughSeed: boolean): boolean;
  /**
   * Adopts the identities of a reply. Returns why it cannot, or null.
   *
   * @param seed where the request went, if that was a seed or a listed neighbor
   */
  accept(reply: Opened, seed?: string): string | null;
  /** Returns why a member that has moved must exchange nothing until it is restarted, or null. */
  conflict(): string | null;
  /** Is called when the member gets ready. If it has no identity, that founds a cluster. */
  markReady(): void;
  /** Whether it has been ready, in this start or an earlier one. */
  wasReady(): boolean;
  snapshot(): SavedCluster;
  /** Returns a number that grows whenever the snapshot changes. */
  revision(): number;
}

export interface Restored extends SavedMember {
  readonly hasMoved?: boolean;
}

/** Returns what a member may keep of a saved state, given its seeds. */
export function applySeeds(saved: SavedMember, { seeds }: MemberSettings): Restored {
  const { entries, cluster } = saved;
  if (entries === undefined || cluster?.seeds === undefined) return saved;
  const isSaved = (seed: string) => cluster.seeds!.includes(seed);
  const isAtHome = seeds.length === 0 || seeds.map(locate).some(isSaved);
  // Without an identity, it could not tell its members from others at their addresses.
  if (isAtHome && cluster.identities.length > 0) return saved;
  const writes = entries.writes.filter(([key]) => isEntryKey(key));
  if (writes.length === 0) return {};
  // The heads would claim that it still has the members.
  return { entries: { ...entries, writes, heads: [] }, cluster, hasMoved: true };
}

export function createIdentity(
  origin: number,
  store: Store,
  { cluster: saved, hasMoved }: Restored,
  settings: MemberSettings,
): Identity {
  let identities = saved?.identities ?? [];
  let wasReady = saved?.wasReady ?? false;
  let isMoving = hasMoved === true && identities.length > 0;
  let isReady = false;
  let conflict: string | null = null;
  let revision = 0;

  const isShared = (theirs: number[]) => theirs.some((other) => identities.includes(other));

  function adopt(theirs: number[], isThroughSeed: boolean): void {
    const all = [...new Set([...identities, ...theirs])];
    const kept = all.sort((a, b) => a - b).slice(0, MAX_IDENTITIES);
    // Before it is ready, it may not have heard from its other seeds.
    const settles = isMoving && isThroughSeed && isReady;
    if (settles || kept.some((identity) => !identities.includes(identity))) revision++;
    identities = kept;
    if (settles) isMoving = false;
  }

  function noteConflict(other: string): void {
    if (conflict !== null) return;
    conflict = describeConflict(other, saved!.seeds!, settings);
    settings.log(conflict);
  }

  function mayMerge({ sender, note }: Opened, isThroughSeed: boolean): boolean {
    if (identities.length > 0) return isThroughSeed && !isMoving && !note.moving;
    // Nodes that start together exchange their records before one of them founds.
    return isThroughSeed || store.heads.origins().includes(sender.origin);
  }

  return {
    describe: () => ({ identities, moving: isMoving }),
    admit(request, isThroughSeed) {
      const { sender, note } = request;
      if (conflict !== null) return false;
      const isForeign = note.identities.length > 0 && !isShared(note.identities);
      const admits = !isForeign || mayMerge(request, isThroughSeed);
      if (admits) adopt(note.identities, isThroughSeed);
      else if (isMoving && isThroughSeed && !note.moving) noteConflict(sender.name);
      return admits;
    },
    accept({ note }, seed) {
      const isForeign = note.identities.length > 0 && !isShared(note.identities);
      if (isForeign && isMoving && seed !== undefined) noteConflict(seed);
      if (note.foreign || conflict !== null) return 'it does not belong to this cluster';
      adopt(note.identities, seed !== undefined);
      return null;
    },
    conflict: () => conflict,
    markReady() {
      if (!wasReady || identities.length === 0) revision++;
      isReady = true;
      wasReady = true;
      // Members that found at the same time have the same records, and so agree.
      if (identities.length === 0)
        identities = [Math.min(origin, ...store.heads.origins()) % 2 ** 32];
    },
    wasReady: () => wasReady,
    revision: () => revision,
    snapshot() {
      // The next start must know that it has moved, too.
      const seeds = isMoving ? saved!.seeds : settings.seeds.map(locate);
      return { identities, seeds, wasReady };
    },
  };
}

function describeConflict(other: string, seeds: string[], settings: MemberSettings): string {
  const merge =
    seeds.length > 0
      ? `add its former seed ${seeds[0]} to ${settings.nameOption('join')}`
      : `first list a member in ${settings.nameOption('neighbors')}`;
  return `${namePlace(settings)} holds the entries of another cluster than that of ${other}: to join without them, move it away, or to merge both clusters, ${merge}; then restart this node`;
}
