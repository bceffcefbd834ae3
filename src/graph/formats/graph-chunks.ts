import { inputError } from '../../base/errors/index.ts';
import type { GraphSource } from '../source.ts';
import { createCollector, type Reader } from './collector.ts';
import { readDot } from './dot.ts';
import { readGml } from './gml.ts';
import { readAdjacencyList } from './lists/adjacency-list.ts';
import { readEdgeList } from './lists/edge-list.ts';
import { readMatrixMarket } from './matrix-market.ts';
import { readJson } from './node-link.ts';
import { readPajek } from './pajek.ts';
import type { Reading } from './reading.ts';
import { readGexf } from './xml/gexf.ts';
import { readGraphml } from './xml/graphml.ts';

type FileReader = (
  file: string,
  chunks: AsyncGenerator<Uint8Array>,
  reading: Reading,
) => Promise<GraphSource>;

const collected =
  (read: Reader): FileReader =>
  async (file, chunks, reading) => {
    const into = createCollector(file, reading);
    return into.finish(await read(chunks, into));
  };

const readers = new Map<string, FileReader>([
  ['.txt', readEdgeList],
  ['.edges', readEdgeList],
  ['.edgelist', readEdgeList],
  ['.el', readEdgeList],
  ['.csv', readEdgeList],
  ['.tsv', readEdgeList],
  ['.adj', readAdjacencyList],
  ['.adjlist', readAdjacencyList],
  ['.gexf', collected(readGexf)],
  ['.graphml', collected(readGraphml)],
  ['.gml', collected(readGml)],
  ['.net', collected(readPajek)],
  ['.mtx', readMatrixMarket],
  ['.json', collected(readJson)],
  ['.cyjs', collected(readJson)],
  ['.dot', collected(readDot)],
]);

/** The extensions of graph files. Each may be followed by .gz. */
export const GRAPH_FILE_ENDINGS: readonly string[] = [...readers.keys()];

/** Checks whether `readGraphChunks` supports a file's extension. */
export function isGraphFile(path: string): boolean {
  return readerFor(path) !== undefined;
}

/**
 * Reads a graph in any format except YAML. The extension of the file determines the format.
 *
 * @param path names the file in messages; it is not opened
 * @param chunks the uncompressed bytes of the file
 * @throws GossipError with file and line if the bytes cannot be read or the graph is not supported
 */
export async function readGraphChunks(
  path: string,
  chunks: AsyncGenerator<Uint8Array>,
  reading: Reading = {},
): Promise<GraphSource> {
  const reader = readerFor(path);
  if (reader !== undefined) return reader(path, chunks, reading);
  throw inputError(
    `the file extension must be one of ${GRAPH_FILE_ENDINGS.join(' ')} (each also with .gz), .yaml or .yml`,
    { place: path },
  );
}

function readerFor(path: string): FileReader | undefined {
  const extension = /(\.[^./\\]+?)(?:\.gz)?$/.exec(path.toLowerCase())?.[1];
  return extension === undefined ? undefined : readers.get(extension);
}
