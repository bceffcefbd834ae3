/** Parses JSON into plain values, which need far less memory than a tree. */
import { inputError } from '../../../base/errors/index.ts';
import { toRecord, type UnknownRecord } from '../../../base/schema/record.ts';
import { quoted } from '../../../base/text/index.ts';
import { namesLatency } from '../latency-names.ts';
import { isUnitName } from '../qualifiers.ts';
import { checkMemory } from '../read-text.ts';
import { ID } from '../trees/peers.ts';
import { mayNamePeers, NODE_LIST } from '../trees/unused.ts';

/** Matches JSON that may contain numeric ids that `JSON.parse` would round. */
const longId = /"(id|name|source|target|from|to)"\s*:\s*-?(\d{16}|\d+[.eE])|^\s*\[\s*\[/;

/** The heap that each value needs, and each list or object in addition, in bytes. */
const VALUE_BYTES = 12;
const BRANCH_BYTES = 36;
/** V8 stores equal strings once up to this length. Each longer one needs its characters and this many bytes. */
const MAX_SHARED_LENGTH = 10;
const STRING_BYTES = 24;
/** With a reviver, `JSON.parse` also keeps the source of each value. */
const REVIVER_FACTOR = 3;

/** A parsed file. */
export interface PlainJson {
  readonly json: UnknownRecord;
  /** The heap that the text and its values take, in bytes. */
  readonly bytes: number;
  /** A warning if an object has a key twice that matters for a graph. Only its last value is in `json`. */
  readonly warnings: readonly string[];
}

/**
 * Parses JSON. Returns null if the text is not valid JSON but contains "apiVersion", since it is then probably a
 * Kubernetes resource in YAML.
 *
 * @throws GossipError `input` if the text is invalid, or too large for the memory
 */
export function parseJson(file: string, text: string): PlainJson | null {
  const { bytes, warnings } = scan(text);
  const reviver = longId.test(text) ? (keepNumber as () => unknown) : undefined;
  checkMemory(file, reviver ? REVIVER_FACTOR * bytes : bytes);
  const parse = (json: string): PlainJson => ({
    json: toRecord(JSON.parse(json, reviver)),
    bytes,
    warnings,
  });
  try {
    try {
      return parse(text);
    } catch {
      // Python writes NaN and Infinity, which are not valid JSON. Retry with null in their place.
      return parse(
        text.replace(/"[^"\\]*(?:\\.?[^"\\]*)*"?|NaN|-?Infinity/gs, (word) =>
          word[0] === '"' ? word : 'null',
        ),
      );
    }
  } catch (cause) {
    if (text.includes('apiVersion')) return null;
    const reason =
      cause instanceof RangeError
        ? 'the JSON is nested too deeply'
        : (cause as Error).message.replace(/\s+/g, ' ');
    throw inputError(`invalid JSON: ${reason}`, { place: file, cause });
  }
}

/** Keeps a number as its source text unless it is a safe integer, because `JSON.parse` could change it. */
function keepNumber(_key: string, value: unknown, { source }: { source: string }): unknown {
  return typeof value === 'number' && !Number.isSafeInteger(value) ? source : value;
}

function matters(key: string): boolean {
  return (
    ID.test(key) ||
    NODE_LIST.test(key) ||
    [mayNamePeers, namesLatency, isUnitName].some((test) => test(key))
  );
}

/** Finds what `JSON.parse` cannot report: the memory that it will need, and repeated keys. The text may be invalid. */
function scan(text: string): { bytes: number; warnings: string[] } {
  const warnings: string[] = [];
  const open: (Set<string> | undefined)[] = [];
  let bytes = text.length;
  let line = 1;
  let start = 0;
  let end = 0;
  for (let at = 0; at < text.length; at++) {
    const mark = text[at];
    if (mark === '"') {
      start = at + 1;
      for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === '\\') at++;
      end = at;
      if (end - start > MAX_SHARED_LENGTH) bytes += STRING_BYTES + end - start;
    } else if (mark === ':' && warnings.length === 0 && open.length > 0) {
      const key = text.slice(start, end);
      open[open.length - 1] ??= new Set();
      if (open.at(-1)!.has(key) && matters(key))
        warnings.push(
          `the key ${quoted(key)} on line ${line} is already in its object, and only the last value is read. Keep one of them.`,
        );
      open.at(-1)!.add(key);
    } else if (mark === '{' || mark === '[') {
      open.push(undefined);
      bytes += BRANCH_BYTES + VALUE_BYTES;
    } else if (mark === '}' || mark === ']') open.pop();
    else if (mark === ',') bytes += VALUE_BYTES;
    else if (mark === '\n') line++;
  }
  return { bytes, warnings };
}
