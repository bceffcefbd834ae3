import { GossipError, inputError, msg, setting } from '../../base/errors/index.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import { type GraphSource, useAttributes } from '../../graph/index.ts';
import type { UsedAttributes } from '../../graph/source.ts';
import { GRAPH, type KubeClient, type RawGraph } from '../api/index.ts';
import { readGraphs } from '../operator/index.ts';
import { asInFile } from '../operator/simulation.ts';
import { deleteCommand } from './kubectl.ts';
import { toClusterGraph } from './resources.ts';

/** Where to create graphs. */
interface Destination {
  readonly cluster: KubeClient;
  readonly namespace: string;
  readonly signal: AbortSignal;
}

/** Maximum number of attempts to update an object that other clients modify concurrently. */
const ATTEMPTS = 5;
/**
 * Memory limit for generating a graph on this machine, in bytes. A Graph in the cluster that contains only generator
 * parameters must be generated locally before it can be compared with the user's graph.
 */
const MAX_GENERATED_BYTES = 2 ** 30;

/** A graph to create in the cluster. */
export interface GraphToSubmit {
  readonly source: GraphSource;
  /** The labels by which Simulations select it. */
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Deduplicates the graphs that the Simulations use. Each returned graph has the selector labels of all Simulations that
 * use it.
 *
 * @throws GossipError `input` if two Simulations need different communities of the same graph
 */
export function labeledGraphs(
  wanted: readonly {
    readonly graphs: readonly GraphSource[];
    readonly matchLabels: Readonly<Record<string, string>>;
  }[],
): GraphToSubmit[] {
  const labeled = new Map<string, GraphToSubmit>();
  for (const { graphs, matchLabels } of wanted) {
    const { name: _, ...labels } = matchLabels;
    for (const source of graphs) {
      const before = labeled.get(source.name);
      if (before !== undefined && before.source.communities !== source.communities) {
        throw inputError(
          msg`the Simulations use the graph ${source.name} with different communities, but a namespace can hold only one Graph with that name: use the same communities, or run the Simulations in separate namespaces (${setting('namespace')})`,
          { place: source.file },
        );
      }
      const used = useAttributes(source, source, before?.source ?? {});
      labeled.set(source.name, { source: used, labels: { ...before?.labels, ...labels } });
    }
  }
  return [...labeled.values()];
}

/**
 * Looks up the Graph resource in the cluster that has the same name as the given graph. If there is none, checks that
 * the graph can be created, and returns null.
 *
 * @throws GossipError `input` if an existing Graph differs, or if the graph is too large for a cluster
 */
export async function findGraph(
  { source, labels }: GraphToSubmit,
  { cluster, namespace, signal }: Destination,
): Promise<RawGraph | null> {
  const { name, file } = source;
  const found = await cluster.get(GRAPH, { namespace, name }, { signal });
  if (found === null) {
    toClusterGraph(source);
    return null;
  }
  const place = `the namespace ${namespace} already has a Graph ${name}`;
  const hint = msg`rename the file or the graph, use another ${setting('namespace')}, or delete the existing Graph (${deleteCommand(cluster, namespace, 'graph', name)})`;
  const existing = tryParseGraph(found);
  // Compare only the attributes in use, because the existing Graph may have more attributes than these Simulations
  // need.
  const isSame = (used: UsedAttributes) =>
    existing !== null &&
    sourceHash(useAttributes(existing, used)) === sourceHash(useAttributes(source, used));
  if (!isSame(source)) {
    const how = isSame({})
      ? ' (the existing Graph has different or missing node or edge attributes)'
      : '';
    throw inputError(msg`${place}, which differs from the graph in ${file}${how}: ${hint}`);
  }
  const existingLabels = found.metadata?.labels ?? {};
  for (const [label, value] of Object.entries(labels)) {
    if (existingLabels[label] === undefined || existingLabels[label] === value) continue;
    throw inputError(
      msg`${place}, whose label ${label} is ${existingLabels[label]}, not ${value}: ${hint}`,
    );
  }
  return found;
}

/** Parses an existing Graph. Returns null if it is invalid or too large to generate on this machine. */
function tryParseGraph(graph: RawGraph): GraphSource | null {
  try {
    const value = asInFile(GRAPH, graph);
    return parseGraphResource(value, 'Graph', () => undefined, { bytes: MAX_GENERATED_BYTES });
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

/**
 * Rejects a Simulation if its labels select any Graph in the namespace that is not one of `graphs`.
 *
 * @throws GossipError `input` that names the extra Graphs
 */
export async function rejectExtraGraphs(
  simulation: string,
  matchLabels: Readonly<Record<string, string>>,
  graphs: readonly GraphSource[],
  { cluster, namespace }: Destination,
): Promise<void> {
  const selected = await readGraphs(cluster, namespace, matchLabels);
  const names = new Set(graphs.map(({ name }) => name));
  const others = [...selected.graphs, ...selected.unlisted].filter(({ name }) => !names.has(name));
  if (others.length === 0) return;
  const labels = Object.entries(matchLabels).map((entry) => entry.join('='));
  const shown = others.slice(0, 10).map(({ name }) => name);
  throw inputError(
    msg`${simulation} selects Graphs with the labels ${labels.join(',')}, but the namespace ${namespace} has other Graphs with these labels: ${shown.join(', ')}${others.length > 10 ? ' …' : ''}; use another ${setting('namespace')}, or delete those Graphs first`,
  );
}

/** Returns the Graph resource, with the labels by which it is selected. Throws like `toClusterGraph`. */
export function buildGraph({ source, labels }: GraphToSubmit): RawGraph {
  const resource = toClusterGraph(source);
  const all = { ...resource.metadata.labels, ...labels };
  return { ...resource, metadata: { ...resource.metadata, labels: all } };
}

/** Creates a Graph, or adds missing labels to an existing one. */
export async function ensureGraph(
  { source, labels }: GraphToSubmit,
  object: RawGraph | null,
  destination: Destination,
): Promise<void> {
  const { cluster, namespace, signal } = destination;
  let found = object;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (found === null) {
      const resource = buildGraph({ source, labels });
      const metadata = { ...resource.metadata, namespace };
      if ((await cluster.create(GRAPH, { ...resource, metadata }, { signal })) !== null) return;
    } else {
      const existingLabels = found.metadata?.labels ?? {};
      const missing = Object.keys(labels).filter((label) => existingLabels[label] === undefined);
      if (missing.length === 0) return;
      const metadata = { ...found.metadata, labels: { ...existingLabels, ...labels } };
      if ((await cluster.update(GRAPH, { ...found, metadata }, { signal })) !== null) return;
    }
    found = await findGraph({ source, labels }, destination);
  }
  throw new GossipError(
    'failed',
    `other clients keep modifying the Graph ${source.name} in the namespace ${namespace}: try again`,
  );
}
