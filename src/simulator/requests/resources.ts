import { existsSync, statSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import {
  collectErrors,
  GossipError,
  inputError,
  joinErrors,
  MAX_ERRORS,
  type Message,
  msg,
  setting,
} from '../../base/errors/index.ts';
import { locateProgramFile } from '../../base/runtime/program-files.ts';
import { quoted } from '../../base/text/index.ts';
import { isGraphFile, type Reading } from '../../graph/formats/index.ts';
import { namesLatency } from '../../graph/formats/latency-names.ts';
import { readChunks, readChunksFromBytes } from '../../graph/formats/read-chunks.ts';
import type { GraphSource } from '../../graph/index.ts';
import { RESOURCE_FORMAT } from '../../graph/source.ts';
import { type FileContents, isYaml, readInputFile, unusedReading } from './read-file.ts';
import type { SimulationSource } from './simulation.ts';
import type { YamlDocument } from './yaml/yaml.ts';

/** The resources in files and folders. */
export interface Resources {
  readonly graphs: readonly GraphSource[];
  readonly simulations: readonly SimulationSource[];
  readonly warnings: readonly Message[];
}

/** A file in memory. */
export interface NamedBytes {
  /**
   * The file name, which is used in messages. If the file contains resources, the name must end in .yaml, .yml or
   * .json.
   */
  readonly name: string;
  readonly content: Uint8Array;
  /** The reading options, if this is a graph file. */
  readonly reading?: Reading;
}

/**
 * Reads Graph and Simulation resources (YAML, with several documents per file) and graphs in other formats. Each path
 * is a file or a folder. A folder's files are read in name order, without recursion, and its tables of latencies are skipped.
 *
 * @param reading applies to all graph files, but not to resources
 * @param tableFiles the files that other settings name. In a folder with other graphs, they are not read as graphs
 * @throws GossipError `input` with the file, line and field; the errors of further files are in `others`
 */
export async function readResources(
  paths: readonly string[],
  reading: Reading = {},
  tableFiles: readonly string[] = [],
): Promise<Resources> {
  const found = createEmptyContents();
  const errors: GossipError[] = [];
  const [named, given] = [tableFiles, paths].map(
    (list) => new Set(list.map((path) => resolve(path))),
  );
  const isTable = (file: string) => named.has(resolve(file)) && !given.has(resolve(file));
  // A table whose path is given beside its folder is a graph too, but only once.
  const files = (await findFiles(paths, found.warnings)).filter(
    (file, index, all) =>
      !named.has(resolve(file)) ||
      all.findIndex((other) => resolve(other) === resolve(file)) === index,
  );
  const isBesideGraph = (file: string) =>
    found.graphs.some((graph) => dirname(graph.file) === dirname(file));
  for (const file of files.toSorted((a, b) => Number(isTable(a)) - Number(isTable(b)))) {
    if (isTable(file) && (errors.length > 0 || isBesideGraph(file))) continue;
    await collectErrors(errors, () => readInputFile(file, readChunks(file), found, reading));
    if (errors.length > MAX_ERRORS) break;
  }
  if (errors.length > 0) throw joinErrors(errors);
  const tables = findLatencyTables(found.graphs, paths);
  for (const { file } of tables)
    found.warnings.push(
      msg`${file}: skipped, because it looks like a table of latencies. To use it as one, add ${setting({ latency: file })}; to read it as a graph, pass its path instead of the folder`,
    );
  const graphs = found.graphs.filter((graph) => !tables.includes(graph));
  found.warnings.push(...unusedReading(reading, graphs));
  return toResources({ ...found, graphs });
}

/**
 * Returns the graphs from folders that are tables for the other graphs there: their file is named after latencies, and
 * has a number for nearly every pair. A table may lack a quarter of them.
 */
function findLatencyTables(
  graphs: readonly GraphSource[],
  paths: readonly string[],
): GraphSource[] {
  const given = new Set(paths);
  const tables = new Set(
    graphs.filter(
      ({ file, graph: { nodeCount, edgeCount }, listedEdges, read }) =>
        !given.has(file) &&
        read?.format !== RESOURCE_FORMAT &&
        namesLatency(basename(file)) &&
        listedEdges !== undefined &&
        2 * edgeCount >= 0.75 * nodeCount * (nodeCount - 1),
    ),
  );
  const folders = new Set(
    graphs.filter((graph) => !tables.has(graph)).map(({ file }) => dirname(file)),
  );
  return [...tables].filter(({ file }) => folders.has(dirname(file)));
}

/**
 * Like `readResources`, but for files in memory. Their total size after decompression is limited to `maxBytes` bytes.
 * Throws the error of the first invalid file, with the errors of further files in `others`.
 */
export async function parseResources(
  files: readonly NamedBytes[],
  maxBytes: number,
): Promise<Resources> {
  const found = createEmptyContents();
  const errors: GossipError[] = [];
  const left = { bytes: maxBytes };
  for (const { name, content, reading = {} } of files) {
    await collectErrors(errors, async () => {
      const before = found.graphs.length;
      await readInputFile(
        name,
        limitTotalBytes(name, readChunksFromBytes(name, content), left, maxBytes),
        found,
        reading,
        left,
      );
      found.warnings.push(...unusedReading(reading, found.graphs.slice(before)));
    });
  }
  if (errors.length > 0) throw joinErrors(errors);
  return toResources(found);
}

/**
 * Returns a function that opens files in memory by name, and throws GossipError `input` for any other name. Their total
 * size after decompression is limited to `maxBytes` bytes.
 */
export function openInMemory(
  files: readonly NamedBytes[],
  maxBytes: number,
): (name: string) => AsyncGenerator<Uint8Array> {
  const left = { bytes: maxBytes };
  return (name) => {
    const file = files.find((candidate) => candidate.name === name);
    if (file === undefined) throw inputError(`no table named ${quoted(name)} was uploaded`);
    return limitTotalBytes(name, readChunksFromBytes(name, file.content), left, maxBytes);
  };
}

/** Yields the chunks unchanged, and throws once the total size of all files exceeds the limit. */
async function* limitTotalBytes(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  left: { bytes: number },
  maxBytes: number,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    left.bytes -= chunk.length;
    if (left.bytes < 0) {
      throw inputError(
        `the total size of the files after decompression exceeds the limit of ${Math.floor(maxBytes / 2 ** 20)} MiB`,
        { place: file },
      );
    }
    yield chunk;
  }
}

function createEmptyContents(): FileContents {
  return { graphs: [], simulations: [], warnings: [] };
}

function toResources({ graphs, simulations, warnings }: FileContents): Resources {
  rejectDuplicateNames(graphs);
  const graphWarnings = graphs.flatMap((graph) => graph.warnings);
  return { graphs, simulations, warnings: [...warnings, ...graphWarnings] };
}

/** Throws GossipError `input` if two graphs have the same name. */
export function rejectDuplicateNames(graphs: readonly GraphSource[]): void {
  const files = new Map<string, string>();
  for (const { name, file } of graphs) {
    const other = files.get(name);
    if (other !== undefined) {
      throw inputError(`${other} already has a graph named ${name}; rename one of the two graphs`, {
        place: file,
      });
    }
    files.set(name, file);
  }
}

/**
 * Matches the file names of less common graph formats. These files are read from a folder only if the folder has no
 * resource files and no files that pass `isGraphFile`.
 */
const OTHER_FILE = /^out\.|\.(sif|dot|gv|graph|metis|dat|cyjs|xlsx|gr|col|clq|dimacs|paj)(\.gz)?$/i;
const MAX_NAMED_FILES = 5;

/**
 * Expands paths into files. A folder yields the files directly in it that can contain graphs or resources, sorted by
 * name.
 *
 * @param warnings receives a warning for each folder in which graph files were skipped
 * @throws GossipError `input` if a path does not exist, or a folder has no such file
 */
export async function findFiles(paths: readonly string[], warnings: Message[]): Promise<string[]> {
  const files: string[] = [];
  const given = new Set(paths.map((path) => resolve(path)));
  for (const path of paths) {
    try {
      if (!(await stat(path)).isDirectory()) {
        files.push(path);
        continue;
      }
      const names = (await readdir(path)).filter((name) => !name.startsWith('.')).sort();
      const filesWhere = (holds: (name: string) => boolean) =>
        names
          .filter(holds)
          .map((name) => join(path, name))
          .filter((file) => !isFolder(file));
      const isCommonFormat = (name: string) => isYaml(name) || isGraphFile(name);
      const commonFiles = filesWhere(isCommonFormat);
      const others = filesWhere((name) => !isCommonFormat(name) && OTHER_FILE.test(name));
      const inside = commonFiles.length > 0 ? commonFiles : others;
      const skipped = inside === others ? [] : others.filter((file) => !given.has(resolve(file)));
      if (skipped.length > 0) warnings.push(skippedWarning(path, skipped));
      if (inside.length === 0)
        throw inputError(
          'the folder contains no graph file and no YAML file: name another folder, or a file',
          { place: path },
        );
      // Spreading many thousands of files into one push() call would overflow the stack.
      for (const file of inside) files.push(file);
    } catch (error) {
      throw unreadable(path, error);
    }
  }
  return files;
}

function skippedWarning(folder: string, files: readonly string[]): string {
  const names = files.slice(0, MAX_NAMED_FILES).map((file) => basename(file));
  const more = files.length > MAX_NAMED_FILES ? ` and ${files.length - MAX_NAMED_FILES} more` : '';
  return `${folder}: skipped ${names.join(', ')}${more}; to read such a file too, pass its path in addition to the folder`;
}

/**
 * Checks whether a path is a folder or a symbolic link to a folder. Returns false for a broken link, so that the error
 * is reported later, when the link is read as a file.
 */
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
      ? `there is no such file or folder${suggestExamples(path)}`
      : code === 'ENOTDIR'
        ? 'a part of this path is a file, not a folder'
        : code === 'EACCES'
          ? 'no permission to read it'
          : code === 'ELOOP'
            ? 'this path has a loop of symbolic links'
            : message;
  return inputError(reason, { place: path, cause: error });
}

/** The manual's commands name files in `examples`, which a project that has installed the package lacks. */
function suggestExamples(path: string): string {
  const examples = locateProgramFile('examples');
  const inside = relative('examples', path);
  const isExample = !inside.startsWith('..') && existsSync(join(examples, inside));
  return isExample ? `; to use Gossip's examples, copy ${examples} into this folder` : '';
}

/**
 * Reads the documents of a YAML file without interpreting them as resources. Throws GossipError `input` with the file
 * and the line.
 */
export async function readDocuments(file: string): Promise<YamlDocument[]> {
  // Loaded lazily, because worker threads that only execute runs need no YAML parser.
  const { readYaml } = await import('./yaml/yaml.ts');
  return readYaml(file, readChunks(file));
}
