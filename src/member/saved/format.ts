/**
 * The text that a node saves. Every later release must read it: see testing/data/saved-nodes.
 *
 * Each line is a JSON object. The first is the whole state: the entries, the cluster, and the fields of the member's
 * owner. Each further one has the writes and gaps that a later save has appended, and the fields that it has replaced.
 *
 * The last field of a line, `sum`, is the beginning of the SHA-256 of the previous line's sum and the JSON of its other
 * fields. So a line that is changed, moved or missing shows, unless it is missing at the end.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as z from 'zod';
import { type GossipError, inputError } from '../../base/errors/index.ts';
import type { Log } from '../../base/log.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { toRecord, tryParseJson } from '../../base/schema/record.ts';
import { CHANGES, ENTRIES, joinLines, migrateEntries } from './entries.ts';

/**
 * Version 2 adds `entries`, version 3 further lines that only list writes, version 4 `cluster` and the sums, and version 5
 * gaps and the details of writes.
 */
const VERSION = 5;
const SUM_BYTES = 8;
/** Matches a first line whose JSON is damaged. */
const CHECKED_LINE = /^\{"version":[45],|,"sum":"\w+"\}\r?$/;
/** All clusters from before version 4 have this one. */
const FIRST_IDENTITY = 0;

const CLUSTER = z.object({
  identities: z.array(z.uint32()),
  /** Absent if they are unknown. */
  seeds: z.array(z.string()).optional(),
  wasReady: z.boolean(),
});

const SAVED = z.object({
  version: z.literal([1, 2, 3, 4, VERSION]),
  entries: ENTRIES.optional(),
  cluster: CLUSTER.optional(),
});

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

/** Returns the first line. */
export function formatState(owner: object, { cluster, entries }: SavedMember): Line {
  return formatLine({ version: VERSION, ...owner, cluster, entries }, '');
}

/** Returns the line after the one with this sum. */
export function formatChanges(fields: object, changes: z.input<typeof CHANGES>, sum: string): Line {
  return formatLine({ ...fields, ...changes }, sum);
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
  const isChecked = version === 4 || version === VERSION || sum !== undefined;
  if (!isChecked && !SAVED.shape.version.safeParse(version).success) return null;

  // A line that lacks only its line break may have been acknowledged, and then saved by an editor.
  const isTorn = lines.at(-1) === undefined && !text.endsWith('\n');
  if (isTorn) lines.pop();
  const lastSum = isChecked ? checkSums(lines, place) : undefined;
  const [state, ...further] = lines.map((line) =>
    Array.isArray(line) ? { writes: line } : toRecord(line),
  );
  const appended = further.map((line, index) => {
    const { data } = CHANGES.safeParse(line);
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
  const entries = joinLines(saved.entries, appended);
  const isCurrent = version === VERSION;
  return {
    ...saved,
    entries: isCurrent ? entries : migrateEntries(entries),
    cluster: saved.cluster ?? { identities: [FIRST_IDENTITY], wasReady: entries.writes.length > 0 },
    sum: isCurrent && (isTorn || text.endsWith('}\n')) ? lastSum : undefined,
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
