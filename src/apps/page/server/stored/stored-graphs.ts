import {
  rebuiltGraph,
  type StoredSimulation,
  summarizedGraph,
} from '../../../../analysis/results/index.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { contentHash, sourceHash, wordsOfHash } from '../../../../graph/content-hash.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import type { Storage } from '../../../../simulation/storage/index.ts';
import { refuseGraph } from './find.ts';
import { impossible, tooLarge } from './refusals.ts';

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
export type GraphOf = (simulation: StoredSimulation, graph: string) => Promise<StoredGraph>;

/** The maximum size of a graph in the web UI. In larger graphs, nodes would overlap and drawing would be slow. */
const MOST_NODES = 50_000;
const MOST_EDGES = 500_000;
/** The capacity of the cache, counted in nodes plus edges. Each takes about 30 bytes. */
const MOST_CACHED = 3_000_000;

/**
 * Creates a caching `GraphOf` function.
 *
 * @param known graphs that are already in memory, keyed by the SHA-256 hash that manifests record. All other graphs are
 * rebuilt from the stored results.
 */
export function createGraphOf(storage: Storage, known: ReadonlyMap<string, GraphSource>): GraphOf {
  const graphs = createCache<StoredGraph>({
    most: MOST_CACHED,
    weigh: ({ source: { graph } }) => graph.nodeCount + graph.edgeCount,
  });

  async function published({ folder }: StoredSimulation, name: string): Promise<StoredGraph> {
    const source = await summarizedGraph(storage, folder, name);
    if (source !== null) return storedGraph(source, sourceHash(source));
    throw impossible(`the results in ${folder} do not contain the graph ${name}`);
  }

  async function ours(simulation: StoredSimulation, index: number): Promise<StoredGraph> {
    const { folder, manifest } = simulation;
    const { name, sha256 } = manifest!.graphs[index];
    const source = known.get(sha256) ?? (await rebuiltGraph(storage, manifest!, folder, index));
    if (source !== null) return storedGraph(source, sha256);
    throw impossible(
      simulation.finished === 0
        ? `no run of ${folder} is finished yet: the graph ${name} can only be rebuilt from the results of a finished run`
        : `the graph ${name} cannot be rebuilt from the results in ${folder}: results omit graph files over 1 MiB, and keep the node values from such files only in run histories`,
    );
  }

  return async (simulation, name) => {
    refuseGraph(simulation, name);
    const { folder, manifest } = simulation;
    if (manifest === null) {
      return graphs.get(JSON.stringify([folder, name]), () => published(simulation, name));
    }
    const index = manifest.graphs.findIndex((graph) => graph.name === name);
    const { nodes, edges, sha256 } = manifest.graphs[index];
    refuseSize(name, nodes, edges);
    return graphs.get(sha256, () => ours(simulation, index));
  };
}

/** Returns a graph with its hashes. Throws ConnectError if the graph is too large for the web UI. */
export function storedGraph(source: GraphSource, sha256: string): StoredGraph {
  const { nodeCount, edgeCount } = source.graph;
  refuseSize(source.name, nodeCount, edgeCount);
  return { source, sha256, words: wordsOfHash(contentHash(source.graph)) };
}

function refuseSize(name: string, nodes: number, edges: number): void {
  if (nodes <= MOST_NODES && edges <= MOST_EDGES) return;
  throw tooLarge(
    `the graph ${name} has ${nodes} nodes and ${edges} edges: the web UI shows graphs with up to ${MOST_NODES} nodes and ${MOST_EDGES} edges`,
  );
}

/** Returns the names of a graph's nodes, in order. */
export function namesOf({ source: { graph } }: Pick<StoredGraph, 'source'>): string[] {
  const { labels, numbers, nodeCount } = graph;
  return Array.from({ length: nodeCount }, (_, node) =>
    labels === null ? `${numbers?.[node] ?? node}` : labels[node].toWellFormed(),
  );
}
