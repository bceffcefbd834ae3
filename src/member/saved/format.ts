/**
 * The text that a node saves. Every later release must read it: see testing/data/saved-nodes.
 *
 * Its first line is the whole state as JSON: the entries, and the fields of the member's owner. Each further line lists
 * the writes that one later save has appended. A crash can cut the last of these short, but it was never acknowledged.
 */
import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Log } from '../../base/log.ts';
import { toRecord, tryParseJson } from '../../base/schema/record.ts';

/** Version 2 adds `entries`, and version 3 the further lines. */
const VERSION = 3;
const count = z.int().min(0);

/** Each write is its key, value, stamp, origin and seq, and each head its origin and seq, as in note.proto. */
const WRITES = z.array(z.tuple([z.string(), z.string().nullable(), count, count, count]));
const ENTRIES = z.object({ writes: WRITES, heads: z.array(z.tuple([count, count])) });

const SAVED = z.object({
  version: z.literal([1, 2, VERSION]),
  entries: ENTRIES.optional(),
});

export type SavedEntries = z.output<typeof ENTRIES>;

export type Saved<Owner> = Owner & z.output<typeof SAVED>;

export function toSavedWrites(writes: readonly Write[]): SavedEntries['writes'] {
  return writes.map(({ key, value, stamp, origin, seq }) => [
    key,
    value ?? null,
    stamp,
    origin,
    seq,
  ]);
}

/** Returns the first line. */
export function formatState(owner: object, entries?: SavedEntries): string {
  return `${JSON.stringify({ version: VERSION, ...owner, entries })}\n`;
}

/** Returns a further line. */
export function formatWrites(writes: readonly Write[]): string {
  return `${JSON.stringify(toSavedWrites(writes))}\n`;
}

/**
 * Reads a saved text. Returns null if it is not the state of a node.
 *
 * @param place names the storage in messages
 * @throws GossipError `input` if a later release has saved it, or if a line is damaged
 */
export function parseSaved<Owner>(
  text: string,
  owner: z.ZodType<Owner>,
  place: string,
  log: Log,
): Saved<Owner> | null {
  const [first, ...further] = text.trimEnd().split('\n');
  const state = tryParseJson(first);
  // An editor may have spread the state over several lines.
  const saved = validateState(state ?? tryParseJson(text), owner, place);
  if (saved?.entries === undefined || state === undefined) return saved;
  const appended = further.map(tryParseJson);
  if (appended.length > 0 && appended.at(-1) === undefined) {
    appended.pop();
    log(`the last line of ${place} is incomplete, as after a crash during a save, and is ignored`);
  }
  const writes = appended.flatMap((line, index) => {
    const { data } = WRITES.safeParse(line);
    if (data !== undefined) return data;
    throw inputError(
      `line ${index + 2} of ${place} is damaged: restore a backup, or delete that line to start without its writes`,
    );
  });
  return { ...saved, entries: { ...saved.entries, writes: saved.entries.writes.concat(writes) } };
}

function validateState<Owner>(
  state: unknown,
  owner: z.ZodType<Owner>,
  place: string,
): Saved<Owner> | null {
  const { version } = toRecord(state);
  if (typeof version === 'number' && version > VERSION)
    throw inputError(
      `${place} holds a state of version ${version}, but this release reads only versions up to ${VERSION}: update Gossip`,
    );
  return owner.and(SAVED).safeParse(state).data ?? null;
}
