import {
  hasManifest,
  rebuildGraph,
  type SimulationWithManifest,
  type StoredSimulation,
  summarizedGraph,
} from '../../../../analysis/results/index.ts';
import { wordsOfHash } from '../../../../base/random/seeds.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { contentHash, sourceHash } from '../../../../graph/content-hash.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { checkGraphExists } from './find.ts';
import { failedPrecondition, tooLarge } from './rpc-errors.ts';

/** A graph of a stored simulation. */
export interface StoredGraph {
  readonly source: GraphSource;
  /** The hash that identifies the graph in manifests. */
  readonly sha256: string;
  /** The graph's content hash as 32-bit words. Together with the seed, it determines all random draws. */
  readonly words: readonly number[];
}

/**
 * Returns a graph of a simulation. Throws ConnectError if the graph does not exist, is too large to show, or cannot be
 * rebuilt from the results.
 */
export type LoadGraph = (simulation: StoredSimulation, graph: string) => Promise<StoredGraph>;

/** The maximum size of a graph in the web UI. In larger graphs, nodes would overlap and drawing would be slow. */
const MAX_NODES = 50_000;
const MAX_EDGES = 500_000;
/**
 * The capacity of the cache, as the total number of nodes and edges in the cached graphs. Each node or edge takes about
 * 30 bytes.
 */
const MAX_CACHED = 3_000_000;

/**
 * Creates a caching `LoadGraph` function.
 *
 * @param known graphs that are already in memory, keyed by the SHA-256 hash that manifests record. All other graphs are
 * rebuilt from the stored results.
 */
export function createGraphLoader(
  storage: Storage,
  known: ReadonlyMap<string, GraphSource>,
): LoadGraph {
  const graphs = createCache<StoredGraph>({
    most: MAX_CACHED,
    sizeOf: ({ source: { graph } }) => graph.nodeCount + graph.edgeCount,
  });

  async function loadLegacy({ folder }: StoredSimulation, name: string): Promise<StoredGraph> {
    const source = await summarizedGraph(storage, folder, name);
    if (source !== null) return storedGraph(source, sourceHash(source));
    throw failedPrecondition(`the results in ${folder} do not contain the graph ${name}`);
  }

  async function loadWithManifest(
    simulation: SimulationWithManifest,
    index: number,
  ): Promise<StoredGraph> {
    const { folder, manifest } = simulation;
    const { name, sha256 } = manifest.graphs[index];
    const source = known.get(sha256) ?? (await rebuildGraph(storage, manifest, folder, index));
    if (source !== null) return storedGraph(source, sha256);
    throw failedPrecondition(
      simulation.finished === 0
        ? `no run of ${folder} is finished yet: the graph ${name} can only be rebuilt from the results of a finished run`
        : `the graph ${name} cannot be rebuilt from the results in ${folder}: graph files over 1 MiB are not stored with the results, and the node values from such a file are stored only in run histories`,
    );
  }

  return async (simulation, name) => {
    checkGraphExists(simulation, name);
    const { folder } = simulation;
    if (!hasManifest(simulation)) {
      return graphs.get(JSON.stringify([folder, name]), () => loadLegacy(simulation, name));
    }
    const { manifest } = simulation;
    const index = manifest.graphs.findIndex((graph) => graph.name === name);
    const { nodes, edges, sha256 } = manifest.graphs[index];
    checkGraphSize(name, nodes, edges);
    return graphs.get(sha256, () => loadWithManifest(simulation, index));
  };
}

/** Returns a graph with its hashes. Throws ConnectError if the graph is too large for the web UI. */
export function storedGraph(source: GraphSource, sha256: string): StoredGraph {
  const { nodeCount, edgeCount } = source.graph;
  checkGraphSize(source.name, nodeCount, edgeCount);
  return { source, sha256, words: wordsOfHash(contentHash(source.graph)) };
}

function checkGraphSize(name: string, nodes: number, edges: number): void {
  if (nodes <= MAX_NODES && edges <= MAX_EDGES) return;
  throw tooLarge(
    `the graph ${name} has ${nodes} nodes and ${edges} edges: the web UI shows graphs with up to ${MAX_NODES} nodes and ${MAX_EDGES} edges`,
  );
}

/** Returns the names of a graph's nodes, in order. */
export function listNodeNames({ source: { graph } }: Pick<StoredGraph, 'source'>): string[] {
  const { labels, numbers, nodeCount } = graph;
  return Array.from({ length: nodeCount }, (_, node) =>
    labels === null ? `${numbers?.[node] ?? node}` : labels[node].toWellFormed(),
  );
}
