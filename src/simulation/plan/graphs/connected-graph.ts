/** Decides what to simulate for a disconnected graph, in which no value can reach all nodes. */

import { excerpt, GossipError } from '../../../base/errors/index.ts';
import { deriveKey, Purpose } from '../../../base/random/index.ts';
import type { Components } from '../../../graph/components.ts';
import { contentHash, wordsOfHash } from '../../../graph/content-hash.ts';
import { connect } from '../../../graph/generators/connect.ts';
import {
  components,
  type Graph,
  type GraphSource,
  labelOf,
  orderNodes,
  pickNodes,
} from '../../../graph/index.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import { type Connection, connectionText } from './connection.ts';
import { graphError } from './graph-error.ts';
import { namedSources } from './named-nodes.ts';
import { oncePerSource } from './per-source.ts';
import { parsePlantedCommunities } from './planted.ts';
import { resolveStart } from './start.ts';

/** The graph that a Simulation actually runs on. */
export interface SimulatedGraph {
  readonly source: GraphSource;
  /** How the graph was made connected; null if its nodes and edges are unchanged. */
  readonly connection: Connection | null;
}

const knownComponents = new WeakMap<Graph, Components>();

/** Returns the connected components of a graph. They are cached per graph, because several sources may share one. */
export function getComponents(graph: Graph): Components {
  if (!knownComponents.has(graph)) knownComponents.set(graph, components(graph));
  return knownComponents.get(graph)!;
}

// Cached so that all simulations get the same graph object, which is the cache key for its measures.
const orderByName = oncePerSource((source) => orderNodes(source, 'name'));
const getSourceComponents = oncePerSource((source) => ({
  ...getComponents(source.graph),
  /** The graphs derived from this source so far, by component index or 'joined'. */
  made: new Map<number | 'joined', SimulatedGraph>(),
}));

/**
 * Returns the graph that a Simulation runs on, with its nodes ordered and its components connected as the spec
 * requires. The result does not depend on the seed. The function is idempotent: applying it to its own result changes
 * nothing.
 *
 * @throws GossipError `input` if the named sources are in different components, or if the chosen component has no edges
 */
export function prepareSimulatedGraph(given: GraphSource, spec: SimulationSpec): SimulatedGraph {
  const whole = spec.orderNodes === 'name' ? orderByName(given) : given;
  // With a round limit, runs end even on a disconnected graph, so all components are kept.
  const how = spec.connect ?? (spec.maxRounds === undefined ? 'largest' : 'none');
  if (how === 'none' || whole.isComplete || getSourceComponents(whole).count === 1)
    return { source: whole, connection: null };
  const { made } = getSourceComponents(whole);
  const part = how === 'edges' ? 'joined' : chooseComponent(whole, spec);
  if (!made.has(part))
    made.set(part, part === 'joined' ? joinComponents(whole) : extractComponent(whole, part));
  const simulated = made.get(part)!;
  // A list that does not have one entry per node was not trimmed to the component. Reject it now, because its length
  // could match the component's size by chance.
  const isUnchanged = (list: 'valueList' | 'communities') =>
    part !== 'joined' && whole[list] && whole[list] === simulated.source[list];
  if (isUnchanged('valueList') && spec.start !== 'source') resolveStart(whole, spec, []);
  if (isUnchanged('communities')) parsePlantedCommunities(whole, spec);
  return simulated;
}

/** Returns the component that contains the named sources, or the largest component if there are none. */
function chooseComponent(whole: GraphSource, spec: SimulationSpec): number {
  const { name, file, graph } = whole;
  const { sizes, partOf } = getSourceComponents(whole);
  const named = namedSources(whole, spec);
  const part = named.length === 0 ? 0 : partOf[named[0]];
  const other = named.find((node) => partOf[node] !== part);
  if (other === undefined && sizes[part] > 1) return part;
  const label = (node: number) => excerpt(labelOf(graph, node));
  const problem =
    other !== undefined
      ? `the sources ${label(named[0])} and ${label(other)} are in different components of the graph ${name}, but only one component is simulated: name sources in one component,`
      : graph.edgeCount > 0
        ? `the source ${label(named[0])} has no neighbors in the graph ${name}: name another source,`
        : `the graph ${name} has ${graph.nodeCount} nodes, but no edges: check its file,`;
  throw graphError(
    file,
    `${problem} join the components with --connect edges (connect: edges), or simulate the graph as it is with --connect none`,
    { field: graph.edgeCount > 0 ? 'spec.source' : 'spec.connect' },
  );
}

function extractComponent(whole: GraphSource, part: number): SimulatedGraph {
  const { count, partOf } = getSourceComponents(whole);
  const nodes = partOf.map((_, node) => node).filter((node) => partOf[node] === part);
  const leftOutNodes = partOf.length - nodes.length;
  // Drop the origin, which would regenerate the whole graph instead of this component.
  const { origin: _, ...source } = pickNodes(whole, nodes);
  const selection = part === 0 ? 'largest' : 'source';
  return { source, connection: { played: selection, parts: count, leftOutNodes, addedEdges: 0 } };
}

/** Joins the components with random edges. The choice of edges depends only on the graph. */
function joinComponents({ origin: _, ...whole }: GraphSource): SimulatedGraph {
  const { numbers, labels } = whole.graph;
  const key = deriveKey([Purpose.graph, ...wordsOfHash(contentHash(whole.graph))]);
  const { graph, addedEdges } = connect({ graph: whole.graph }, 'edges', key);
  return {
    source: { ...whole, graph: { ...graph, numbers, labels }, adjacencyText: null },
    connection: { played: 'joined', parts: addedEdges + 1, leftOutNodes: 0, addedEdges },
  };
}

/** Returns a warning if the results for a disconnected graph could be misinterpreted. */
export function listComponentWarnings(
  { source, connection }: SimulatedGraph,
  spec: SimulationSpec,
): string[] {
  const { name, graph } = source;
  if (connection !== null) {
    const all = graph.nodeCount + connection.leftOutNodes;
    if (2 * graph.nodeCount > all) return [];
    return [
      `${name}: the results cover only ${graph.nodeCount} of its ${all} nodes, because it has ${connection.parts} connected components; --connect edges joins the components, and --connect none simulates the graph as it is`,
    ];
  }
  if (spec.connect !== undefined || source.isComplete || getSourceComponents(source).count === 1)
    return [];
  return [
    `${name}: all ${getSourceComponents(source).count} of its connected components are simulated because maxRounds is set, but no value can cross between them; --connect largest (connect: largest) simulates only the largest`,
  ];
}

/**
 * Calls `make`. If that fails because nodes that the Simulation names or counts are missing, extends the error to
 * explain that part of the graph was left out.
 */
export function withComponentHint<T>({ source, connection }: SimulatedGraph, make: () => T): T {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof GossipError) || !connection?.leftOutNodes) throw error;
    if (!/\.(sources|nodes|count|where|peers|source)$/.test(error.field ?? '')) throw error;
    const description = connectionText(connection, source.graph.nodeCount);
    throw new GossipError(
      error.code,
      `${error.words}. Runs on ${source.name} use ${description}; --connect edges and --connect none keep all nodes`,
      {
        place: error.place ?? undefined,
        reason: error.reason ?? undefined,
        field: error.field!,
        cause: error,
      },
    );
  }
}
