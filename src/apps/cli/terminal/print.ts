import { once } from 'node:events';
import type { FileContext } from '../../../graph/formats/tables/table-file.ts';

/** Writes to standard output, respecting backpressure from its reader. */
export interface Printer {
  /** Aborts when the reader closes the output, as the `head` command does. */
  readonly gone: AbortSignal;
  /** Resolves when more text can be printed. The output of concurrent calls is not interleaved. */
  print(text: string | Uint8Array): Promise<void>;
  close(): void;
}

/** Creates a printer. */
export function createPrinter(): Printer {
  const { stdout } = process;
  const gone = new AbortController();
  const onError = () => gone.abort();
  stdout.on('error', onError);
  let last = Promise.resolve();
  const write = async (text: string | Uint8Array) => {
    if (gone.signal.aborted || stdout.write(text)) return;
    await once(stdout, 'drain', { signal: gone.signal }).catch(() => {});
  };
  return {
    gone: gone.signal,
    print(text) {
      last = last.then(() => write(text));
      return last;
    },
    close: () => stdout.off('error', onError),
  };
}

/**
 * Prepares data for standard output. For a terminal, returns the string, whose control characters are then made
 * visible. For a pipe or file, returns bytes, which are written unchanged.
 */
export function forReader(text: string): string | Uint8Array {
  return process.stdout.isTTY ? text : Buffer.from(text);
}

/** Prints a stream of strings. Stops when the reader closes the output. */
export async function printAll(texts: AsyncIterable<string>): Promise<void> {
  const { gone, print, close } = createPrinter();
  try {
    for await (const piece of inChunks(texts)) {
      if (gone.aborted) return;
      await print(forReader(piece));
    }
  } finally {
    close();
  }
}

/** The approximate length of an output chunk. Writing one line at a time would be slow. */
const CHUNK_LENGTH = 1 << 16;

/** Joins short strings into larger chunks. */
export async function* inChunks(texts: AsyncIterable<string>): AsyncGenerator<string> {
  let piece = '';
  for await (const text of texts) {
    piece += text;
    if (piece.length < CHUNK_LENGTH) continue;
    yield piece;
    piece = '';
  }
  if (piece !== '') yield piece;
}

/** The indentation of all lines of a message but the first. */
const INDENT = ' '.repeat('gossip: '.length);

/**
 * Indents the continuation lines of a message, so that text quoted from a file cannot pose as a separate message of
 * this program.
 */
export function indented(message: string): string {
  return message.replace(/\n */g, `\n${INDENT}`);
}

/** Prints a message to standard error. */
export function notice(message: string): void {
  console.error(`gossip: ${indented(message)}`);
}

/**
 * Prints, to standard error, lines that describe the input that was read. Unlike warnings, they do not start with the
 * program's name.
 */
export function printRead(lines: readonly string[]): void {
  for (const line of lines) console.error(line);
}

/** Returns the context for reading the tables that flags refer to. `resolvePath` resolves the value of a flag to a file path. */
export function fileContext(resolvePath: (text: string) => string): FileContext {
  return { pathOf: resolvePath, onRead: (line) => printRead([line]), warn: notice };
}
