import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { inputError } from '../../../base/errors/index.ts';
import { sourceHash } from '../../../graph/content-hash.ts';
import {
  fieldError,
  type GraphResource,
  generatedResourceOf,
  graphResourceOf,
  parseGraphResource,
} from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import {
  type DeploymentSpec,
  type SimulationSource,
  simulationResource,
  simulationSpec,
} from '../../../simulation/plan/index.ts';
import type { Metadata, RawSimulation } from '../api/index.ts';

const API_VERSION = 'gossip.io/v1';
/** Maximum size of a Graph, in bytes. etcd accepts 1.5 MiB, and the API server needs a part of that. */
const LARGEST_GRAPH = 1.4 * 2 ** 20;
/** Maximum length of a Simulation's name that the API server accepts. */
const LONGEST_NAME = 63;
/** Minimum size of an edge in bytes: a space and a digit. */
const SMALLEST_EDGE = 2;

/**
 * Returns the Graph resource of a source. For a generated graph it has only the parameters, and the cluster generates
 * it.
 *
 * @throws GossipError `input` if the graph is too large for a cluster
 */
export function clusterGraphOf(source: GraphSource): GraphResource {
  const generated = generatedResourceOf(source);
  if (generated !== null && isOf(source, generated)) return generated;
  if (source.graph.edgeCount * SMALLEST_EDGE > LARGEST_GRAPH) throw tooLarge(source);
  const resource = graphResourceOf(source);
  if (Buffer.byteLength(JSON.stringify(resource)) > LARGEST_GRAPH) throw tooLarge(source);
  return resource;
}

/** Returns whether a resource describes this source, since the origin in a file may be wrong. */
function isOf(source: GraphSource, resource: GraphResource): boolean {
  const read = parseGraphResource(resource, source.file, () => undefined);
  return sourceHash(read) === sourceHash(source);
}

function tooLarge({ name, file, graph }: GraphSource): Error {
  return inputError(
    `${file}: the graph ${name} (${graph.nodeCount} nodes, ${graph.edgeCount} edges) is too large for a Kubernetes resource (1.4 MiB): upload its file to the storage with the results, apply a Graph whose spec.source names that object ("object: graphs/${name}.txt.gz", "nodes: ${graph.nodeCount}") and a Simulation that selects it (docs/operate/kubernetes/use.md)`,
  );
}

/**
 * Returns the label by which a Simulation selects several graphs without a common label. Each set of names has its own.
 */
export function setLabel(names: readonly string[]): string {
  const hash = createHash('sha256')
    .update([...names].sort().join('\n'))
    .digest('hex')
    .slice(0, 8);
  return `gossip.io/set-${hash}`;
}

/**
 * Returns the labels by which a Simulation selects its graphs: its own, or else the name of the graph or the label of
 * the set.
 */
export function selectorOf(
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
  /** If null and the spec has no seed, the operator draws one. */
  readonly seed: number | null;
}

/**
 * Returns the Simulation resource without fields that have their default value. Throws GossipError `input` if it is
 * invalid.
 */
export function simulationResourceOf(
  { name, spec, labels }: SimulationSource,
  { matchLabels, deployment, seed }: ClusterFields,
): RawSimulation & { readonly spec: object } {
  if (name.length > LONGEST_NAME) {
    throw inputError(
      `the name ${name} has ${name.length} characters, but Kubernetes allows at most ${LONGEST_NAME}: use a shorter --name, or vary fewer settings in one command`,
    );
  }
  const graphSelector = { matchLabels: { ...matchLabels } };
  const defaults: Record<string, unknown> = simulationSpec.parse({ graphSelector });
  // A live Simulation has another default.
  if (spec.live) delete defaults.repetitions;
  const fields = Object.entries({ ...spec, graphSelector, ...(seed !== null && { seed }) }).filter(
    ([field, value]) =>
      (field === 'graphSelector' && spec.nodes === undefined) ||
      (value !== undefined && !isDeepStrictEqual(value, defaults[field])),
  );
  const resource = {
    apiVersion: API_VERSION,
    kind: 'Simulation',
    metadata: { name, ...(labels !== undefined && { labels: labels as Metadata['labels'] }) },
    spec: { ...Object.fromEntries(fields), ...deployment },
  };
  const parsed = simulationResource.safeParse(resource);
  if (parsed.success) return resource;
  throw fieldError(simulationResource, parsed.error, resource, name, () => undefined);
}
