/** The members as users see them, this node among them. */
import { CallError } from '../../server/call-error.ts';
import { formatEndpoint } from '../../server/endpoint.ts';
import type { NamedAddress } from '../../transport/names.ts';
import type { MemberSettings } from '../settings.ts';
import { MAX_MEMBERS } from './membership.ts';
import { checkTags, type Profile, type Tags, toProfile } from './profile.ts';

/** How long members that have failed or left stay in the list, in milliseconds. */
export const RETENTION_MS = 24 * 3_600_000;

/** A suspect still counts as a member: this node waits for its answer, but has not given up. */
export type MemberStatus = 'alive' | 'suspect' | 'failed' | 'left';

type StatusCounts = Record<MemberStatus, number>;

/** What a node knows of a member. */
export interface MemberInfo {
  readonly name: string;
  /** The `host:port` or URL at which nodes call it. Empty if it has none, or if this node does not know it. */
  readonly address: string;
  /** Empty if it has none. */
  readonly zone: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly status: MemberStatus;
  /** Since when it has this status on this node, in milliseconds since 1970. */
  readonly sinceMs: number;
}

export interface MemberChange extends MemberInfo {
  /** Present if the node has stopped listing the member. */
  readonly removed?: true;
}

/** Methods throw `CallError`s. */
export interface Members {
  /** Returns the members in the order of their names. */
  list(): MemberInfo[];
  count(): StatusCounts;
  /** Calls a listener for each change, until the returned function is called. It must neither write nor throw. */
  watch(listener: (change: MemberChange) => void): () => void;
  /** Replaces all tags of this node. */
  setTags(tags: Tags): void;
}

export interface MemberList extends Members {
  self(): MemberInfo;
  find(name: string): MemberInfo | undefined;
  /**
   * Lists a member, or changes it. It keeps the fields that are not given.
   *
   * @param sinceMs counts only if the status is new. Default: now
   */
  show(
    member: Partial<NamedAddress & Profile> & { readonly name: string },
    status: MemberStatus,
    sinceMs?: number,
  ): void;
  remove(name: string): void;
  /** Removes those that have been gone for too long. */
  expire(): void;
}

export function isPresent(member?: MemberInfo): boolean {
  return member?.status === 'alive' || member?.status === 'suspect';
}

export function countPresent({ alive, suspect }: StatusCounts): number {
  return alive + suspect;
}

export function createMemberList(settings: MemberSettings): MemberList {
  const { name: ownName } = settings;
  const members = new Map<string, MemberInfo>();
  /** Those that have failed or left, in the order in which this node heard of that. */
  const former = new Set<string>();
  const listeners = new Set<(change: MemberChange) => void>();

  const isExpired = ({ sinceMs }: MemberInfo) => Date.now() - sinceMs >= RETENTION_MS;

  function remove(name: string): void {
    const member = members.get(name);
    if (member === undefined) return;
    members.delete(name);
    former.delete(name);
    for (const listener of listeners) listener({ ...member, removed: true });
  }

  const show: MemberList['show'] = ({ name, address, zone, tags }, status, sinceMs = Infinity) => {
    const old = members.get(name);
    const isNew = old?.status !== status;
    const member = Object.freeze({
      name,
      address: address ? formatEndpoint(address) : (old?.address ?? ''),
      zone: zone ?? old?.zone ?? '',
      tags: tags ?? old?.tags ?? toProfile({}).tags,
      status,
      sinceMs: isNew ? Math.floor(Math.min(sinceMs, Date.now())) : old.sinceMs,
    });
    if (!isNew && JSON.stringify(member) === JSON.stringify(old)) return;
    if (!isPresent(member) && isExpired(member)) return remove(name);
    members.set(name, member);
    if (isNew) former.delete(name);
    if (!isPresent(member)) former.add(name);
    for (const listener of listeners) listener(member);
    if (former.size > MAX_MEMBERS) remove(former.values().next().value!);
  };

  show({ name: ownName, ...toProfile(settings) }, 'alive');
  return {
    show,
    remove,
    self: () => members.get(ownName)!,
    find: (name) => members.get(name),
    list: () => [...members.keys()].sort().map((name) => members.get(name)!),
    count() {
      const counts = { alive: 0, suspect: 0, failed: 0, left: 0 };
      for (const { status } of members.values()) counts[status]++;
      return counts;
    },
    expire() {
      for (const name of former) if (isExpired(members.get(name)!)) remove(name);
    },
    watch(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    setTags(tags) {
      const problem = checkTags(tags);
      if (problem !== null) throw new CallError(`tags ${problem}`, 'InvalidArgument');
      show({ name: ownName, tags: toProfile({ tags }).tags }, 'alive');
    },
  };
}
