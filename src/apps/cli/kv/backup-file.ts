/** The file of `gossip kv export`. It is one JSON object, so one that is cut short does not pass for a smaller backup. */
import { createReadStream } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { toRecord } from '../../../base/schema/record.ts';
import { decodeText, quoted } from '../../../base/text/index.ts';
import { checkFields, checkPut } from '../../../member/store/requests.ts';
import { readAtMost } from './read-at-most.ts';

const FORMAT = 'gossip-entries';
const VERSION = 1;
const GZIP_MAGIC = '1f8b';
/** A full store of control characters takes 100 MB. */
const MAX_FILE_MIB = 256;

export interface Backup {
  /** It has all lasting entries whose keys begin with this. */
  readonly prefix: string;
  readonly entries: ReadonlyMap<string, string>;
}

/** Yields the text, with a line for each entry. */
export function* formatBackup({ prefix, entries }: Backup): Generator<string> {
  yield JSON.stringify({ format: FORMAT, version: VERSION, prefix, entries: [] }).slice(0, -2);
  let separator = '\n';
  for (const [key, value] of entries) {
    yield separator + JSON.stringify({ key, value });
    separator = ',\n';
  }
  yield '\n]}\n';
}

/** @throws GossipError `input` */
export async function readBackup(file: string): Promise<Backup> {
  const place = file === '-' ? 'standard input' : file;
  const bytes = await readBytes(file).catch((cause: Error) => {
    throw inputError(`the file cannot be read (${cause.message}): give one of gossip kv export`, {
      place,
      cause,
    });
  });
  if (bytes === null)
    throw inputError(`the file has over ${MAX_FILE_MIB} MiB: give one of gossip kv export`, {
      place,
    });
  const text = decodeText(place, bytes);
  try {
    return checkBackup(JSON.parse(text));
  } catch (cause) {
    const { message } = cause as GossipError;
    const problem =
      cause instanceof SyntaxError
        ? `the file is not JSON, or is cut short (${message}): give a whole file of gossip kv export`
        : message;
    throw inputError(problem, { place, cause });
  }
}

async function readBytes(file: string): Promise<Buffer | null> {
  const maxOutputLength = MAX_FILE_MIB * 2 ** 20;
  const bytes = await readAtMost(
    file === '-' ? process.stdin : createReadStream(file),
    maxOutputLength,
  );
  return bytes?.toString('hex', 0, 2) === GZIP_MAGIC
    ? gunzipSync(bytes, { maxOutputLength })
    : bytes;
}

function checkBackup(json: unknown): Backup {
  const { format, version, prefix, entries: list } = toRecord(json);
  if (format !== FORMAT)
    throw inputError(`the file lacks "format":"${FORMAT}": give one of gossip kv export`);
  if (version !== VERSION)
    throw inputError(
      `its version is not ${VERSION}: import it with the release that has exported it`,
    );
  checkFields('the file', json, ['format', 'version', 'prefix', 'entries']);
  if (typeof prefix !== 'string') throw inputError('prefix is no string: give "" for all keys');
  if (!Array.isArray(list))
    throw inputError('entries is no list: give a list of objects with key and value');
  const entries = new Map<string, string>();
  for (const [index, entry] of list.entries()) {
    const path = `entries[${index}]`;
    checkFields(path, entry, ['key', 'value']);
    checkPut(entry, `${path}.`);
    const { key, value } = entry;
    if (entries.has(key))
      throw inputError(`${path} repeats the key ${quoted(key)}: remove one of them`);
    if (!key.startsWith(prefix))
      throw inputError(
        `${path} has the key ${quoted(key)}, which lacks the file's prefix ${quoted(prefix)}: correct one of them`,
      );
    entries.set(key, value);
  }
  return { prefix, entries };
}
