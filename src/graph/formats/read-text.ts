import { type GossipError, inputError } from '../../base/errors/index.ts';
import { HEAP_VARIABLE, heapLimit, oldSpaceLimit } from '../../base/runtime/memory.ts';

/** Creates the error for a file of more than `maxBytes` bytes. */
export function tooLarge(file: string, maxBytes: number): GossipError {
  return inputError(
    `files of this format can have at most ${maxBytes >> 20} MiB; convert a larger graph to an edge list`,
    { place: file },
  );
}

/** The heap that Gossip itself needs, in bytes. */
const BASE_BYTES = 24 << 20;

/** Returns the heap that the content of a file may take, in bytes. */
export function availableMemory(): number {
  const limit = Math.min(oldSpaceLimit(), heapLimit());
  return Math.max(limit / 4, limit - BASE_BYTES);
}

/** Throws GossipError `input` if reading a file needs more bytes of heap than there are. V8 would abort the process. */
export function checkMemory(file: string, bytes: number): void {
  const available = availableMemory();
  if (bytes <= available) return;
  throw inputError(
    `the file is too large for the ${Math.floor(available / 2 ** 20)} MiB of memory that are available: write it as CSV, or raise --max-old-space-size in ${HEAP_VARIABLE}`,
    { place: file },
  );
}

/** Concatenates byte arrays. On Node and Deno the result is a Buffer, which is faster at searching for a byte. */
export function joinBytes(pieces: readonly Uint8Array[]): Uint8Array {
  if (globalThis.Buffer !== undefined) return Buffer.concat(pieces);
  const joined = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    joined.set(piece, at);
    at += piece.length;
  }
  return joined;
}
