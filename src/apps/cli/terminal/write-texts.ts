import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { writeAtomically } from '../../../simulation/storage/index.ts';
import { inChunks, printAll } from './print.ts';

/** The flag of all commands that print data or write it to a file. */
export const OUTPUT_FLAG = ['--output <file>', 'write to this file instead of printing'] as const;

/**
 * Writes a stream of strings to a file, or prints them if `output` is undefined. The file is written atomically, and is
 * compressed if its name ends in .gz.
 */
export async function writeTexts(
  output: string | undefined,
  texts: AsyncIterable<string> | Iterable<string>,
): Promise<void> {
  if (output === undefined) return printAll(texts);
  await writeAtomically(output, async (temporary) => {
    const file = createWriteStream(temporary);
    const pieces = inChunks(texts);
    await (output.endsWith('.gz') ? pipeline(pieces, createGzip(), file) : pipeline(pieces, file));
  });
}
