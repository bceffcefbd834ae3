import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { GossipError, inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { pickReading, type Reading } from '../../graph/formats/index.ts';
import type { ReaderOptions } from '../../graph/formats/reading.ts';
import { type GraphSource, useAttributes } from '../../graph/index.ts';
import { connectionOf, type Manifest } from '../../simulator/manifests/index.ts';
import { prepareSimulatedGraph } from '../../simulator/networks/index.ts';
import {
  findFiles,
  parseResources,
  type Resources,
  readResources,
  unusedReading,
} from '../../simulator/requests/index.ts';
import type { Storage } from '../../storage/index.ts';
import { convertToUtf8 } from './other-encodings.ts';
import { rebuildGraph } from './rebuilt-graph.ts';

type WantedGraph = Manifest['graphs'][number];
type Spec = Manifest['spec'];

/** Where to look for the graphs of a manifest, in addition to the stored results. */
export interface GivenGraphs {
  /** Files and folders. */
  readonly paths: readonly string[];
  /** How to parse the files. Defaults to the options recorded in the manifest. */
  readonly reading?: Reading;
  /** Receives the graphs that were read from files, as they were before any nodes were dropped or edges added. */
  readonly onRead?: (graphs: readonly GraphSource[]) => void;
  readonly notice?: (text: Message) => void;
}

/**
 * A graph that matches a manifest entry. `source` is the graph as it was simulated. `whole` is the graph as read from
 * its file, before any nodes were dropped or edges added.
 */
interface Match {
  readonly source: GraphSource;
  readonly whole: GraphSource;
}

/**
 * Loads the graphs of a manifest, in manifest order. Looks for each graph in the given paths, then in the results, then
 * in the file that the manifest names. Graphs are identified by their hash, not by their file name.
 *
 * @throws GossipError `input` if a graph is missing, or if a given graph has the right name but different content
 */
export async function loadManifestGraphs(
  storage: Storage,
  folder: string,
  manifest: Manifest,
  { paths, reading = {}, onRead, notice }: GivenGraphs,
): Promise<GraphSource[]> {
  if (hasOptions(reading) && paths.length === 0) {
    throw inputError(
      msg`${setting({ ...reading })} only applies to graph files on the command line, and none was given: add the graph file, or omit the option, so that the graphs are read as recorded in the manifest`,
    );
  }
  const warnings: Message[] = [];
  const search = createSearch(await findFiles(paths, warnings), manifest.spec, reading);
  const matches: (Match | null)[] = [];
  for (const wanted of manifest.graphs) matches.push(await search.find(wanted));
  const given = search.finish();
  for (const warning of [...warnings, ...unusedReading(reading, given)]) notice?.(warning);

  const graphs: GraphSource[] = [];
  for (const [index, wanted] of manifest.graphs.entries()) {
    if (matches[index] === null) {
      rejectChangedGraph(given, wanted, `${storage.describe()}/${folder}`);
      const stored = await rebuildGraph(storage, manifest, folder, index, Infinity);
      if (stored !== null) {
        graphs.push(stored);
        continue;
      }
      matches[index] = await matchOfFile(wanted, manifest.spec);
    }
    graphs.push(matches[index]?.source ?? throwMissingGraph(wanted, folder));
  }
  onRead?.(matches.flatMap((match) => match?.whole ?? []));
  return graphs;
}

/**
 * Creates an object that searches files for the graphs of a manifest. It reads each file only once per set of parsing
 * options.
 */
function createSearch(files: readonly string[], spec: Spec, requested: Reading = {}) {
  const results = new Map<string, readonly GraphSource[]>();
  const errors = new Map<string, GossipError>();
  const readable = new Set<string>();

  async function read(reading: Reading): Promise<readonly GraphSource[]> {
    const key = JSON.stringify(reading);
    if (results.has(key)) return results.get(key)!;
    const graphs: (readonly GraphSource[])[] = [];
    for (const file of files) {
      try {
        graphs.push((await readResources([file], reading)).graphs);
        readable.add(file);
      } catch (error) {
        if (!(error instanceof GossipError)) throw error;
        if (!errors.has(file)) errors.set(file, error);
      }
    }
    return results.set(key, graphs.flat()).get(key)!;
  }

  /**
   * Finds a graph that an earlier version of Gossip parsed incorrectly, by parsing the files in the same wrong way.
   * Only files with the name recorded in the manifest are tried. If just one file was given, it is tried regardless of
   * its name.
   */
  async function findMisread(wanted: WantedGraph, given: Reading): Promise<Match | null> {
    const isNamed = (file: string) =>
      files.length === 1 || basename(file) === basename(wanted.file);
    for (const file of files.filter(isNamed)) {
      for await (const graphs of readAsEarlier(file, given, readable.has(file))) {
        const match = findMatchingGraph(graphs, wanted, spec);
        if (match === null) continue;
        readable.add(file);
        return match;
      }
    }
    return null;
  }

  return {
    async find(wanted: WantedGraph): Promise<Match | null> {
      const recorded = ('reading' in wanted && wanted.reading) || {};
      const reading = hasOptions(requested) ? requested : recorded;
      const match = findMatchingGraph(await read(reading), wanted, spec);
      if (match !== null) return match;
      // Try again without the recorded parsing options, because the given file may have a different format than the
      // original file.
      const isRecorded = 'reading' in wanted && !hasOptions(requested);
      const plain = isRecorded ? findMatchingGraph(await read({}), wanted, spec) : null;
      return plain ?? findMisread(wanted, reading);
    },
    /**
     * Returns all graphs that were read. If every attempt to parse one of the files failed, throws the first error for
     * that file.
     */
    finish(): GraphSource[] {
      for (const [file, error] of errors) if (!readable.has(file)) throw error;
      return [...results.values()].flat();
    },
  };
}

/** Yields the graphs of a file, once for each way in which earlier versions of Gossip may have read it. */
async function* readAsEarlier(
  file: string,
  given: Reading,
  isUtf8: boolean,
): AsyncGenerator<readonly GraphSource[]> {
  const readings = earlierReadings(file, given);
  for (const reading of readings) yield graphsOrNone(readResources([file], reading));
  if (isUtf8) return;
  for await (const content of convertToUtf8(file)) {
    for (const reading of [given, ...readings])
      yield graphsOrNone(parseResources([{ name: file, content, reading }], Infinity));
  }
}

function graphsOrNone(reading: Promise<Resources>): Promise<readonly GraphSource[]> {
  return reading.then(
    (found) => found.graphs,
    (error) => (error instanceof GossipError ? [] : Promise.reject(error)),
  );
}

/** Returns the parsing options that reproduce how earlier versions of Gossip guessed at a file, or misread it. */
function earlierReadings(file: string, given: Reading): ReaderOptions[] {
  const lists = hasOptions(given) ? [] : earlierListReadings(file);
  const stored = { ...given, isStored: true } as const;
  const earlier = [given, ...lists].map(
    (reading): ReaderOptions => ({ ...reading, isStored: true, isEarlier: true }),
  );
  return [stored, ...earlier];
}

function earlierListReadings(file: string): Reading[] {
  const missing = ['none'];
  if (/\.adj(list)?(\.gz)?$/i.test(file)) return [{ inputFormat: 'adjlist', missing }];
  if (!/\.(txt|edges|edgelist|el|csv|tsv)(\.gz)?$/i.test(file)) return [];
  const ways: Reading[] = [
    {},
    { columns: [1, 2], header: false },
    { columns: [1, 2], header: true },
    { columns: [2, 3] },
    { columns: [1, 2], header: false, separator: 'blank' },
    { separator: 'comma' },
  ];
  return ways.map((way) => pickReading({ inputFormat: 'edgelist', ...way, missing }));
}

/**
 * Loads a graph of a manifest from the results, or else from its file. Throws GossipError `input` if the graph is in
 * neither place.
 */
export async function loadManifestGraph(
  storage: Storage,
  folder: string,
  manifest: Manifest,
  index: number,
): Promise<GraphSource> {
  const wanted = manifest.graphs[index];
  const found =
    (await rebuildGraph(storage, manifest, folder, index, Infinity)) ??
    (await fromFile(wanted, manifest.spec));
  return found ?? throwMissingGraph(wanted, folder);
}

function throwMissingGraph(wanted: WantedGraph, folder: string): never {
  throw inputError(
    `the graph ${wanted.name} of ${folder} is not stored in its results, and ${wanted.file} is missing or has changed; pass a file or folder that contains the graph`,
  );
}

/**
 * Finds the graph that matches an entry of a manifest, and gives it the name, communities and start values from the
 * manifest. Returns null if no graph matches.
 */
function findMatchingGraph(
  graphs: readonly GraphSource[],
  wanted: WantedGraph,
  spec: Spec,
): Match | null {
  const { name, sha256, nodes, edges } = wanted;
  const used =
    'start' in wanted
      ? { usedAttributes: wanted.attributes, usedEdgeAttributes: wanted.edgeAttributes }
      : {};
  const communities = spec.communities === 'planted' ? wanted.communities : null;
  const values = 'values' in wanted ? wanted.values?.replaceAll(' ', ',') : undefined;
  // Hashing many graphs is slow, so filter them by size first.
  const { leftOutNodes = 0, addedEdges = 0 } = connectionOf(wanted) ?? {};
  const candidates = graphs.filter(({ graph: { nodeCount, edgeCount } }) =>
    nodeCount === nodes
      ? edgeCount === edges || edgeCount === edges - addedEdges
      : nodeCount === nodes + leftOutNodes,
  );
  const byName = candidates.toSorted((a, b) => Number(b.name === name) - Number(a.name === name));
  for (const source of byName) {
    const simulated = tryPrepareGraph({ ...source, name }, spec);
    if (simulated === null) continue;
    const renamed = useAttributes({ ...simulated, ...(values && { valueList: values }) }, used);
    if (sourceHash(renamed) === sha256) return { source: renamed, whole: source };
    if (communities === null) continue;
    // Try again with the communities from the manifest. The file may lack them, or may store them as a node attribute.
    const planted = { ...renamed, communities: communities.replaceAll(' ', ',') };
    if (sourceHash(planted) === sha256) return { source: planted, whole: source };
  }
  return null;
}

/**
 * Applies the spec's settings to a graph, as a simulation would. Returns null if the settings do not fit the graph, for
 * example because the source node is missing.
 */
function tryPrepareGraph(source: GraphSource, spec: Spec): GraphSource | null {
  try {
    // The planner removes `connect` from the spec unless the setting changed a graph, so a missing value means 'none'.
    return prepareSimulatedGraph(source, { ...spec, connect: spec.connect ?? 'none' }).source;
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

function rejectChangedGraph(
  given: readonly GraphSource[],
  { name }: WantedGraph,
  place: string,
): void {
  const other = given.find((source) => source.name === name);
  if (other === undefined) return;
  throw inputError(
    `${other.file}: the graph ${name} is not the graph that was simulated in ${place}: their SHA-256 hashes differ`,
  );
}

/** Reads a graph from the file path that the manifest records. Returns null if the file is missing or has changed. */
export async function fromFile(wanted: WantedGraph, spec: Spec): Promise<GraphSource | null> {
  return (await matchOfFile(wanted, spec))?.source ?? null;
}

async function matchOfFile(wanted: WantedGraph, spec: Spec): Promise<Match | null> {
  // Accept only a regular file. The manifest is untrusted and may name a large folder or a pipe. The file may also be
  // missing, if the results were moved without their input files.
  const found = await stat(wanted.file).catch(() => null);
  return found?.isFile() ? createSearch([wanted.file], spec).find(wanted) : null;
}

function hasOptions(reading: Reading): boolean {
  return Object.values(reading).some((value) => value !== undefined);
}
