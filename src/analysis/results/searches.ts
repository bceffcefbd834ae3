/** Stores and reads the searches of `gossip best`. Each is one object, beside the simulations of its finalists. */
import { pMapIterable } from 'p-map';
import * as z from 'zod';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { decodeText } from '../../base/text/index.ts';
import type { Storage } from '../../storage/index.ts';

/** The maximum size of a stored search, in bytes. Most of it is for the graph. */
export const MAX_SEARCH_BYTES = 4 * 2 ** 20;
/** Number of searches to read concurrently, which helps with a remote storage. */
const READ_CONCURRENCY = 8;
const FORMAT = 1;
/** The folder of a storage that has its searches. */
export const SEARCHES_FOLDER = '_searches';
const ID = /^[0-9a-f]{16}$/;

const name = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,299}$/, 'it must be a name');
const text = z
  .string()
  .max(20_000)
  .refine((given) => given.isWellFormed(), 'it must be well-formed Unicode');
const listOf = <Item extends z.ZodType>(item: Item) => z.array(item).max(100);
const number = z.number().nullable();

/** What `shellWord` writes for special characters. */
const QUOTED = /\$'(?:[^'\\]|\\\d{3})*'|'[^']*'|\\'|\$\(\[char]\d+\)|"[^"$`]*(?<!\\)"/g;
/** Users paste these commands into a shell, so an archive from a stranger must not add others. */
const command = text.refine(
  (line) =>
    /^gossip (best|run|cluster) \P{Cc}*$/u.test(line) &&
    !/[;&|<>()$`]|\\(?!\w)/.test(line.replaceAll(QUOTED, ' ')),
  'it must be a single gossip command',
);

/** What the web UI shows of a table. Other fields are dropped, so a new one in answers is no new format. */
const table = z.object({
  title: text,
  columns: listOf(
    z.object({
      id: text,
      label: text,
      hint: text.optional(),
      unit: text.optional(),
      type: z.enum(['name', 'text', 'number']),
      priority: z.int(),
      definition: text.optional(),
    }),
  ).min(1),
  rows: listOf(
    listOf(
      z.object({
        value: z.union([number, text]),
        interval: z.object({ low: number, high: number }).optional(),
        text,
        lines: listOf(text).min(1),
      }),
    ),
  ),
});

const answer = z.strictObject({
  headline: listOf(text).min(1),
  tables: z.tuple([
    table.refine(
      ({ columns, rows }) => rows.every(({ length }) => length === columns.length),
      'each row must have a cell for each column',
    ),
  ]),
  notes: listOf(
    z.object({
      id: text,
      level: z.enum(['warning', 'context', 'finding', 'explanation']),
      text,
    }),
  ),
  command,
  runsOnNodeServices: z.boolean(),
  clusterCommand: command.optional(),
});

const storedSearch = z.strictObject({
  format: z.literal(FORMAT, `this version reads only format ${FORMAT}: upgrade Gossip`),
  /** A hash of what decides the answer. */
  id: z.string().regex(ID, 'it must be 16 hex digits'),
  timestamp: z.string().regex(/^\d{4}(-\d\d){5}$/, 'it must be YYYY-MM-DD-HH-MM-SS'),
  graph: name,
  /** One phrase for each setting, for the graph's size, and for the seed. */
  conditions: listOf(text),
  /** Repeats the search. */
  command,
  /** Whether the commands name files or folders other than the one with `graphYaml`. */
  hasOwnFiles: z.boolean(),
  /** The simulations of the finalists. With an answer, they are in the order of its rows. */
  folders: listOf(name),
  /** Null until all runs of the finalists are finished. */
  answer: answer.nullable(),
  /** The Graph resource that the commands name as `<graph>.yaml`, if they do. */
  graphYaml: z.string().nullable(),
});

/** A search in a storage. */
export type StoredSearch = Readonly<z.output<typeof storedSearch>>;

const searchKey = (id: string) => `${SEARCHES_FOLDER}/${id}.json`;

/** Returns whether a key is that of a search. */
export function isSearchKey(key: string): boolean {
  const id = key.slice(SEARCHES_FOLDER.length + 1, -'.json'.length);
  return ID.test(id) && key === searchKey(id);
}

/** Returns a search as an object of a storage. */
export function toSearchObject(search: StoredSearch): { key: string; bytes: Uint8Array } {
  return { key: searchKey(search.id), bytes: Buffer.from(`${JSON.stringify(search, null, 2)}\n`) };
}

/** Stores a search. One without an answer never replaces the same search from before, which may have one. */
export async function writeSearch(storage: Storage, search: StoredSearch): Promise<void> {
  const { key, bytes: given } = toSearchObject(search);
  // What cannot be read again must not pass as stored.
  const { bytes } = toSearchObject(parseSearch(given, key, `${storage.describe()}/${key}`));
  const ifAbsent = search.answer === null;
  await storage.put(key, bytes, { contentType: 'application/json', ifAbsent });
}

/**
 * Reads the search with this id, or returns null if there is none.
 *
 * @throws GossipError `input` if it is invalid
 */
export async function readSearch(storage: Storage, id: string): Promise<StoredSearch | null> {
  return ID.test(id) ? readAt(storage, searchKey(id)) : null;
}

async function readAt(storage: Storage, key: string): Promise<StoredSearch | null> {
  const bytes = await storage.get(key);
  return bytes && parseSearch(bytes, key, `${storage.describe()}/${key}`);
}

/** Yields the searches in a storage. Invalid ones are reported to `onProblem` and skipped. */
export async function* findSearches(
  storage: Storage,
  onProblem: (problem: GossipError) => void,
): AsyncGenerator<StoredSearch> {
  async function read(key: string): Promise<StoredSearch | null> {
    try {
      return isSearchKey(key) ? await readAt(storage, key) : null;
    } catch (error) {
      if (!(error instanceof GossipError) || error.code !== 'input') throw error;
      onProblem(error);
      return null;
    }
  }
  const keys = storage.list(`${SEARCHES_FOLDER}/`);
  for await (const search of pMapIterable(keys, read, { concurrency: READ_CONCURRENCY }))
    if (search !== null) yield search;
}

/**
 * Parses the object of a search.
 *
 * @param place names the object in messages
 * @throws GossipError `input` that names the invalid field
 */
export function parseSearch(bytes: Uint8Array, key: string, place: string): StoredSearch {
  const refuse = (problem: string) =>
    inputError(`${place} is not a valid search: ${problem}; remove the file, or search again`);
  if (bytes.length > MAX_SEARCH_BYTES) throw refuse(`it has more than ${MAX_SEARCH_BYTES} bytes`);
  let json: unknown;
  try {
    json = JSON.parse(decodeText(place, bytes));
  } catch {
    throw refuse('it is not JSON');
  }
  const { success, data, error } = storedSearch.safeParse(json);
  if (!success) {
    const [{ path, message }] = error.issues;
    throw refuse([path.join('.'), message.slice(0, 200)].filter(Boolean).join(': '));
  }
  if (searchKey(data.id) !== key) throw refuse('id: it must be the name of the file');
  return data;
}
