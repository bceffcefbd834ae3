import { buffer } from 'node:stream/consumers';
import { spellOption } from '../../base/errors/index.ts';
import { readGraphChunks } from '../../graph/formats/graph-chunks.ts';
import { readChunks, readChunksFromBytes } from '../../graph/formats/read-chunks.ts';
import { type GraphSource, spellSource } from '../../graph/index.ts';

/** The file name to pass to `readChunksFromBytes`. It lacks .gz, because the bytes are already uncompressed. */
const UNPACKED = '';

/**
 * Reads a graph from a file in any format except YAML. Unlike `readGraph`, it accepts an edge list whose lines differ
 * in their separators or in their number of columns.
 *
 * @param chunks the uncompressed bytes; by default they are read from the file
 * @deprecated Use `readGraph` from `gossip` on the file's content.
 */
export async function readGraphFile(
  path: string,
  chunks?: AsyncGenerator<Uint8Array>,
): Promise<GraphSource<string>> {
  return spellSource(await readLeniently(path, chunks), spellOption);
}

async function readLeniently(
  path: string,
  chunks?: AsyncGenerator<Uint8Array>,
): Promise<GraphSource> {
  const ending = /\.(txt|edges|edgelist|el|csv|tsv)(\.gz)?$/.exec(path.toLowerCase())?.[1];
  if (ending === undefined) return readGraphChunks(path, chunks ?? readChunks(path));
  // The chunks can be read only once, so buffer them in case parsing fails and has to be retried below.
  const given = chunks && (await buffer(chunks));
  try {
    return await readGraphChunks(
      path,
      given ? readChunksFromBytes(UNPACKED, given) : readChunks(path),
    );
  } catch (error) {
    try {
      const text = new TextDecoder('utf-8', { fatal: true }).decode(
        given ?? (await buffer(readChunks(path))),
      );
      const lines = text.split('\n').map((line) => parseEndpoints(line, ending).join('\t'));
      return await readGraphChunks(
        path,
        readChunksFromBytes(UNPACKED, Buffer.from(lines.join('\n'))),
      );
    } catch {
      // Rethrow the first error, because it refers to the original file and not to the normalized copy.
      throw error;
    }
  }
}

/** Returns the first two cells of a line, ignoring any comment. Only .csv and .tsv cells may contain spaces. */
function parseEndpoints(line: string, ending: string): string[] {
  const only = { csv: ',', tsv: '\t' }[ending];
  const separator = only === undefined ? /[\t-\r ,]/ : line.includes(only) ? only : /[\t-\r ]/;
  const cells = line
    .split(separator)
    .map((cell) => cell.trim())
    .filter((cell) => cell !== '');
  const comment = cells.findIndex((cell) => /^[#%]/.test(cell));
  return cells.slice(0, comment === -1 ? 2 : Math.min(comment, 2));
}
