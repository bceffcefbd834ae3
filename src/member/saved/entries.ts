/** The entries in a saved text. Writes, heads and gaps are lists of their fields in note.proto. */
import * as z from 'zod';
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Span } from '../store/spans.ts';
import { createWrite, isEntryKey } from '../store/write.ts';

const count = z.int().min(0);
const DETAILS = z.object({
  /** The most that it had left at the time of its line. */
  ttlMs: count.optional(),
  /** When it expires if the clock is right, as a time of `Date.now()`. */
  expiresAtMs: z.number().optional(),
  owner: z.string().optional(),
  pinned: z.boolean().optional(),
});
/** Its key, value, stamp, origin and seq. */
const WRITE = z.tuple([z.string(), z.string().nullable(), count, count, count, DETAILS.optional()]);
const GAP = z.tuple([count, count, count]).refine(([, seq, last]) => seq <= last);

/** What a further line adds. */
export const CHANGES = z.object({
  writes: z.array(WRITE),
  gaps: z.array(GAP).default([]),
  floor: count.default(0),
  /** For how many milliseconds the node has run since the line before. */
  ranMs: count.default(0),
});
export const ENTRIES = CHANGES.omit({ ranMs: true }).extend({
  heads: z.array(z.tuple([count, count])),
});

export type SavedEntries = z.output<typeof ENTRIES>;
type SavedWrite = z.output<typeof WRITE>;

export function toSavedGap({ origin, seq, last }: Span): z.output<typeof GAP> {
  return [origin, seq, last];
}

export function toSavedWrite(write: Write): SavedWrite {
  const { key, value = null, stamp, origin, seq, ttlMs, doubtMs, owner, pinned } = write;
  if (ttlMs === 0 && owner === '' && !pinned) return [key, value, stamp, origin, seq];
  const times = ttlMs > 0 && { ttlMs, expiresAtMs: Date.now() + ttlMs - doubtMs };
  const details = { ...times, owner: owner || undefined, pinned: pinned || undefined };
  return [key, value, stamp, origin, seq, details];
}

export function fromSavedWrite([key, value, stamp, origin, seq, details]: SavedWrite): Write {
  const { ttlMs = 0, expiresAtMs = 0, owner, pinned } = details ?? {};
  // Only the clock tells for how long the node was down, so some doubt remains even if that says no time at all.
  const passed = Math.floor(Date.now() + ttlMs - expiresAtMs);
  const doubtMs = Math.min(Math.max(passed, 1), ttlMs);
  const fields = { key, stamp, origin, seq, ttlMs, doubtMs, owner, pinned };
  return createWrite({ ...fields, value: value ?? undefined });
}

/** Returns the entries as of the last line. */
export function joinLines(first: SavedEntries, further: z.output<typeof CHANGES>[]): SavedEntries {
  const lines = [{ ...first, ranMs: 0 }, ...further];
  let later = 0;
  for (const { writes, ranMs } of lines.toReversed()) {
    for (const [, , , , , details] of writes)
      if (details?.ttlMs) details.ttlMs = Math.max(details.ttlMs - later, 1);
    later += ranMs;
  }
  return {
    writes: lines.flatMap(({ writes }) => writes),
    heads: first.heads,
    gaps: lines.flatMap(({ gaps }) => gaps),
    floor: lines.reduce((highest, { floor }) => Math.max(highest, floor), 0),
  };
}

/**
 * Migrates entries from before version 5. No gap stands for what they have replaced, so their keys are pinned, and their
 * heads skip what is missing. A write may also be missing because the text was damaged, so that makes no gap.
 */
export function migrateEntries(entries: SavedEntries): SavedEntries {
  const heads = new Map<number, number>();
  const writes = entries.writes.map(([key, value, stamp, origin, seq]): SavedWrite => {
    heads.set(origin, Math.max(heads.get(origin) ?? 0, seq));
    const write: SavedWrite = [key, value, stamp, origin, seq];
    if (isEntryKey(key)) write.push({ pinned: true });
    return write;
  });
  return { ...entries, writes, heads: [...heads] };
}
