import { inputError } from '../../../base/errors/index.ts';
import {
  parseGraphResource,
  type UnlistedGraph,
  unlistedGraph,
} from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { GRAPH, type KubeClient } from '../../api/index.ts';
import { asInFile } from '../simulation.ts';

/**
 * Limits on the number and total size of a Simulation's Graphs. The operator has little memory, and all Graph names
 * must fit in one Secret.
 */
const MAX_GRAPHS = 1000;
const MAX_BYTES = 64 * 2 ** 20;

/** The syntax of Kubernetes label keys and values. A selector with an invalid label matches nothing. */
const LABEL_KEY = /^([a-z0-9.-]{1,253}\/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$/;
const LABEL_VALUE = /^([A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?$/;
const OBJECT_NAME = /^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/;

/** The selected Graphs, sorted by name. */
export interface SelectedGraphs {
  /** Graphs whose edges are in the resource. */
  readonly graphs: readonly GraphSource[];
  /** Graphs that the runner reads from the storage, or generates. */
  readonly unlisted: readonly UnlistedGraph[];
}

/**
 * Reads the Graphs in a namespace that match `matchLabels`. The key `name` in `matchLabels` is special: it matches
 * either a Graph's name or its `name` label.
 *
 * @throws GossipError `input` if there are too many Graphs, or a Graph is invalid
 */
export async function readGraphs(
  cluster: KubeClient,
  namespace: string,
  matchLabels: Readonly<Record<string, string>>,
  signal?: AbortSignal,
): Promise<SelectedGraphs> {
  const names = await selectedNames(cluster, namespace, matchLabels, signal);
  if (names.length > MAX_GRAPHS) {
    throw inputError(
      `spec.graphSelector matches ${names.length} Graphs, but one Simulation can have at most ${MAX_GRAPHS}: use several Simulations`,
      { reason: 'NoGraph' },
    );
  }
  const graphs: GraphSource[] = [];
  const unlisted: UnlistedGraph[] = [];
  let bytes = 0;
  for (const name of names) {
    const resource = await cluster.get(GRAPH, { namespace, name }, { signal });
    if (resource === null) continue;
    bytes += JSON.stringify(resource.spec ?? null).length;
    if (bytes > MAX_BYTES) {
      throw inputError(
        `the total size of the Graphs that match spec.graphSelector is larger than ${MAX_BYTES / 2 ** 20} MiB: use several Simulations, or put the graphs into the storage and refer to them with spec.source in each Graph`,
        { reason: 'InvalidSpec' },
      );
    }
    const place = `Graph ${name}`;
    const value = asInFile(GRAPH, resource);
    const described = unlistedGraph(value, place, () => undefined);
    if (described === null) graphs.push(parseGraphResource(value, place, () => undefined));
    else unlisted.push(described);
  }
  return { graphs, unlisted };
}

async function selectedNames(
  cluster: KubeClient,
  namespace: string,
  matchLabels: Readonly<Record<string, string>>,
  signal?: AbortSignal,
): Promise<string[]> {
  const found = new Set<string>();
  const { name, ...others } = matchLabels;
  const areValidLabels = (labels: object) =>
    Object.entries(labels).every(([key, value]) => LABEL_KEY.test(key) && LABEL_VALUE.test(value));
  if (areValidLabels(matchLabels)) {
    const { items } = await cluster.listMetadata(GRAPH, namespace, { labels: matchLabels, signal });
    for (const { metadata } of items) found.add(metadata.name ?? '');
  }
  if (name !== undefined && OBJECT_NAME.test(name) && !found.has(name)) {
    const graph = await cluster.get(GRAPH, { namespace, name }, { signal });
    const { labels = {} } = graph?.metadata ?? {};
    const matchesOtherLabels = Object.entries(others).every(
      ([key, value]) => labels[key] === value,
    );
    if (graph !== null && matchesOtherLabels) found.add(name);
  }
  return [...found].sort();
}
