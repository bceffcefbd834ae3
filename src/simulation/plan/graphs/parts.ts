/** What is played of a graph in several parts, in which no value can reach all nodes. */

import { z } from 'zod';
import { excerpt } from '../../../base/errors/index.ts';
import { deriveKey, Purpose } from '../../../base/random/index.ts';
import { contentHash, wordsOfHash } from '../../../graph/content-hash.ts';
import { connect } from '../../../graph/generators/connect.ts';
import {
  components,
  type GraphSource,
  labelOf,
  orderNodes,
  pickNodes,
} from '../../../graph/index.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import { graphError } from './graph-error.ts';
import { namedSources } from './named-nodes.ts';
import { oncePerSource } from './per-source.ts';

/** How a graph in several parts was connected, as manifests have it. */
export const connectionSpec = z.strictObject({
  /** What is played: the largest part, the part of a named source if that is another one, or all parts, joined. */
  played: z.enum(['largest', 'source', 'joined']),
  /** Number of parts of the whole graph. */
  parts: z.int().min(2),
  leftOutNodes: z.int().min(0),
  addedEdges: z.int().min(0),
});

/** How a graph in several parts was connected. */
export type Connection = Readonly<z.infer<typeof connectionSpec>>;

/** The graph that a Simulation plays. */
export interface PlayedGraph {
  readonly source: GraphSource;
  /** Null if the graph is played with the nodes and edges that it has. */
  readonly connection: Connection | null;
}

// Simulations get the same graph, by which its measures are cached.
const orderByName = oncePerSource((source) => orderNodes(source, 'name'));
const partsOf = oncePerSource((source) => ({
  ...components(source.graph),
  /** The graphs that were made of it, by the number of their part. */
  made: new Map<number | 'joined', PlayedGraph>(),
}));

/**
 * Returns the graph that a Simulation plays: with its nodes in their order, and connected as the spec says. The result
 * does not depend on the seed, and a result is returned as it is.
 *
 * @throws GossipError `input` if named sources are in different parts, or if the part has no edge
 */
export function playedGraph(given: GraphSource, spec: SimulationSpec): PlayedGraph {
  const whole = spec.orderNodes === 'name' ? orderByName(given) : given;
  // With a limit of rounds, the runs on all parts end too.
  const how = spec.connect ?? (spec.maxRounds === undefined ? 'largest' : 'none');
  if (how === 'none' || partsOf(whole).count === 1) return { source: whole, connection: null };
  const { made } = partsOf(whole);
  const part = how === 'edges' ? 'joined' : choosePart(whole, spec);
  if (!made.has(part)) made.set(part, part === 'joined' ? joined(whole) : onePart(whole, part));
  return made.get(part)!;
}

/** Returns the part of the named sources, or else the largest. */
function choosePart(whole: GraphSource, spec: SimulationSpec): number {
  const { name, file, graph } = whole;
  const { sizes, partOf } = partsOf(whole);
  const named = namedSources(whole, spec);
  const part = named.length === 0 ? 0 : partOf[named[0]];
  const other = named.find((node) => partOf[node] !== part);
  if (other === undefined && sizes[part] > 1) return part;
  const label = (node: number) => excerpt(labelOf(graph, node));
  const problem =
    other !== undefined
      ? `the sources ${label(named[0])} and ${label(other)} are in different parts of the graph ${name}, but only one part is played: name sources of one part,`
      : graph.edgeCount > 0
        ? `the source ${label(named[0])} has no neighbors in the graph ${name}: name another source,`
        : `the graph ${name} has ${graph.nodeCount} nodes, but no edges: check its file,`;
  throw graphError(
    file,
    `${problem} join the parts with --connect edges (connect: edges), or play them as they are with --connect none`,
    { field: graph.edgeCount > 0 ? 'spec.source' : 'spec.connect' },
  );
}

function onePart(whole: GraphSource, part: number): PlayedGraph {
  const { count, partOf } = partsOf(whole);
  const nodes = partOf.map((_, node) => node).filter((node) => partOf[node] === part);
  const leftOutNodes = partOf.length - nodes.length;
  // Its origin would generate the whole graph.
  const { origin: _, ...source } = pickNodes(whole, nodes);
  const played = part === 0 ? 'largest' : 'source';
  return { source, connection: { played, parts: count, leftOutNodes, addedEdges: 0 } };
}

/** Joins the parts with random edges, which depend only on the graph. */
function joined({ origin: _, ...whole }: GraphSource): PlayedGraph {
  const { numbers, labels } = whole.graph;
  const key = deriveKey([Purpose.graph, ...wordsOfHash(contentHash(whole.graph))]);
  const { graph, addedEdges } = connect({ graph: whole.graph }, 'edges', key);
  return {
    source: { ...whole, graph: { ...graph, numbers, labels }, adjacencyText: null },
    connection: { played: 'joined', parts: addedEdges + 1, leftOutNodes: 0, addedEdges },
  };
}

/**
 * Describes what is played, such as "the largest of 2 parts, without 2 of 6301 nodes".
 *
 * @param nodes the number of nodes that are played
 */
export function connectionText(connection: Connection, nodes: number): string {
  const { played, parts, leftOutNodes, addedEdges } = connection;
  if (played === 'joined')
    return `${parts} parts, joined by ${addedEdges} added edge${addedEdges === 1 ? '' : 's'}`;
  const which = played === 'largest' ? 'the largest' : "the source's part, one";
  return `${which} of ${parts} parts, with ${leftOutNodes} of ${nodes + leftOutNodes} nodes left out`;
}

/** Returns a warning if results on a graph in several parts could be taken for more than they are. */
export function partsWarnings({ source, connection }: PlayedGraph, spec: SimulationSpec): string[] {
  const { name, graph } = source;
  if (connection !== null) {
    const all = graph.nodeCount + connection.leftOutNodes;
    if (2 * graph.nodeCount > all) return [];
    return [
      `${name}: the results are about only ${graph.nodeCount} of its ${all} nodes, since it is in ${connection.parts} parts; --connect edges joins the parts, and --connect none plays them as they are`,
    ];
  }
  if (spec.connect !== undefined || partsOf(source).count === 1) return [];
  return [
    `${name}: all its ${partsOf(source).count} parts are played, since maxRounds is given, but no value can get from one to another; --connect largest (connect: largest) plays one part`,
  ];
}
