/** What a member says about itself beside its address: its zone and its tags. */
import { isName } from '../../base/schema/index.ts';
import { isRecord } from '../../base/schema/record.ts';
import { countBytes, formatCount, quoted } from '../../base/text/index.ts';

/** Of all tags of a member, in UTF-8 and as `key=value,key=value`. Each member holds those of all others. */
const MAX_TAG_BYTES = 512;
const TAG_KEY = /^[A-Za-z0-9][\w./-]*$/;
const NO_TAGS: Tags = Object.freeze({});

export type Tags = Readonly<Record<string, string>>;

export interface Profile {
  /** Empty if it has none. */
  readonly zone: string;
  readonly tags: Tags;
}

/** Returns what is wrong with some tags, as the rest of a sentence about them, or null if nothing is. */
export function checkTags(tags: unknown): string | null {
  if (!isRecord(tags) || Symbol.iterator in tags)
    return 'is not an object: give a text for each key, as in { role: "web" }';
  const pairs = Object.entries(tags);
  for (const [key, value] of pairs) {
    if (!TAG_KEY.test(key))
      return `has the key ${quoted(key)}: use letters and digits, and after the first also ".", "_", "-" and "/"`;
    if (typeof value !== 'string' || !value.isWellFormed() || /\p{Cc}/u.test(value))
      return `has an invalid value for ${quoted(key)}: give a text without control characters`;
  }
  const bytes = countBytes(pairs.map((pair) => pair.join('=')).join());
  if (bytes <= MAX_TAG_BYTES) return null;
  return `has ${formatCount(bytes, 'byte')} as key=value,key=value: shorten it to ${MAX_TAG_BYTES}, and keep the rest in entries`;
}

/** Leaves out what is invalid. The tags are a frozen copy, in the order of their keys. */
export function toProfile({ zone, tags }: { zone?: unknown; tags?: unknown }): Profile {
  const pairs = checkTags(tags) === null ? Object.entries(tags as Tags) : [];
  pairs.sort(([a], [b]) => (a < b ? -1 : 1));
  return {
    zone: typeof zone === 'string' && isName(zone) ? zone : '',
    tags: pairs.length === 0 ? NO_TAGS : Object.freeze(Object.fromEntries(pairs)),
  };
}

export function isSameProfile(a: Profile, b: Profile): boolean {
  const keys = Object.keys(a.tags);
  return (
    a.zone === b.zone &&
    keys.length === Object.keys(b.tags).length &&
    keys.every((key) => a.tags[key] === b.tags[key])
  );
}
