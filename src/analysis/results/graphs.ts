import { stat } from 'node:fs/promises';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { type GraphSource, useAttributes } from '../../graph/index.ts';
import {
  connectionOf,
  type Manifest,
  playedGraph,
  readResources,
} from '../../simulation/plan/index.ts';
import type { Storage } from '../../simulation/storage/index.ts';
import { rebuiltGraph } from './rebuilt-graph.ts';

type WantedGraph = Manifest['graphs'][number];
type Spec = Manifest['spec'];

/**
 * Returns the graphs of a manifest in its order: from the given paths, or else from the results, or else from the files
 * in the manifest. Graphs are identified by their hash, not by their file name.
 *
 * @throws GossipError `input` with the first missing graph, or with a given graph that has the same name but differs
 */
export async function graphsOf(
  storage: Storage,
  folder: string,
  manifest: Manifest,
  paths: readonly string[],
): Promise<GraphSource[]> {
  const given = paths.length === 0 ? [] : (await readResources(paths)).graphs;
  const graphs: GraphSource[] = [];
  for (const [index, wanted] of manifest.graphs.entries()) {
    const source = sameGraph(given, wanted, manifest.spec);
    if (source === null) refuseOther(given, wanted, `${storage.describe()}/${folder}`);
    graphs.push(source ?? (await graphOf(storage, folder, manifest, index)));
  }
  return graphs;
}

/**
 * Returns a graph of a manifest from the results, or else from its file. Throws GossipError `input` if both are
 * missing.
 */
export async function graphOf(
  storage: Storage,
  folder: string,
  manifest: Manifest,
  index: number,
): Promise<GraphSource> {
  const wanted = manifest.graphs[index];
  const found =
    (await rebuiltGraph(storage, manifest, folder, index)) ??
    (await fromFile(wanted, manifest.spec));
  if (found !== null) return found;
  throw inputError(
    `the graph ${wanted.name} of ${folder} is not stored in its results, and ${wanted.file} is missing or has changed; name files or folders with the graph`,
  );
}

/**
 * Returns the graph that matches an entry of a manifest, with the name, communities and start values of the manifest. Null if no
 * graph matches.
 */
function sameGraph(
  graphs: readonly GraphSource[],
  wanted: WantedGraph,
  spec: Spec,
): GraphSource | null {
  const { name, sha256, nodes, edges } = wanted;
  const used =
    'start' in wanted
      ? { usedAttributes: wanted.attributes, usedEdgeAttributes: wanted.edgeAttributes }
      : {};
  const communities = spec.communities === 'planted' ? wanted.communities : null;
  const values = 'values' in wanted ? wanted.values?.replaceAll(' ', ',') : undefined;
  // Hashing many graphs takes long, but comparing their sizes is fast.
  const { leftOutNodes = 0, addedEdges = 0 } = connectionOf(wanted) ?? {};
  const alike = graphs.filter(({ graph: { nodeCount, edgeCount } }) =>
    nodeCount === nodes
      ? edgeCount === edges || edgeCount === edges - addedEdges
      : nodeCount === nodes + leftOutNodes,
  );
  const byName = alike.toSorted((a, b) => Number(b.name === name) - Number(a.name === name));
  for (const source of byName) {
    const played = playedOf({ ...source, name }, spec);
    if (played === null) continue;
    const renamed = useAttributes({ ...played, ...(values && { valueList: values }) }, used);
    if (sourceHash(renamed) === sha256) return renamed;
    if (communities === null) continue;
    // The file may not have the communities, or may have them as an attribute.
    const planted = { ...renamed, communities: communities.replaceAll(' ', ',') };
    if (sourceHash(planted) === sha256) return planted;
  }
  return null;
}

/** Returns what a spec plays of a graph; null if the graph does not fit it, as when it lacks the source. */
function playedOf(source: GraphSource, spec: Spec): GraphSource | null {
  try {
    return playedGraph(source, spec).source;
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

function refuseOther(given: readonly GraphSource[], { name }: WantedGraph, place: string): void {
  const other = given.find((source) => source.name === name);
  if (other === undefined) return;
  throw inputError(
    `${other.file}: the graph ${name} is not the graph of ${place}: its SHA-256 differs`,
  );
}

/** Returns the graph from the file in the manifest, or null if the file is missing or has changed. */
export async function fromFile(wanted: WantedGraph, spec: Spec): Promise<GraphSource | null> {
  try {
    // An untrusted manifest may name a large folder or a pipe.
    const found = await stat(wanted.file).catch(() => null);
    if (!found?.isFile()) return null;
    return sameGraph((await readResources([wanted.file])).graphs, wanted, spec);
  } catch (error) {
    // Results can be moved without their input files.
    if (error instanceof GossipError) return null;
    throw error;
  }
}
