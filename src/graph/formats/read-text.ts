import { type GossipError, inputError } from '../../base/errors/index.ts';

/**
 * Reads the text of a UTF-8 file without its byte order mark.
 *
 * @param most maximum size in bytes
 * @throws GossipError with the file's name
 */
export async function readText(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  most: number,
): Promise<string> {
  const read: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > most) throw tooLarge(file, most);
    read.push(chunk);
  }
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(joinBytes(read));
  } catch (cause) {
    throw inputError('the file is not valid UTF-8; save the file as UTF-8', { place: file, cause });
  }
}

/** Creates the error for a file of more than `most` bytes. */
export function tooLarge(file: string, most: number): GossipError {
  return inputError(
    `files of this format can have at most ${most >> 20} MiB; convert a larger graph to an edge list`,
    { place: file },
  );
}

/** A text file with its beginning already read. */
interface OpenedText {
  /** The first lines. */
  readonly start: string;
  /** Whether `start` is the whole text. */
  readonly whole: boolean;
  /** All bytes, in UTF-8. */
  readonly chunks: AsyncGenerator<Uint8Array>;
}

const startBytes = 1 << 16;

/**
 * Reads the first 64 KiB of a text, which determine its layout. Converts UTF-16 with a byte order mark, which Excel
 * writes as "Unicode text", to UTF-8.
 */
export async function openText(
  file: string,
  chunks: AsyncGenerator<Uint8Array>,
): Promise<OpenedText> {
  const read: Uint8Array[] = [];
  let length = 0;
  let whole = false;
  while (length <= startBytes && !whole) {
    const { done, value } = await chunks.next();
    if (done) whole = true;
    else {
      read.push(value);
      length += value.length;
    }
  }
  const bytes = joinBytes(read);
  const all = (async function* () {
    yield bytes;
    yield* chunks;
  })();
  const encoding = encodingOf(bytes);
  if (encoding !== null) return openText(file, toUtf8(file, all, encoding));

  if (length > startBytes) whole = false;
  // The last character may be cut here. Invalid UTF-8 is reported later, when lines are read.
  const text = new TextDecoder().decode(bytes.subarray(0, startBytes));
  const lines = text.slice(0, Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1);
  return { start: whole || lines === '' ? text : lines, whole, chunks: all };
}

/** Creates the error for a text whose beginning has no node and no edge. */
export function emptyError(file: string, { whole }: OpenedText): GossipError {
  return inputError(
    whole
      ? 'the graph is empty: it has no nodes and no edges'
      : `the first ${startBytes >> 10} KiB are only comments: remove them`,
    { place: file },
  );
}

function encodingOf([first, second]: Uint8Array): string | null {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : null;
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

/** Returns the bytes of several pieces in one array. On Node and Deno it is a Buffer, which finds a byte faster. */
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
