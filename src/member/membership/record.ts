/** The write that says where a member is, or that it is gone. note.proto describes its text, which nodes also save. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { toRecord, tryParseJson } from '../../base/schema/record.ts';
import { type NamedAddress, parseNamedAddress } from '../../transport/names.ts';
import type { Store } from '../store/store.ts';
import { isEntryKey, MEMBER_PREFIX } from '../store/write.ts';
import { type Profile, toProfile } from './profile.ts';

/** Begins a verdict. */
const MARK = '?';

export interface MemberRecord extends NamedAddress, Profile {
  /** The name and the address, as the member wrote them. */
  readonly contact: string;
  /** Present in a verdict: a time of `Date.now()` on the observer's machine. */
  readonly failedAtMs?: number;
}

/** Returns the member that a write is about, or undefined if it is an entry. */
export function findSubject({ key }: Write): string | undefined {
  return isEntryKey(key) ? undefined : key.slice(MEMBER_PREFIX.length);
}

/** The store must have a write about the member. */
export function findWrite(store: Store, member: string): Write {
  return store.slots.get(MEMBER_PREFIX + member)!.write;
}

export function isVerdict(write: Write): boolean {
  return findSubject(write) !== undefined && write.value?.startsWith(MARK) === true;
}

/** @param contact the member as others would list it */
export function formatRecord(contact: string, profile: Profile, failedAtMs?: number): string {
  const zone = profile.zone || undefined;
  const tags = Object.keys(profile.tags).length > 0 ? profile.tags : undefined;
  const details = JSON.stringify({ zone, tags, failedAtMs });
  const text = details === '{}' ? contact : `${contact} ${details}`;
  return failedAtMs === undefined ? text : MARK + text;
}

/** Returns null for a tombstone, and for an invalid text. */
export function parseRecord(write: Write): MemberRecord | null {
  const [, mark, contact, json] = /^(\??)(.*?)(?: (\{.*))?$/s.exec(write.value ?? '')!;
  const place = parseNamedAddress(contact);
  if (place === null || place.name !== findSubject(write)) return null;
  const details = toRecord(json && tryParseJson(json));
  const record = { ...place, ...toProfile(details), contact };
  if (mark === '') return record;
  const { failedAtMs } = details;
  return {
    ...record,
    failedAtMs: typeof failedAtMs === 'number' ? failedAtMs : write.stamp / 1000,
  };
}

/** Returns the text that says that the member of a valid record has just failed. */
export function toVerdict(write: Write): string {
  const record = parseRecord(write)!;
  return formatRecord(record.contact, record, Date.now());
}
