import { GossipError } from '../../base/errors/index.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { Manifest } from '../../simulator/manifests/index.ts';
import { generateNodesGraph } from '../../simulator/networks/nodes-graph.ts';
import { csvRecords, graphKey, nodesKey } from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import { parseRounds } from './difference.ts';
import { publishedFolder, readObject, runOfKey, type StoredRun } from './stored-run.ts';
import { parseSummary, type StoredSummary } from './summary.ts';

/** Maximum size of a stored graph in bytes, since JavaScript strings cannot be much longer. */
const MAX_GRAPH_BYTES = 2 ** 28;
/**
 * Default memory limit for regenerating a graph, in bytes. Callers lift the limit if the user explicitly asked for
 * something that needs the graph.
 */
const MAX_GENERATED_BYTES = 2 ** 26;

/**
 * Rebuilds one of a manifest's graphs from the stored results. Returns null if the graph cannot be rebuilt, or if its
 * SHA-256 differs from the hash in the manifest.
 *
 * Results in storage format 1 do not contain the graph itself. In that case, the adjacency list and properties come
 * from a run summary, the node names from nodes.csv, and the start values from round 0 of the history. A graph that was
 * generated from `spec.nodes` and is not stored is generated again.
 *
 * @param maxBytes the maximum memory that a generated graph may use, in bytes
 */
export async function rebuildGraph(
  storage: Storage,
  manifest: Manifest,
  folder: string,
  index: number,
  maxBytes = MAX_GENERATED_BYTES,
): Promise<GraphSource | null> {
  const { name, sha256 } = manifest.graphs[index];
  const stored =
    (await storedGraph(storage, folder, name)) ?? generatedGraph(manifest, index, maxBytes);
  if (stored !== null) return sourceHash(stored) === sha256 ? stored : null;
  const run = await firstRun(storage, folder, name);
  if (run === null) return null;
  const summary = await readSummary(storage, run);
  if (summary === null) return null;
  const guess = (valueList: string | null) => resource(name, summary, valueList, run.key);

  async function* guesses() {
    yield guess(null);
    yield withNames(storage, folder, guess(null));
    const values = await startValues(storage, run!);
    yield guess(values);
    yield withNames(storage, folder, guess(values));
  }

  for await (const source of guesses()) {
    if (source !== null && sourceHash(source) === sha256) return source;
  }
  return null;
}

/**
 * Reconstructs a graph from the summary of the first run on that graph. The result has no start values. It has the
 * node names of nodes.csv, if there are any. Returns null if the summary contains no graph.
 */
export async function summarizedGraph(
  storage: Storage,
  folder: string,
  name: string,
): Promise<GraphSource | null> {
  const run = await firstRun(storage, folder, name);
  const summary = run && (await readSummary(storage, run));
  const source = summary && resource(name, summary, null, run!.key);
  return (await withNames(storage, folder, source)) ?? source;
}

/**
 * Regenerates the graph of a simulation that has `spec.nodes`. Returns null for other simulations, and if the graph is
 * too large or cannot be generated.
 */
function generatedGraph({ spec, seed, graphs }: Manifest, index: number, maxBytes: number) {
  const { nodes, peers, nodeTable } = spec;
  const graph = graphs[index];
  if (nodes === undefined || !('start' in graph)) return null;
  try {
    const shape = { nodes, peers, nodeTable, isListed: graph.origin !== undefined };
    const communities = spec.communities === 'planted' && graph.communities?.replaceAll(' ', ',');
    return {
      ...generateNodesGraph(shape, seed, maxBytes),
      ...(graph.values && { valueList: graph.values.replaceAll(' ', ',') }),
      ...(communities && { communities }),
    };
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

/** Reads a graph that is stored as a separate object. Returns null if the object is missing or invalid. */
async function storedGraph(
  storage: Storage,
  folder: string,
  graph: string,
): Promise<GraphSource | null> {
  const key = graphKey({ folder, graph });
  const bytes = await storage.get(key);
  if (bytes === null || bytes.length > MAX_GRAPH_BYTES) return null;
  try {
    const value: unknown = JSON.parse(new TextDecoder().decode(bytes));
    // Set the memory budget for generating graphs to zero. Stored graphs always list their edges, so they never have to
    // be generated. Without this limit, an untrusted file could request any amount of memory.
    const room = { bytes: 0 };
    return parseGraphResource(value, `${storage.describe()}/${key}`, () => undefined, room);
  } catch (error) {
    if (error instanceof GossipError || error instanceof SyntaxError) return null;
    throw error;
  }
}

async function firstRun(storage: Storage, folder: string, graph: string) {
  for await (const key of storage.list(`${folder}/${graph}/`)) {
    const run = runOfKey(key);
    if (run?.kind === 'summary') return run;
  }
  return null;
}

async function readSummary(storage: Storage, run: StoredRun): Promise<StoredSummary | null> {
  try {
    return parseSummary(await readObject(storage, run.key), run.key);
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

/**
 * Builds a Graph resource from a run's summary. The result is a guess at the resource that the run used, and may not be
 * identical to it.
 */
function resource(
  name: string,
  { adj_list, graph_metadata = {} }: StoredSummary,
  valueList: string | null,
  place: string,
): GraphSource | null {
  if (adj_list === undefined) return null;
  const { graphType, nodeCommunities: _, ...graphProperties } = graph_metadata;
  const value = {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name },
    spec: {
      adjacencyList: adj_list.split(','),
      graphType,
      graphProperties,
      ...(valueList === null ? {} : { valueList }),
    },
  };
  try {
    return parseGraphResource(value, place, () => undefined);
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

/** Returns the graph with the node names of nodes.csv, or null if that file is missing or has other nodes. */
async function withNames(
  storage: Storage,
  folder: string,
  source: GraphSource | null,
): Promise<GraphSource | null> {
  if (source === null) return null;
  const bytes = await storage.get(nodesKey({ folder, graph: source.name }));
  if (bytes === null) return null;
  const lines = [...csvRecords(new TextDecoder().decode(bytes))].slice(1);
  if (lines.length !== source.graph.nodeCount) return null;
  const labels = lines.map((fields) => fields?.[1] ?? '');
  return { ...source, graph: { ...source.graph, labels } };
}

/** Returns the start values of a run in the format of `valueList`, or null if they were not stored. */
async function startValues(storage: Storage, run: StoredRun): Promise<string | null> {
  const published = `${publishedFolder(run)}${run.simulation}_node_value_history.json`;
  const internalKey = `${run.folder}/_gossip/${published.slice(run.folder.length + 1)}`;
  for (const key of [
    published,
    internalKey.replace('_node_value_history.json', '_changes.jsonl'),
  ]) {
    const bytes = await storage.get(key);
    const first = bytes === null ? null : parseRounds(key, new TextDecoder().decode(bytes))?.[0];
    if (first) return Object.values(first.nodes).join(',');
  }
  return null;
}
