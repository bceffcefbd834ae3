/** Describes a simulation from a graph, and from what its running nodes say about themselves. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { inputError, joinErrors, msg, setting } from '../base/errors/index.ts';
import { drawSeed } from '../base/random/seeds.ts';
import { formatCount, quoted } from '../base/text/index.ts';
import { contentHash } from '../graph/content-hash.ts';
import { type Graph, type GraphSource, labelOf, numberOf } from '../graph/index.ts';
import type { ConnectedNode } from '../node/client.ts';
import { simulationFolder } from '../simulator/results/index.ts';
import { parseNodeNumber } from '../transport/names.ts';
import { nameNodes } from './node-variables.ts';
import type { NodeSimulation, SimulationNode } from './simulation.ts';
import { findOtherAlgorithms } from './verify.ts';

/** What the user asks of running nodes. */
export interface NodeRequest extends Pick<NodeSimulation, 'name' | 'repetitions'> {
  readonly source: GraphSource;
  /** Default: the seed with which all nodes were started, or else a random seed. */
  readonly seed?: number;
}

/**
 * Returns the simulation of a graph on these nodes, which give the algorithm and its parameters, and the nodes in the
 * order of the graph.
 *
 * @throws GossipError `input` if the nodes differ from the graph or from each other
 */
export function describeNodeSimulation(
  { name, source, seed, repetitions }: NodeRequest,
  connected: readonly ConnectedNode[],
): { simulation: NodeSimulation; nodes: SimulationNode[] } {
  const { graph } = source;
  const ordered = orderByGraph(graph, connected);
  const problems = [
    ...findWrongNeighbors(graph, ordered),
    ...findOtherAlgorithms(ordered.map(({ state }) => state)),
  ];
  if (problems.length > 0) throw joinErrors(problems.map((problem) => inputError(problem)));
  const { algorithm, executions } = ordered[0].state;
  // The id is random because no hash could cover the nodes' code, and a second simulation must not replace the first.
  const id = crypto.randomUUID().slice(0, 8);
  const simulation = {
    name,
    folder: simulationFolder(name, id),
    source,
    algorithm,
    executions: executions.map((parameters) => JSON.parse(parameters)),
    repetitions,
    seed: seed ?? findCommonSeed(connected) ?? drawSeed(),
    graphHash: bytesToHex(contentHash(graph)),
    isSeries: false,
    visualize: false,
    metadata: {
      graphMetadata: {
        properties: source.properties,
        graphType: source.graphType,
        nodeCommunities: null,
      },
      // The other fields of a summary hold only three of the parameters.
      algorithmMetadata: { executions },
    },
  };
  return {
    simulation,
    nodes: ordered.map((node, index) => ({ ...node, number: numberOf(graph, index) })),
  };
}

function findCommonSeed([first, ...others]: readonly ConnectedNode[]): number | undefined {
  const { seed } = first.state;
  return seed !== undefined && others.every(({ state }) => state.seed === seed)
    ? Number(seed)
    : undefined;
}

/** Finds each node of the graph by its label, by the name from `nameNodes`, or by the number that ends sim-g0-n5. */
export function orderByGraph(graph: Graph, connected: readonly ConnectedNode[]): ConnectedNode[] {
  const labels = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  const indexes = new Map(labels.map((label, index) => [label, index]));
  const derived = new Map(nameNodes(graph).map((name, index) => [name, index]));
  const ordered = new Array<ConnectedNode | undefined>(graph.nodeCount);
  for (const node of connected) {
    const { name } = node.state;
    const index = derived.get(name) ?? indexes.get(name) ?? indexes.get(`${parseNodeNumber(name)}`);
    if (index === undefined) {
      throw inputError(
        msg`the node at ${node.address} is named ${quoted(name)}, which is not in the graph: set its HOSTNAME to a label of the graph, such as ${quoted(labels[0])}, or remove it from ${setting('hosts')}`,
      );
    }
    if (ordered[index] !== undefined) {
      throw inputError(
        msg`${ordered[index].address} and ${node.address} are both the graph's node ${quoted(labels[index])}: list each node once in ${setting('hosts')}, and give each its own HOSTNAME`,
      );
    }
    ordered[index] = node;
  }
  const missing = labels.filter((_, index) => ordered[index] === undefined);
  if (missing.length === 0) return ordered as ConnectedNode[];
  throw inputError(
    msg`${setting('hosts')} lacks ${formatCount(missing.length, 'node')} of the graph, such as ${quoted(missing[0])}: start a node service for each node, and list all of their addresses`,
  );
}

/** Results are stored with the graph, so the nodes must really have its edges. */
function* findWrongNeighbors(
  { offsets, neighbors }: Graph,
  nodes: readonly ConnectedNode[],
): Generator<string> {
  for (const [index, { state }] of nodes.entries()) {
    const row = neighbors.subarray(offsets[index], offsets[index + 1]);
    const expected = Array.from(row, (neighbor) => nodes[neighbor].state.name);
    const actual = state.neighbors.map(({ name }) => name);
    if (expected.toSorted().join() === actual.toSorted().join()) continue;
    yield `the node ${quoted(state.name)} has the neighbors ${quoted(actual.join())}, but in the graph it has ${quoted(expected.join())}: correct its NEIGHBORS, or the graph`;
  }
}
