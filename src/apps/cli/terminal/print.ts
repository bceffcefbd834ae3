import { once } from 'node:events';
import { type Message, render } from '../../../base/errors/index.ts';
import type { FileContext } from '../../../graph/formats/tables/table-file.ts';
import { spellForCommand } from '../program/running-command.ts';

/** Writes to standard output, respecting backpressure from its reader. */
export interface Printer {
  /** Aborted when the process that reads standard output closes the pipe, as the `head` command does. */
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
 * Prepares data for standard output. For a terminal, returns the string, so that `makeOutputVisible` escapes its
 * control characters when it is written. For a pipe or file, returns bytes, which are written unchanged.
 */
export function forReader(text: string): string | Uint8Array {
  return process.stdout.isTTY ? text : Buffer.from(text);
}

/** Prints a stream of strings. Stops when the reader closes the output. */
export async function printAll(texts: AsyncIterable<string> | Iterable<string>): Promise<void> {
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
export async function* inChunks(
  texts: AsyncIterable<string> | Iterable<string>,
): AsyncGenerator<string> {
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
 * Indents all lines of a message after the first. This prevents text that is quoted from a file from looking like a
 * separate message from Gossip.
 */
export function indented(message: string): string {
  return message.replace(/\n */g, `\n${INDENT}`);
}

/** Prints a message to standard error, with settings spelled as flags of the running command. */
export function notice(message: Message): void {
  console.error(`gossip: ${indented(render(message, spellForCommand))}`);
}

/**
 * Prints a summary of the input files that were read, to standard error. Unlike warnings, these lines have no "gossip:"
 * prefix.
 */
export function printRead(lines: readonly Message[]): void {
  for (const line of lines) console.error(render(line, spellForCommand));
}

/** The callbacks for reading the table files that flags refer to, such as a latency table. */
export const FLAG_FILES: FileContext = {
  pathOf: (path) => path,
  onRead: (line) => printRead([line]),
  warn: notice,
};
