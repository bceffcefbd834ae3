/**
 * The text that a node saves. Every later release must read it: see testing/data/saved-nodes.
 *
 * Each line is a JSON object. The first is the whole state: the entries, the cluster, and the fields of the member's
 * owner. Each further one has the `writes` that a later save has appended, and the fields that it has replaced.
 *
 * The last field of a line, `sum`, is the beginning of the SHA-256 of the previous line's sum and the JSON of its other
 * fields. So a line that is changed, moved or missing shows, unless it is missing at the end.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as z from 'zod';
import { type GossipError, inputError } from '../../base/errors/index.ts';
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Log } from '../../base/log.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { toRecord, tryParseJson } from '../../base/schema/record.ts';

/** Version 2 adds `entries`, version 3 further lines that only list writes, and version 4 `cluster` and the sums. */
const VERSION = 4;
const SUM_BYTES = 8;
/** Matches a first line whose JSON is damaged. */
const CHECKED_LINE = /^\{"version":4,|,"sum":"\w+"\}\r?$/;
/** All clusters from before version 4 have this one. */
const FIRST_IDENTITY = 0;
const count = z.int().min(0);

/** Each write is its key, value, stamp, origin and seq, and each head its origin and seq, as in note.proto. */
const WRITES = z.array(z.tuple([z.string(), z.string().nullable(), count, count, count]));
const ENTRIES = z.object({ writes: WRITES, heads: z.array(z.tuple([count, count])) });
const CLUSTER = z.object({
  identities: z.array(z.uint32()),
  /** Absent if they are unknown. */
  seeds: z.array(z.string()).optional(),
  wasReady: z.boolean(),
});

const SAVED = z.object({
  version: z.literal([1, 2, 3, VERSION]),
  entries: ENTRIES.optional(),
  cluster: CLUSTER.optional(),
});

export type SavedEntries = z.output<typeof ENTRIES>;
export type SavedCluster = z.output<typeof CLUSTER>;

export interface SavedMember extends Omit<z.output<typeof SAVED>, 'version'> {
  /** The sum of the last whole line, if a further one may follow it. */
  readonly sum?: string;
}

export interface Line {
  /** It ends with a line break. */
  readonly text: string;
  readonly sum: string;
}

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
export function formatState(owner: object, { cluster, entries }: SavedMember): Line {
  return formatLine({ version: VERSION, ...owner, cluster, entries }, '');
}

/** Returns the line after the one with this sum. */
export function formatChanges(fields: object, writes: readonly Write[], sum: string): Line {
  return formatLine({ ...fields, writes: toSavedWrites(writes) }, sum);
}

function formatLine(fields: object, previous: string): Line {
  const json = JSON.stringify(fields);
  const sum = computeSum(json, previous);
  return { text: `${json.slice(0, -1)},"sum":"${sum}"}\n`, sum };
}

function computeSum(json: string, previous: string): string {
  const hash = createSha256();
  hash.update(previous + json);
  return bytesToHex(hash.digest().subarray(0, SUM_BYTES));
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
): (Owner & SavedMember) | null {
  const texts = text.trimEnd().split('\n');
  const first = tryParseJson(texts[0]);
  // An editor may have spread the state over several lines.
  const lines =
    first === undefined ? [tryParseJson(text)] : [first, ...texts.slice(1).map(tryParseJson)];
  if (lines[0] === undefined && CHECKED_LINE.test(texts[0])) throw createDamageError(1, place);
  const { version, sum } = toRecord(lines[0]);
  if (typeof version === 'number' && version > VERSION)
    throw inputError(
      `${place} holds a state of version ${version}, but this release reads only versions up to ${VERSION}: update Gossip`,
    );
  const isChecked = version === VERSION || sum !== undefined;
  if (!isChecked && !SAVED.shape.version.safeParse(version).success) return null;

  // A line that lacks only its line break may have been acknowledged, and then saved by an editor.
  const isTorn = lines.at(-1) === undefined && !text.endsWith('\n');
  if (isTorn) lines.pop();
  const lastSum = isChecked ? checkSums(lines, place) : undefined;
  const [state, ...further] = lines.map((line) =>
    Array.isArray(line) ? { writes: line } : toRecord(line),
  );
  const appended = further.flatMap(({ writes }, index) => {
    const { data } = WRITES.safeParse(writes);
    if (data === undefined) throw createDamageError(index + 2, place);
    return data;
  });
  const saved = owner
    .and(SAVED)
    .safeParse(further.reduce((all, fields) => Object.assign(all, fields), state)).data;
  if (saved?.entries === undefined) return saved ?? null;
  if (isTorn)
    log(`the last line of ${place} is incomplete, as after a crash during a save, and is ignored`, {
      characters: texts.at(-1)!.length,
    });
  const writes = saved.entries.writes.concat(appended);
  return {
    ...saved,
    entries: { ...saved.entries, writes },
    cluster: saved.cluster ?? { identities: [FIRST_IDENTITY], wasReady: writes.length > 0 },
    sum: isTorn || text.endsWith('}\n') ? lastSum : undefined,
  };
}

/** Returns the last sum. */
function checkSums(lines: readonly unknown[], place: string): string {
  return lines.reduce<string>((previous, line, index) => {
    const { sum, ...fields } = toRecord(line);
    if (sum !== computeSum(JSON.stringify(fields), previous))
      throw createDamageError(index + 1, place);
    return sum;
  }, '');
}

function createDamageError(line: number, place: string): GossipError {
  const cut = line > 1 ? `, or keep only the lines before it, which loses the later writes` : '';
  return inputError(
    `line ${line} of ${place} is damaged: move the state away to get the entries from the other nodes, or restore a backup${cut}`,
  );
}
