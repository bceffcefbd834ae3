import type { GraphSource } from '../source.ts';
import { readGraphChunks } from './graph-chunks.ts';
import { readChunks } from './read-chunks.ts';

/**
 * Reads a graph from a file in any format except YAML. The format is detected from the content.
 *
 * @param chunks the uncompressed bytes; by default they are read from the file
 * @throws GossipError with file and line if the file cannot be read or its graph is not supported
 */
export function readGraphFile(
  path: string,
  chunks: AsyncGenerator<Uint8Array> = readChunks(path),
): Promise<GraphSource> {
  return readGraphChunks(path, chunks);
}
