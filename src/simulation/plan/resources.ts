import { GossipError, inputError } from '../../base/errors/index.ts';
import { chunksOf, readChunks } from '../../graph/formats/read-chunks.ts';
import type { GraphSource } from '../../graph/index.ts';
import { findFiles } from './find-files.ts';
import { type Found, readFound } from './read-file.ts';
import type { SimulationSource } from './simulation.ts';

/** The resources in files and folders. */
export interface Resources {
  readonly graphs: readonly GraphSource[];
  readonly simulations: readonly SimulationSource[];
  readonly warnings: readonly string[];
}

/** A file in memory. */
export interface NamedBytes {
  /** The name for messages. Its extension determines the format, also if .gz follows. */
  readonly name: string;
  readonly content: Uint8Array;
}

/**
 * Reads Graph and Simulation resources (YAML, with several documents per file), and graphs of other formats. Paths are
 * files, or folders whose direct files are read in the order of their names. Throws GossipError `input` with file, line and
 * field.
 */
export async function readResources(paths: readonly string[]): Promise<Resources> {
  const found = nothing();
  for (const file of await findFiles(paths)) await readFound(file, readChunks(file), found);
  return together(found);
}

/**
 * Parses files in memory like readResources. After decompression, they can have at most `most` bytes in total. The error of
 * the first invalid file has the errors of the others in `others`.
 */
export async function parseResources(
  files: readonly NamedBytes[],
  most: number,
): Promise<Resources> {
  const found = nothing();
  const errors: GossipError[] = [];
  const left = { bytes: most };
  for (const { name, content } of files) {
    try {
      await readFound(name, limited(name, chunksOf(name, content), left, most), found, left);
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      errors.push(error, ...error.others);
    }
  }
  const [first, ...others] = errors;
  if (first === undefined) return together(found);
  throw new GossipError(first.code, first.words, {
    ...{ cause: first, place: first.place ?? undefined, field: first.field ?? undefined },
    others,
  });
}

/** Passes chunks on, and throws when all files together have too many bytes. */
async function* limited(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  left: { bytes: number },
  most: number,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    left.bytes -= chunk.length;
    if (left.bytes < 0) {
      throw inputError(
        `all files together have more than ${Math.floor(most / 2 ** 20)} MiB after decompression, which is the limit here`,
        { place: file },
      );
    }
    yield chunk;
  }
}

function nothing(): Found {
  return { graphs: [], simulations: [], warnings: [] };
}

function together({ graphs, simulations, warnings }: Found): Resources {
  refuseDoubles(graphs);
  const ofGraphs = graphs.flatMap((graph) => graph.warnings);
  return { graphs, simulations, warnings: [...warnings, ...ofGraphs] };
}

/** Throws GossipError `input` if two graphs have the same name. */
export function refuseDoubles(graphs: readonly GraphSource[]): void {
  const files = new Map<string, string>();
  for (const { name, file } of graphs) {
    const other = files.get(name);
    if (other !== undefined) {
      throw inputError(`${other} already has a graph named ${name}; rename one of them`, {
        place: file,
      });
    }
    files.set(name, file);
  }
}
