/**
 * The text that a node saves. Every later release must read it: see testing/data/saved-nodes.
 *
 * Its first line is the whole state as JSON. Each further line is a list of the writes that one later save has
 * appended. A crash can cut the last of these short, but nobody was told that it was saved.
 */
import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import type { Write } from '../../../base/gen/gossip/v1/note_pb.ts';
import type { Log } from '../../../base/log.ts';
import { mapValues, toRecord } from '../../../base/schema/record.ts';
import type { NodeSnapshot } from '../../node.ts';

/** Version 2 adds `entries`, and version 3 the further lines. */
const VERSION = 3;
const count = z.int().min(0);
const ordinal = z.int().min(1);
/** JSON has only finite numbers, so the others are saved as text. Older releases saved them as null. */
const learnedNumber = z.union([
  z.number(),
  z.enum(['Infinity', '-Infinity', 'NaN']).transform(Number),
  z.null(),
]);

/** Each write is its key, value, stamp, origin and seq, and each head its origin and seq, as in note.proto. */
const WRITES = z.array(z.tuple([z.string(), z.string().nullable(), count, count, count]));
const ENTRIES = z.object({ writes: WRITES, heads: z.array(z.tuple([count, count])) });

const SAVED = z.object({
  version: z.literal([1, 2, VERSION]),
  name: z.string(),
  settings: z.record(z.string(), z.unknown()),
  node: z.object({
    seed: count,
    simulation: z.object({
      repetitions: ordinal,
      seed: count.optional(),
      graphHash: z.hash('sha256').optional(),
      index: count,
      runnerId: z.string().optional(),
      skippedRuns: count.optional(),
      isUniform: z.boolean().optional(),
      value: z.int32().optional(),
    }),
    execution: ordinal,
    repetition: ordinal,
    round: count,
    participations: count,
    changes: z.array(z.tuple([count, z.int32()])).min(1),
    weights: z.array(z.number().min(0)).nullable(),
    learned: z.record(z.string(), z.array(learnedNumber)).optional(),
  }),
  problem: z.string(),
  entries: ENTRIES.optional(),
});

/** The entries of a node, as it saves them. */
export type SavedEntries = z.output<typeof ENTRIES>;

/** A saved text, as it was read. */
export type Saved = z.output<typeof SAVED>;

/** What a node saves. */
export interface SavedState {
  readonly node: NodeSnapshot;
  /** The latest failed exchange, without which a runner could accept a flawed run. */
  readonly problem: string;
  readonly entries?: SavedEntries;
}

/** Returns writes as they are saved. */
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
export function formatState(
  owner: Pick<Saved, 'name' | 'settings'>,
  { node, problem, entries }: SavedState,
): string {
  const learned =
    node.learned &&
    mapValues(node.learned, (numbers) =>
      numbers.map((number) => (Number.isFinite(number) ? number : `${number}`)),
    );
  const saved = { version: VERSION, ...owner, node: { ...node, learned }, problem, entries };
  return `${JSON.stringify(saved)}\n`;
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
export function parseSaved(text: string, place: string, log: Log): Saved | null {
  const [first, ...further] = text.trimEnd().split('\n');
  const state = parseJson(first);
  // An editor may have spread the state over several lines.
  const saved = validateState(state ?? parseJson(text), place);
  if (saved?.entries === undefined || state === undefined) return saved;
  const appended = further.map(parseJson);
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

function validateState(state: unknown, place: string): Saved | null {
  const { version } = toRecord(state);
  if (typeof version === 'number' && version > VERSION)
    throw inputError(
      `${place} holds a state of version ${version}, but this release reads only versions up to ${VERSION}: update Gossip`,
    );
  return SAVED.safeParse(state).data ?? null;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
