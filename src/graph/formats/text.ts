import { inputError } from '../../base/errors/index.ts';
import type { Collector } from './collector.ts';
import { checkMemory, joinBytes, tooLarge } from './read-text.ts';

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const MAX_LINE_BYTES = 1 << 28;
/** Matches a multibyte UTF-8 sequence in a string that has one character per byte. */
const IN_UTF8 = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/;

/** The name of the file being decoded, and the callback for warnings about its encoding. */
type Origin = Pick<Collector, 'file' | 'warn'>;

/**
 * Reads the first items of a stream. Returns these items, and a new stream that yields all items from the beginning.
 *
 * @param length items are read until their total length exceeds this number
 */
export async function peek<T extends { readonly length: number }>(
  stream: AsyncGenerator<T>,
  length: number,
): Promise<{ first: T[]; isAll: boolean; stream: AsyncGenerator<T> }> {
  const first: T[] = [];
  let isAll = false;
  for (let read = 0; read <= length && !isAll; ) {
    const next = await stream.next();
    if (next.done) isAll = true;
    else read += first[first.push(next.value) - 1].length;
  }
  async function* again(): AsyncGenerator<T> {
    yield* first;
    yield* stream;
  }
  return { first, isAll, stream: again() };
}

/** Returns a stream of the given items. */
export async function* toStream<T>(items: AsyncIterable<T> | Iterable<T>): AsyncGenerator<T> {
  yield* items;
}

/** Checks whether a file that begins with these bytes is a zip archive, as a workbook is. */
export function isZip(start: Uint8Array): boolean {
  return /^PK[^\w\s,;]{2}/.test(String.fromCharCode(...start.subarray(0, 4)));
}

/** Returns the encoding that a byte order mark indicates, or else UTF-8. Excel's "Unicode text" is UTF-16. */
export function encodingFromBom([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Decodes all of the bytes. Without `stream`, Node 22 reads Windows-1252 as Latin-1, which lacks € and Š. */
export function decodeWhole(decoder: TextDecoder, bytes: Uint8Array): string {
  return decoder.decode(bytes, { stream: decoder.encoding === 'windows-1252' });
}

/**
 * Decodes a file in blocks of whole lines, without its byte order mark. A file that is neither UTF-8 nor UTF-16 is read
 * as Windows-1252, with a warning.
 *
 * @throws GossipError `input` if the file mixes encodings, or a line has more than 256 MiB
 */
export async function* textBlocks(
  chunks: AsyncGenerator<Uint8Array>,
  { file, warn }: Origin,
): AsyncGenerator<string> {
  const { first, stream } = await peek(chunks, 1);
  const encoding = encodingFromBom(joinBytes(first));
  const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  let found: 'UTF-8' | 'Windows-1252' | undefined;
  let isFirst = true;
  const bytes = encoding === 'utf-8' ? stream : toUtf8(file, stream, encoding);
  for await (const block of lineBlocks(file, bytes)) {
    const before = found;
    let text: string;
    try {
      text = utf8.decode(block);
      if (text.length < block.length) found = 'UTF-8';
    } catch {
      found = 'Windows-1252';
      text = decodeWhole(new TextDecoder(found), block);
      const word = /[^\s,;]{0,20}[^\0-\x7f][^\s,;]{0,20}/.exec(text)?.[0];
      const byByte = block.reduce((all, byte) => all + String.fromCharCode(byte), '');
      if (IN_UTF8.test(byByte) && !hasMoreLegacy(byByte)) throw mixedError(file);
      if (before === undefined) {
        warn(
          `the file is not UTF-8, and was read as Windows-1252. If ${JSON.stringify(word)} is spelled wrong, save the file as UTF-8.`,
        );
      }
    }
    if (before !== undefined && before !== found) throw mixedError(file);
    yield isFirst && text[0] === '\ufeff' ? text.slice(1) : text;
    isFirst = false;
  }
}

/**
 * Checks whether a text is mostly Windows-1252. Returns true if the bytes that are invalid in UTF-8 outnumber the valid
 * multibyte UTF-8 sequences by more than ten to one. Two Windows-1252 letters can form a valid UTF-8 sequence by
 * chance, but too rarely to change the result.
 */
function hasMoreLegacy(byByte: string): boolean {
  const parts = byByte.split(IN_UTF8);
  return parts.join('').replace(/[\0-\x7f]+/g, '').length > 10 * (parts.length - 1);
}

function mixedError(file: string): Error {
  return inputError(
    'part of the file is UTF-8 and part is not, so the same name could be read as two different nodes: save the whole file as UTF-8',
    { place: file },
  );
}

/**
 * Decodes a whole file as `textBlocks` does.
 *
 * @param maxLength maximum number of characters
 */
export async function wholeText(
  chunks: AsyncGenerator<Uint8Array>,
  origin: Origin,
  maxLength: number,
): Promise<string> {
  let text = '';
  for await (const block of textBlocks(chunks, origin)) {
    if (text.length + block.length > maxLength) throw tooLarge(origin.file, maxLength);
    // The blocks are copied into one string when the text is first read.
    if (text !== '') checkMemory(origin.file, 2 * (text.length + block.length));
    text += block;
  }
  return text;
}

/** Splits bytes into blocks that end at a line break: LF, CRLF or CR. */
async function* lineBlocks(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  // The start of a line whose end has not arrived yet.
  let begun: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    // A CR in the last byte may be the first half of a CRLF.
    const end =
      1 + chunk.lastIndexOf(LINE_FEED) || 1 + chunk.subarray(0, -1).lastIndexOf(CARRIAGE_RETURN);
    if (end > 0) {
      yield joinBytes([...begun, chunk.subarray(0, end)]);
      begun = [];
      length = 0;
    }
    begun.push(chunk.subarray(end));
    length += chunk.length - end;
    if (length > MAX_LINE_BYTES)
      throw inputError(`a line is longer than ${MAX_LINE_BYTES >> 20} MiB`, { place: file });
  }
  if (length > 0) yield joinBytes(begun);
}

async function* toUtf8(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  encoding: string,
): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding, { fatal: true });
  const utf8 = new TextEncoder();
  const decode = (chunk?: Uint8Array) => {
    try {
      return utf8.encode(decoder.decode(chunk, { stream: chunk !== undefined }));
    } catch (cause) {
      throw inputError(`the text is not valid ${encoding}; save the file as UTF-8`, {
        place: file,
        cause,
      });
    }
  };
  for await (const chunk of chunks) yield decode(chunk);
  yield decode();
}
