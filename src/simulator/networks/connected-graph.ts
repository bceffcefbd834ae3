/** Decides what to simulate for a disconnected graph, in which no value can reach all nodes. */

import { copyError, GossipError, type Message, msg, setting } from '../../base/errors/index.ts';
import { deriveKey, Purpose } from '../../base/random/index.ts';
import { wordsOfHash } from '../../base/random/seeds.ts';
import { excerpt } from '../../base/text/index.ts';
import type { Components } from '../../graph/components.ts';
import { contentHash } from '../../graph/content-hash.ts';
import { connect } from '../../graph/generators/connect.ts';
import {
  components,
  type Graph,
  type GraphSource,
  labelOf,
  orderNodes,
  pickNodes,
} from '../../graph/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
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

/**
 * Returns the connected components of a graph. They are cached per `Graph` object, because several `GraphSource`
 * objects may share the same graph.
 */
export function getComponents(graph: Graph): Components {
  if (!knownComponents.has(graph)) knownComponents.set(graph, components(graph));
  return knownComponents.get(graph)!;
}

// Cached so that all simulations get the same graph object, which is the key under which its measures are cached.
const orderByName = oncePerSource((source) => orderNodes(source, 'name'));
const getSourceComponents = oncePerSource((source) => ({
  ...getComponents(source.graph),
  /** The graphs derived from this source so far, by component index or 'joined'. */
  made: new Map<number | 'joined', SimulatedGraph>(),
}));

/**
 * Returns the graph that a Simulation runs on. Depending on the spec, the nodes are reordered, and a disconnected graph
 * is either reduced to one connected component or joined with extra edges. The result does not depend on the seed. The
 * function is idempotent: applying it to its own result changes nothing.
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
  // When a component is extracted, `valueList` and `communities` are only trimmed if they have one entry per node of
  // the whole graph. A list that was not trimmed therefore has the wrong length. Validate it against the whole graph
  // now. Later checks could miss the error, because the list might happen to have one entry per node of the component.
  const isUnchanged = (list: 'valueList' | 'communities') =>
    part !== 'joined' && whole[list] && whole[list] === simulated.source[list];
  if (isUnchanged('valueList') && spec.start !== 'source') resolveStart(whole, spec, []);
  if (isUnchanged('communities')) parsePlantedCommunities(whole, spec);
  return simulated;
}

/**
 * Returns the index of the connected component that contains the source nodes named in the spec. If the spec names no
 * source nodes, returns the index of the largest component.
 */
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
      ? `the sources ${label(named[0])} and ${label(other)} are in different components of the graph ${name}, but only one component is simulated: choose sources in the same component,`
      : graph.edgeCount > 0
        ? `the source ${label(named[0])} has no neighbors in the graph ${name}: choose another source,`
        : `the graph ${name} has ${graph.nodeCount} nodes, but no edges: check the graph file,`;
  throw graphError(
    file,
    msg`${problem} join the components with ${setting({ connect: 'edges' })}, or simulate the graph as it is with ${setting({ connect: 'none' })}`,
    { field: graph.edgeCount > 0 ? 'spec.source' : 'spec.connect' },
  );
}

function extractComponent(whole: GraphSource, part: number): SimulatedGraph {
  const { count, partOf } = getSourceComponents(whole);
  const nodes = partOf.map((_, node) => node).filter((node) => partOf[node] === part);
  const leftOutNodes = partOf.length - nodes.length;
  // Drop `origin`, which records how the graph was generated. Generating it again would give the whole graph instead of
  // this component.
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
): Message[] {
  const { name, graph } = source;
  if (connection !== null) {
    const all = graph.nodeCount + connection.leftOutNodes;
    if (2 * graph.nodeCount > all) return [];
    return [
      msg`${name}: the results cover only ${graph.nodeCount} of the graph's ${all} nodes, because the graph has ${connection.parts} connected components; use ${setting({ connect: 'edges' })} to join the components, or ${setting({ connect: 'none' })} to simulate the graph as it is`,
    ];
  }
  if (spec.connect !== undefined || source.isComplete || getSourceComponents(source).count === 1)
    return [];
  return [
    msg`${name}: all ${getSourceComponents(source).count} connected components of the graph are simulated because ${setting('maxRounds')} is set, but values cannot spread from one component to another; use ${setting({ connect: 'largest' })} to simulate only the largest component`,
  ];
}

/**
 * Calls `make`. If a setting that selects nodes by name or by count causes an error, and only one connected component
 * is simulated, adds a hint that other nodes were left out.
 */
export function withComponentHint<T>({ source, connection }: SimulatedGraph, make: () => T): T {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof GossipError) || !connection?.leftOutNodes) throw error;
    if (!/\.(sources|nodes|count|where|peers|source)$/.test(error.field ?? '')) throw error;
    const description = connectionText(connection, source.graph.nodeCount);
    throw copyError(error, {
      text: msg`${error.text}. Runs on ${source.name} use ${description}; to keep all nodes, use ${setting({ connect: 'edges' })} or ${setting({ connect: 'none' })}`,
    });
  }
}
