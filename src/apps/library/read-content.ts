import { inputError } from '../../base/errors/index.ts';
import type { Reading } from '../../graph/formats/reading.ts';
import type { GraphSource } from '../../graph/index.ts';
import {
  type FileContents,
  readInputFile,
  unusedReading,
} from '../../simulator/requests/read-file.ts';

/**
 * Parses the content of a file, which must contain exactly one graph. Throws GossipError `input` that names the file
 * and the line.
 */
export async function readContent(
  content: string | Uint8Array,
  file: string,
  reading: Reading,
): Promise<GraphSource> {
  const found: FileContents = { graphs: [], simulations: [], warnings: [] };
  await readInputFile(file, toChunks(file, content), found, reading);
  const [graph, ...others] = found.graphs;
  if (graph === undefined || others.length > 0) {
    throw inputError(`it has ${found.graphs.length} graphs, but must contain exactly one`, {
      place: file,
    });
  }
  const unused = found.simulations.map(
    ({ name }) =>
      `${file}: the Simulation ${name} is not used: pass its fields as options of the function "simulate" or "compare" instead`,
  );
  return {
    ...graph,
    warnings: [...found.warnings, ...unused, ...unusedReading(reading, [graph]), ...graph.warnings],
  };
}

async function* toChunks(file: string, content: string | Uint8Array): AsyncGenerator<Uint8Array> {
  if (/\.gz$/i.test(file)) {
    throw inputError('it is compressed: decompress it first, and remove .gz from the name', {
      place: file,
    });
  }
  yield typeof content === 'string' ? new TextEncoder().encode(content) : content;
}
