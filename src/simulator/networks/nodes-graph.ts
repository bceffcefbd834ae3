/**
 * Simulations that use the `nodes` setting instead of a graph file. Their graph is generated from the spec and the
 * seed.
 */

import { inputError, type Message, msg, setting, withErrorPlace } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { nameFromGraphFile } from '../../graph/formats/name.ts';
import {
  complete,
  completeFamily,
  generateSource,
  randomRegularFamily,
} from '../../graph/generators/index.ts';
import type { Graph, GraphSource } from '../../graph/index.ts';
import { parseNodeTable, tableLabels } from '../../graph/node-data/node-table.ts';
import type { Lists } from '../model/notation/lists.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { SETTINGS, type SimulationSpec } from '../model/settings.ts';
import type { Strategies } from '../model/strategies.ts';
import { canStartAtSource, DEFAULT_LATENCY, inferModeWith } from '../plan/model/time-settings.ts';
import type { SimulationSource } from '../requests/simulation.ts';

/** The inputs, other than the seed, from which the graph of a Simulation with `nodes` is generated. */
export interface NodesShape {
  readonly nodes: number;
  /** The degree of a random regular graph. If absent, the graph is complete. */
  readonly peers?: number;
  /** Whether the graph stores its edges explicitly. If false, the graph is complete and no edges are stored. */
  readonly isListed: boolean;
  /** The CSV content of a node table, which may provide the node names. */
  readonly nodeTable?: string;
}

/**
 * The limit on the number of nodes times the neighbors per node, for a graph that stores its edges. Each stored
 * neighbor takes 4 bytes.
 */
const MAX_NEIGHBORS = 100_000_000;
export const MAX_COMPLETE_NODES = Math.sqrt(MAX_NEIGHBORS);

/** Returns the name of the generated graph. It is the same for all protocols, so that their runs can be compared. */
export function nodesName(nodes: number): string {
  return `${nodes}-nodes`;
}

/**
 * Returns the default name of a simulation without a graph, from its values of `nodes` or else of `nodeTable`. With
 * several values, the name is generic, and each simulation later gets a suffix for its value.
 */
export function nameWithoutGraph({ nodes, nodeTable = [] }: Lists): string {
  const [value, ...more] = nodes ?? nodeTable;
  if (value === undefined || more.length > 0) return 'gossip';
  return typeof value === 'number' ? nodesName(value) : nameFromGraphFile(`${value}`);
}

/**
 * Applies the defaults that the `nodes` setting implies. Returns the updated Simulation and the `NodesShape` from which
 * its graph is generated. The shape is null if the Simulation does not set `nodes`.
 *
 * @throws GossipError `input` if the requested graph is impossible or too large
 */
export async function withNodes(
  simulation: SimulationSource,
  strategies: Strategies,
): Promise<{ simulation: SimulationSource; shape: NodesShape | null }> {
  const { spec, place } = simulation;
  const { nodes, nodeTable } = spec;
  if (nodes === undefined) {
    if (spec.peers === undefined) return { simulation, shape: null };
    throw inputError(
      msg`${setting('peers')} applies only to a generated graph, because an input graph already has its edges: remove it, or set ${setting('nodes')} instead of giving a graph`,
      { field: 'spec.peers' },
    );
  }
  await withErrorPlace(place, () => checkTableSize(nodes, nodeTable));
  const { protocol } = await withErrorPlace(
    place,
    () => strategies.protocols.load(spec.protocol ?? SETTINGS.protocol.default),
    () => 'spec.protocol',
  );
  if (isMembership(protocol)) return { simulation, shape: { nodes, isListed: false, nodeTable } };
  const mode = inferModeWith(spec, protocol);
  if (mode === 'broadcasts') {
    const peers = resolvePeers(nodes, spec.peers);
    const shape = { nodes, peers, isListed: true, nodeTable };
    return { simulation: { ...simulation, spec: { ...spec, peers } }, shape };
  }
  const algorithm = await withErrorPlace(
    place,
    () => strategies.load(spec.algorithm),
    () => 'spec.algorithm',
  );
  const isTimed = mode === 'exchanges';
  const isUniform = algorithm.name === 'default' && algorithm.sha256 === null;
  const keepsPairs = 'numbers' in protocol && protocol.numbers.neighbor > 0;
  const isListed = !isTimed || !isUniform || keepsPairs || spec.clock?.rate === 'degree';
  if (isListed && nodes > MAX_COMPLETE_NODES) {
    throw inputError(
      msg`${setting('nodes')} is set to ${nodes}, but complete graphs are limited to ${MAX_COMPLETE_NODES} nodes: a larger complete graph requires a timed simulation (${setting({ latency: DEFAULT_LATENCY })}) with the default algorithm, equal clock rates and a protocol without per-neighbor state; use these settings, use fewer nodes, or run "gossip generate" to create a sparse graph`,
      { field: 'spec.nodes' },
    );
  }
  // There is no graph file to supply start values. So by default, use `start: source`, which measures how a single
  // update spreads.
  const update: Partial<SimulationSpec> =
    isTimed && canStartAtSource(spec) ? { start: 'source' } : {};
  return {
    simulation: { ...simulation, spec: { ...spec, ...update } },
    shape: { nodes, isListed, nodeTable },
  };
}

function checkTableSize(nodes: number, nodeTable: string | undefined): void {
  const { nodeCount = nodes } = nodeTable === undefined ? {} : parseNodeTable(nodeTable);
  if (nodeCount === nodes && nodes > 1) return;
  throw inputError(
    nodeCount < 2
      ? msg`${setting('nodeTable')} has ${formatCount(nodeCount, 'node')}, but a network needs at least 2: add rows, or give a graph`
      : msg`${setting('nodes')} is set to ${nodes}, but ${setting('nodeTable')} has ${nodeCount} nodes: remove ${setting('nodes')}, or set ${setting({ nodes: nodeCount })}`,
    { field: 'spec.nodeTable' },
  );
}

function resolvePeers(nodes: number, peers = Math.min(SETTINGS.peers.assumed, nodes - 1)): number {
  const createError = (problem: Message) =>
    inputError(msg`${nodes} nodes cannot have ${peers} peers each: ${problem}`, {
      field: 'spec.peers',
    });
  const minPeers = Math.min(2, nodes - 1);
  if (peers < minPeers || peers >= nodes)
    throw createError(
      msg`in a connected graph, ${setting('peers')} must be from ${minPeers} to ${nodes - 1}`,
    );
  if ((nodes * peers) % 2 === 1) {
    throw createError(
      msg`every edge has two ends, so the number of nodes times the number of peers must be even; use ${setting({ peers: peers + 1 })} or ${setting({ nodes: nodes + 1 })}`,
    );
  }
  if (nodes * peers <= MAX_NEIGHBORS) return peers;
  throw createError(
    `the number of nodes times the number of peers must be at most ${MAX_NEIGHBORS}; use fewer nodes or fewer peers`,
  );
}

/** Returns how many edges the generated graph stores in memory. A complete graph with implicit edges stores none. */
export function listedEdges({ nodes, peers = nodes - 1, isListed }: NodesShape): number {
  return isListed ? (nodes * peers) / 2 : 0;
}

/**
 * Returns a source's graph with all edges stored explicitly, so that its measures can be computed.
 *
 * @throws GossipError `input` if the graph has too many edges to store
 */
export function withAllEdges({ name, graph, isComplete }: GraphSource): Graph {
  if (!isComplete) return graph;
  if (graph.nodeCount <= MAX_COMPLETE_NODES) return complete(graph.nodeCount);
  throw inputError(
    `the graph ${name} is complete, and measures can only be computed for complete graphs of up to ${MAX_COMPLETE_NODES} nodes: omit the measures`,
  );
}

/**
 * Caches generated graphs, so that the simulations of one command share them. A graph is only kept while a plan refers
 * to it.
 */
const graphCache = new Map<string, WeakRef<GraphSource>>();

/**
 * Generates the graph for a shape. A random graph is identical to the output of `gossip generate random-regular` with
 * the same seed.
 *
 * @param maxBytes the maximum memory that the graph may use
 * @throws GossipError `input` if the graph needs more memory
 */
export function generateNodesGraph(
  shape: NodesShape,
  seed: number,
  maxBytes = Infinity,
): GraphSource {
  const { nodes, peers, isListed } = shape;
  const neighbors = 2 * listedEdges(shape);
  if (neighbors > MAX_NEIGHBORS || 4 * (nodes + neighbors) > maxBytes) {
    throw inputError(
      `the graph of ${nodes} nodes is too large to generate here: simulate it with the command "gossip run"`,
      {
        field: 'spec.nodes',
      },
    );
  }
  const key = JSON.stringify([nodes, peers, isListed, peers && seed, shape.nodeTable]);
  const source = graphCache.get(key)?.deref() ?? withTableLabels(make(shape, seed), shape);
  for (const [other, graph] of graphCache)
    if (graph.deref() === undefined) graphCache.delete(other);
  graphCache.set(key, new WeakRef(source));
  return source;
}

function withTableLabels(source: GraphSource, { nodeTable }: NodesShape): GraphSource {
  const labels = nodeTable === undefined ? null : tableLabels(parseNodeTable(nodeTable));
  return labels?.length === source.graph.nodeCount
    ? { ...source, graph: { ...source.graph, labels } }
    : source;
}

function make({ nodes, peers, isListed }: NodesShape, seed: number): GraphSource {
  const naming = { name: nodesName(nodes), labels: {}, valueList: null, file: nodesName(nodes) };
  if (isListed) {
    const request = {
      family: peers === undefined ? 'complete' : 'random-regular',
      parameters: { nodeCount: nodes, ...(peers !== undefined && { degree: peers }) },
      seed: peers === undefined ? 0 : seed,
      connect: 'edges' as const,
    };
    return generateSource(
      peers === undefined ? completeFamily : randomRegularFamily,
      request,
      naming,
    );
  }
  const rows = { offsets: new Uint32Array(nodes + 1), neighbors: new Uint32Array(0) };
  return {
    ...naming,
    graph: { nodeCount: nodes, edgeCount: 0, ...rows, numbers: null, labels: null },
    graphType: 'complete',
    isComplete: true,
    properties: { nodeCount: nodes },
    adjacencyText: null,
    warnings: [],
  };
}
