/** Recognizes the files that Gossip has written and can write again. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';

/** What identifies one kind of output. */
export interface Mark {
  /** Names the kind in messages, with its article. */
  readonly noun: string;
  /** One for each format. They are applied to the first bytes of a file, followed by its last bytes. */
  readonly patterns: readonly RegExp[];
}

const EXCERPT_BYTES = 4096;

/** Checks whether a file, which may be compressed, carries a mark. */
export function hasMark(file: string, { patterns }: Mark): boolean {
  const descriptor = openSync(file, 'r');
  try {
    const head = decompress(readExcerpt(descriptor, 0));
    const tail = readExcerpt(descriptor, Math.max(0, fstatSync(descriptor).size - EXCERPT_BYTES));
    const text = Buffer.concat([head, tail]).toString('latin1');
    return patterns.some((pattern) => pattern.test(text));
  } finally {
    closeSync(descriptor);
  }
}

function readExcerpt(descriptor: number, position: number): Buffer {
  const bytes = Buffer.alloc(EXCERPT_BYTES);
  return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, position));
}

function decompress(head: Buffer): Buffer {
  try {
    return gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return head;
  }
}
