import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { inChunks, printAll } from '../terminal/print.ts';
import type { Mark } from './marks.ts';
import { type OutputFile, writeOutputs } from './write-outputs.ts';

type Texts = AsyncIterable<string> | Iterable<string>;

/** The flag of all commands that print data or write it to a file. */
export const OUTPUT_FLAG = ['--output <file>', 'write to this file instead of printing'] as const;

/** Writes a stream of strings to the file of --output, or prints them if `output` is undefined. */
export function writeTexts(output: string | undefined, texts: Texts, mark?: Mark): Promise<void> {
  if (output === undefined) return printAll(texts);
  return writeOutputs([{ ...toTextFile(output, texts), mark }]);
}

/**
 * Like `writeTexts`, for a text that needs other files. Nothing is written or printed unless all of them can be written.
 *
 * @param folder a folder of those files, to create it if it is missing
 */
export async function writeWithFiles(
  output: string | undefined,
  text: string,
  files: readonly OutputFile[],
  folder?: string,
): Promise<void> {
  if (output !== undefined) return writeOutputs([...files, toTextFile(output, [text])], folder);
  await writeOutputs(files, folder);
  await printAll([text]);
}

/** Returns a file of --output that holds a stream of strings. It is compressed if its name ends in .gz. */
export function toTextFile(path: string, texts: Texts): OutputFile {
  function content(to: string): Promise<void> {
    const file = createWriteStream(to, { flags: 'a' });
    const pieces = inChunks(texts);
    return path.endsWith('.gz') ? pipeline(pieces, createGzip(), file) : pipeline(pieces, file);
  }
  return { flag: '--output', path, content };
}
