import { statSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { isGraphFile } from '../../graph/formats/index.ts';
import { chunksOf, readChunks } from '../../graph/formats/read-chunks.ts';
import type { GraphSource } from '../../graph/index.ts';
import { type Found, isYaml, readFound } from './read-file.ts';
import type { SimulationSource } from './simulation.ts';
import type { YamlDocument } from './yaml/yaml.ts';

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

/**
 * Returns the files among the paths, and the files directly in folders that can contain graphs or resources, sorted by name.
 * Throws GossipError `input` if a path does not exist, or a folder has no such file.
 */
async function findFiles(paths: readonly string[]): Promise<string[]> {
  const files: string[] = [];
  for (const path of paths) {
    try {
      if (!(await stat(path)).isDirectory()) {
        files.push(path);
        continue;
      }
      const inside = (await readdir(path))
        .filter((name) => !name.startsWith('.'))
        .map((name) => join(path, name))
        .filter((file) => (isYaml(file) || isGraphFile(file)) && !isFolder(file))
        .sort();
      if (inside.length === 0)
        throw inputError(
          'the folder contains no graph file and no YAML file: name another folder, or a file',
          { place: path },
        );
      // As arguments of one call, many thousands of files would overflow the stack.
      for (const file of inside) files.push(file);
    } catch (error) {
      throw unreadable(path, error);
    }
  }
  return files;
}

/** Whether a path is a folder or a link to one. A broken link is not; reading it reports the error. */
function isFolder(file: string): boolean {
  try {
    return statSync(file).isDirectory();
  } catch {
    return false;
  }
}

function unreadable(path: string, error: unknown): unknown {
  if (error instanceof GossipError) return error;
  const { code, message } = error as NodeJS.ErrnoException;
  const reason =
    code === 'ENOENT'
      ? 'there is no such file or folder'
      : code === 'ENOTDIR'
        ? 'a part of this path is a file, not a folder'
        : code === 'EACCES'
          ? 'no permission to read it'
          : code === 'ELOOP'
            ? 'this is a link that leads back to itself'
            : message;
  return inputError(reason, { place: path, cause: error });
}

/** Reads the documents of a YAML file without resources. Throws GossipError `input` with the file and the line. */
export async function readDocuments(file: string): Promise<YamlDocument[]> {
  // Loaded lazily, because threads that only play need no YAML parser.
  const { readYaml } = await import('./yaml/yaml.ts');
  return readYaml(file, readChunks(file));
}
