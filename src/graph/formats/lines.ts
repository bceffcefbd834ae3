import { inputError } from '../../base/errors/index.ts';
import { joinBytes } from './read-text.ts';

/** Receives one line: bytes[start..end), without its line ending. The bytes are valid only during the call. */
export type OnLine = (bytes: Uint8Array, start: number, end: number, line: number) => void;

const lineFeed = 10;
const carriageReturn = 13;
const longestLine = 1 << 28;

/**
 * Calls onLine for each line of a file, from line 1. Lines may end in LF, CRLF or CR. The file is never in memory as a
 * whole, but each line is, so a line may have up to 256 MiB. A byte order mark at the start is skipped.
 *
 * @param file the name for messages
 */
export async function forEachLine(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  onLine: OnLine,
): Promise<void> {
  let line = 1;
  for await (const block of lineBlocks(file, chunks)) line = forEachLineOf(block, line, onLine);
}

/**
 * Splits the bytes of a file into blocks of whole lines, without the byte order mark.
 *
 * @throws GossipError if a line has more than 256 MiB
 */
export async function* lineBlocks(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let first = true;
  // The start of a line whose end has not arrived yet.
  let begun: Uint8Array[] = [];
  let begunBytes = 0;

  const block = (rest: Uint8Array): Uint8Array => {
    const whole = begun.length === 0 ? rest : joinBytes([...begun, rest]);
    begun = [];
    begunBytes = 0;
    const marked = first && whole[0] === 0xef && whole[1] === 0xbb && whole[2] === 0xbf;
    first = false;
    return marked ? whole.subarray(3) : whole;
  };

  for await (const chunk of chunks) {
    const end = endOfLines(chunk);
    if (end > 0) yield block(chunk.subarray(0, end));
    if (end === chunk.length) continue;
    begun.push(chunk.subarray(end));
    begunBytes += chunk.length - end;
    if (begunBytes > longestLine) {
      throw inputError(`a line is longer than ${longestLine >> 20} MiB`, { place: file });
    }
  }
  if (begunBytes > 0) yield block(new Uint8Array(0));
}

/**
 * Calls onLine for each line of a block.
 *
 * @param line the number of its first line
 * @returns the number of the line after the block
 */
export function forEachLineOf(bytes: Uint8Array, line: number, onLine: OnLine): number {
  const returns = bytes.includes(carriageReturn);
  let start = 0;
  while (start < bytes.length) {
    const found = returns ? lineEnd(bytes, start) : bytes.indexOf(lineFeed, start);
    const end = found < 0 ? bytes.length : found;
    onLine(bytes, start, end, line++);
    start = nextLine(bytes, end);
  }
  return line;
}

/** Returns a block without its first `count` lines. */
export function afterLines(bytes: Uint8Array, count: number): Uint8Array {
  let start = 0;
  for (let line = 0; line < count; line++) start = nextLine(bytes, lineEnd(bytes, start));
  return bytes.subarray(start);
}

function nextLine(bytes: Uint8Array, end: number): number {
  return end + (bytes[end] === carriageReturn && bytes[end + 1] === lineFeed ? 2 : 1);
}

function lineEnd(bytes: Uint8Array, start: number): number {
  let at = start;
  while (at < bytes.length && bytes[at] !== lineFeed && bytes[at] !== carriageReturn) at++;
  return at;
}

/**
 * Returns the position after the last complete line in a chunk. A CR in the last byte may be the first half of a CRLF.
 */
function endOfLines(chunk: Uint8Array): number {
  const feed = chunk.lastIndexOf(lineFeed);
  return 1 + Math.max(feed, chunk.subarray(0, -1).lastIndexOf(carriageReturn));
}
