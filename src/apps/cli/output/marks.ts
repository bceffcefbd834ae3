/** Recognizes the files that Gossip has written and can write again. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';

/** What identifies one kind of output. */
export interface Mark {
  /** Names the kind in messages, with its article. */
  readonly noun: string;
  /** One for each format. They are applied to the first bytes of a file, followed by its last bytes. */
  readonly patterns: readonly RegExp[];
}

const EXCERPT_BYTES = 4096;
/** It holds the header of any table. */
const START_BYTES = 64 * 1024;

/** Checks whether a file, which may be compressed, carries a mark. */
export function hasMark(file: string, { patterns }: Mark): boolean {
  const head = decompress(readExcerpt(file, 0));
  const tail = readExcerpt(file, Math.max(0, statSync(file).size - EXCERPT_BYTES));
  const text = Buffer.concat([head, tail]).toString('latin1');
  return patterns.some((pattern) => pattern.test(text));
}

/** Returns the first bytes of a file, which may be compressed. */
export function readStart(file: string): Buffer {
  return decompress(readExcerpt(file, 0, START_BYTES));
}

function readExcerpt(file: string, position: number, length = EXCERPT_BYTES): Buffer {
  const bytes = Buffer.alloc(length);
  const descriptor = openSync(file, 'r');
  try {
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
  } finally {
    closeSync(descriptor);
  }
}

function decompress(head: Buffer): Buffer {
  try {
    return gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return head;
  }
}
