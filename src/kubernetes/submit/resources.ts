import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { locateProgramFile } from '../../base/runtime/index.ts';
import { fieldError, type GraphResource, toCompactResource } from '../../graph/formats/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { hasRandomEdges, simulationSpec } from '../../simulator/model/settings.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import {
  type DeploymentSpec,
  type SimulationSource,
  simulationResource,
} from '../../simulator/requests/index.ts';
import type { Metadata, RawSimulation } from '../api/index.ts';
import { TABLE_FILES_ANNOTATION } from '../operator/names.ts';

const API_VERSION = 'gossip.io/v1';
/**
 * Maximum size of a Graph, in bytes. etcd accepts 1.5 MiB, and the API server needs some of that for its own fields.
 */
const MAX_GRAPH_BYTES = 1.4 * 2 ** 20;
/** Maximum length of a Simulation's name that the API server accepts. */
const MAX_NAME_LENGTH = 63;

/**
 * Converts a graph to a Graph resource for the cluster. The resource for a generated graph contains only the
 * generator's parameters, and the cluster regenerates the graph from them.
 *
 * @throws GossipError `input` if the graph is too large for a cluster
 */
export function toClusterGraph(source: GraphSource): GraphResource {
  const resource = toCompactResource(source, MAX_GRAPH_BYTES);
  if (resource === null) throw tooLargeError(source);
  return resource;
}

function tooLargeError({ name, file, graph }: GraphSource): Error {
  return inputError(
    `${file}: the graph ${name} (${graph.nodeCount} nodes, ${graph.edgeCount} edges) is too large for a Kubernetes resource (1.4 MiB): upload the graph file to the results storage instead. Then apply a Graph whose spec.source refers to the uploaded file ("object: graphs/${name}.txt.gz", "nodes: ${graph.nodeCount}"), and apply a Simulation that selects this Graph (${locateProgramFile('docs/operate/kubernetes/use.md')})`,
  );
}

/**
 * Returns a label key that identifies a set of graphs, derived from their names. A Simulation uses it to select several
 * graphs that have no other label in common.
 */
export function setLabel(names: readonly string[]): string {
  const hash = createHash('sha256')
    .update([...names].sort().join('\n'))
    .digest('hex')
    .slice(0, 8);
  return `gossip.io/set-${hash}`;
}

/**
 * Returns the labels by which a Simulation selects its graphs. If the Simulation has its own selector, that selector is
 * used. Otherwise, a single graph is selected by its name, and several graphs by the label from `setLabel`.
 */
export function resolveGraphSelector(
  { spec }: SimulationSource,
  graphs: readonly GraphSource[],
): Record<string, string> {
  const { matchLabels } = spec.graphSelector;
  if (Object.keys(matchLabels).length > 0 || spec.nodes !== undefined) return matchLabels;
  const names = graphs.map(({ name }) => name);
  return names.length === 1 ? { name: names[0] } : { [setLabel(names)]: 'true' };
}

/** The fields of a Simulation that depend on the cluster. */
interface ClusterFields {
  readonly matchLabels: Readonly<Record<string, string>>;
  readonly deployment: DeploymentSpec;
  /** If this is null and the spec has no seed, the operator picks a random seed. */
  readonly seed: number | null;
  /** The names of the files of the spec's tables, which the cluster cannot know. */
  readonly tableFiles?: SimulationPlan['tableFiles'];
}

/**
 * Builds the Simulation resource, omitting fields that have their default value. Throws GossipError `input` if the
 * resource is invalid.
 */
export function buildSimulationResource(
  { name, spec, labels, hasDefaultRedraw }: SimulationSource,
  { matchLabels, deployment, seed, tableFiles }: ClusterFields,
): RawSimulation & { readonly spec: object } {
  if (name.length > MAX_NAME_LENGTH) {
    throw inputError(
      msg`the name ${name} has ${name.length} characters, but Kubernetes allows at most ${MAX_NAME_LENGTH}: use a shorter ${setting('name')}, or vary fewer settings in one command`,
    );
  }
  const graphSelector = { matchLabels: { ...matchLabels } };
  const defaults: Record<string, unknown> = simulationSpec.parse({ graphSelector });
  // Never omit `repetitions` from a live Simulation, because the default for live Simulations is not the value in
  // `defaults`.
  if (spec.live) delete defaults.repetitions;
  // The cluster would choose `run` wherever something is drawn. For edges, the other rows of a request decide too.
  if (!hasDefaultRedraw || hasRandomEdges(spec)) delete defaults.redraw;
  const fields = Object.entries({ ...spec, graphSelector, ...(seed !== null && { seed }) }).filter(
    ([field, value]) =>
      (field === 'graphSelector' && spec.nodes === undefined) ||
      (value !== undefined && !isDeepStrictEqual(value, defaults[field])),
  );
  const resource = {
    apiVersion: API_VERSION,
    kind: 'Simulation',
    metadata: {
      name,
      ...(labels !== undefined && { labels: labels as Metadata['labels'] }),
      ...(tableFiles && { annotations: { [TABLE_FILES_ANNOTATION]: JSON.stringify(tableFiles) } }),
    },
    spec: { ...Object.fromEntries(fields), ...deployment },
  };
  const parsed = simulationResource.safeParse(resource);
  if (parsed.success) return resource;
  throw fieldError(simulationResource, parsed.error, resource, name, () => undefined);
}
