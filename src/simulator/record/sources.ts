import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { isModuleFile, readShareableSources } from '../../base/plugins/index.ts';
import { toGraphResource } from '../../graph/formats/index.ts';
import { type GraphSource, numberOf } from '../../graph/index.ts';
import type { Storage } from '../../storage/index.ts';
import { type CustomCode, listCustomCode, type Manifest } from '../manifests/index.ts';
import { oncePerSource } from '../networks/per-source.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { codeObjects, csvField, graphKey, nodesKey } from '../results/index.ts';

/** Maximum size of a serialized graph that is stored with its simulation, in bytes. */
export const MAX_STORED_GRAPH_BYTES = 2 ** 20;
/** A lower bound on the size of an edge in a serialized graph: each edge takes at least a space and a digit. */
const MIN_BYTES_PER_EDGE = 2;

/** Whether a graph is stored with its results. Otherwise, it must be generated or read from its file again. */
export const isStoredGraph = oncePerSource(
  (source) =>
    !source.isComplete &&
    source.graph.edgeCount * MIN_BYTES_PER_EDGE <= MAX_STORED_GRAPH_BYTES &&
    graphText(source).length <= MAX_STORED_GRAPH_BYTES,
);

/**
 * Stores the node names of the graph with this index in the plan. Also stores the graph itself, unless it is too large
 * or the manifest has format 1.
 */
export async function recordGraph(
  storage: Storage,
  plan: SimulationPlan,
  manifest: Manifest,
  graphIndex: number,
): Promise<void> {
  const { folder } = plan;
  const { source } = plan.graphs[graphIndex];
  await recordNodes(storage, folder, source);
  if (manifest.format === 1 || !isStoredGraph(source)) return;
  const key = graphKey({ folder, graph: source.name });
  await storage.put(key, graphText(source), { contentType: 'application/json' });
}

/**
 * Stores the files of the simulation's custom code that may be shared, skipping those that have changed since they were
 * loaded. Does nothing if the manifest has format 1.
 *
 * A WebAssembly module is stored too, although it may take several MB: a later build rarely has the same hash, so the
 * runs could not be repeated without the copy.
 */
export async function recordCode(
  storage: Storage,
  { folder, algorithm, protocol }: SimulationPlan,
  manifest: Manifest,
): Promise<void> {
  if (manifest.format === 1) return;
  for (const code of listCustomCode(manifest)) {
    const reading =
      code.kind === 'strategy'
        ? readShareableSources(algorithm.file)
        : readShareableSources(protocol.file, protocol.isExecutable);
    const current = await reading.catch(() => []);
    for (const [key, sha256] of codeObjects(folder, code)) {
      const bytes = current.find((source) => source.sha256 === sha256)?.bytes;
      if (bytes !== undefined)
        await storage.put(key, bytes, { contentType: codeContentType(key, bytes) });
    }
  }
}

function codeContentType(key: string, bytes: Uint8Array): string {
  if (isModuleFile(key)) return 'application/wasm';
  return bytes.includes(0) ? 'application/octet-stream' : 'text/plain';
}

/**
 * Serializes a graph for storage. The resource's labels are omitted, because a cluster may have changed them and no
 * result depends on them.
 */
export function graphText(source: GraphSource): string {
  const metadata = { name: source.name };
  return `${JSON.stringify({ ...toGraphResource(source), metadata })}\n`;
}

/** Reads a file with custom code; null if it is missing or has changed. */
export async function readCode({
  file,
  sha256,
}: Pick<CustomCode, 'file' | 'sha256'>): Promise<Uint8Array | null> {
  const code = await readFile(file).catch(() => null);
  if (code === null) return null;
  return createHash('sha256').update(code).digest('hex') === sha256 ? code : null;
}

/** Writes `number,label` for each node if the graph's node labels differ from its numeric node ids. */
export async function recordNodes(
  storage: Storage,
  folder: string,
  source: Pick<GraphSource, 'name' | 'graph'>,
): Promise<void> {
  const { labels } = source.graph;
  if (labels === null) return;
  const lines = labels.map((label, node) => `${numberOf(source.graph, node)},${csvField(label)}\n`);
  await storage.put(nodesKey({ folder, graph: source.name }), `number,label\n${lines.join('')}`, {
    contentType: 'text/csv',
  });
}
