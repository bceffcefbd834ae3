import { buffer } from 'node:stream/consumers';
import { readGraphChunks } from '../../graph/formats/graph-chunks.ts';
import { chunksOf, readChunks } from '../../graph/formats/read-chunks.ts';
import type { GraphSource } from '../../graph/index.ts';

/** A name without .gz for chunksOf, because the bytes here are uncompressed already. */
const UNPACKED = '';

/**
 * Reads a graph from a file in any format except YAML. Unlike `readGraph`, it accepts an edge list whose lines differ in
 * their separators or in their number of columns.
 *
 * @param chunks the uncompressed bytes; by default they are read from the file
 * @deprecated Use `readGraph` of `gossip` on the file's content.
 */
export async function readGraphFile(
  path: string,
  chunks?: AsyncGenerator<Uint8Array>,
): Promise<GraphSource> {
  const ending = /\.(txt|edges|edgelist|el|csv|tsv)(\.gz)?$/.exec(path.toLowerCase())?.[1];
  if (ending === undefined) return readGraphChunks(path, chunks ?? readChunks(path));
  // Chunks can be read only once.
  const given = chunks && (await buffer(chunks));
  try {
    return await readGraphChunks(path, given ? chunksOf(UNPACKED, given) : readChunks(path));
  } catch (error) {
    try {
      const text = new TextDecoder('utf-8', { fatal: true }).decode(
        given ?? (await buffer(readChunks(path))),
      );
      const lines = text.split('\n').map((line) => endsOf(line, ending).join('\t'));
      return await readGraphChunks(path, chunksOf(UNPACKED, Buffer.from(lines.join('\n'))));
    } catch {
      // The first error is about the file as it is written.
      throw error;
    }
  }
}

/** Returns the first two cells of a line before its comment. Only in .csv and .tsv files may a cell have blanks. */
function endsOf(line: string, ending: string): string[] {
  const only = { csv: ',', tsv: '\t' }[ending];
  const separator = only === undefined ? /[\t-\r ,]/ : line.includes(only) ? only : /[\t-\r ]/;
  const cells = line
    .split(separator)
    .map((cell) => cell.trim())
    .filter((cell) => cell !== '');
  const comment = cells.findIndex((cell) => /^[#%]/.test(cell));
  return cells.slice(0, comment === -1 ? 2 : Math.min(comment, 2));
}
