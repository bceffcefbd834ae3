/** From a plan to the environment variables of its node services. Processes, Compose files and pods all use this. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { inputError } from '../base/errors/index.ts';
import { isName } from '../base/schema/index.ts';
import { quoted } from '../base/text/index.ts';
import { contentHash } from '../graph/content-hash.ts';
import { type Graph, labelOf, numberOf } from '../graph/index.ts';
import { formatParameters, OPTION_VARIABLES, type Variables } from '../node/variables.ts';
import { formatAddress, isLoopback } from '../server/address.ts';
import type { SimulationPlan } from '../simulator/plan/index.ts';
import { collectValueLists } from '../simulator/plan/model/executions.ts';
import { computeStartValues } from '../simulator/plan/node-services.ts';
import type { MeasuredPlanGraph } from '../simulator/run/executors/executor.ts';
import { createView } from '../strategies/view.ts';

/** Where a node service listens. */
export interface NodeAddress {
  /** The name or address at which the other nodes and the runner reach it. */
  readonly host: string;
  readonly port: number;
  readonly peerPort: number;
}

/** The most characters of a label that a derived name keeps. */
const MAX_STEM_LENGTH = 40;

/**
 * Returns the variables with which each node makes the same exchanges as in memory. The caller adds a token if it
 * wants one.
 *
 * @param origin a graph of a plan that has passed `validateForNodeServices`
 * @param addresses of all nodes, in the order of the graph
 * @param strategyDirectory where the nodes find the strategy, if it is custom
 */
export function createNodeVariables(
  origin: MeasuredPlanGraph,
  addresses: readonly NodeAddress[],
  strategyDirectory?: string,
): Variables[] {
  const { plan, graph: planned } = origin;
  const { graph } = planned.source;
  const names = nameNodes(graph);
  const values = computeStartValues(plan, planned);
  const neighbors = createNeighborVariables(origin, names, addresses, (a, b) => a - b);
  const shared = {
    ...createStrategyVariables(plan, strategyDirectory),
    REPETITIONS: `${plan.spec.repetitions}`,
    SEED: `${plan.seed}`,
    GRAPH_HASH: bytesToHex(contentHash(graph)),
  };
  return addresses.map((address, node) => ({
    HOSTNAME: names[node],
    NODE_INDEX: `${node}`,
    NODE_VALUE: `${values[node]}`,
    ...neighbors[node],
    ...(plan.algorithm.strategy.learning && {
      NODE_NUMBERS: [node, ...listNeighbors(graph, node)]
        .map((index) => numberOf(graph, index))
        .join(),
    }),
    ...shared,
    ...createPortVariables(address),
  }));
}

/**
 * Returns NEIGHBORS for each node, and the measures of these neighbors that the strategy needs.
 *
 * @param compare sorts the indexes of a node's neighbors
 */
export function createNeighborVariables(
  { plan, graph: planned, measures }: MeasuredPlanGraph,
  names: readonly string[],
  addresses: readonly NodeAddress[],
  compare: (a: number, b: number) => number,
): Variables[] {
  const { graph } = planned.source;
  const { strategy } = plan.algorithm;
  const peers = addresses.map(
    ({ host, peerPort }, node) => `${names[node]}=${formatAddress({ host, port: peerPort })}`,
  );
  const { view, moveTo } = createView(graph, strategy, measures);
  return names.map((_, node) => {
    const neighbors = listNeighbors(graph, node);
    const slots = [...neighbors.keys()].sort((a, b) => compare(neighbors[a], neighbors[b]));
    moveTo(node);
    const measured = strategy.measures.map((measure) => {
      const numbers = view.measures[measure];
      const items =
        measure === 'sameCommunity'
          ? slots.filter((slot) => numbers[slot] === 1).map((slot) => names[neighbors[slot]])
          : slots.map((slot) => numbers[slot]);
      return [OPTION_VARIABLES.get(`measures.${measure}`), items.join()];
    });
    return {
      NEIGHBORS: slots.map((slot) => peers[neighbors[slot]]).join(),
      ...Object.fromEntries(measured),
    };
  });
}

function listNeighbors({ offsets, neighbors }: Graph, node: number): Uint32Array {
  return neighbors.subarray(offsets[node], offsets[node + 1]);
}

export function createPortVariables({ host, port, peerPort }: NodeAddress): Variables {
  return {
    GRPC_PORT: `${port}`,
    PEER_PORT: `${peerPort}`,
    // Without this, a node would look up its HOSTNAME, which is not a host name here.
    PEER_HOST: isLoopback(host) ? host : '0.0.0.0',
  };
}

/**
 * Returns the variables of a plan's strategy and its parameters.
 *
 * @param directory where the nodes find the strategy, if it is custom
 */
export function createStrategyVariables(plan: SimulationPlan, directory?: string): Variables {
  const { name, sha256 } = plan.algorithm;
  return {
    ALGORITHM: name,
    ...(sha256 !== null && directory && { STRATEGY_DIR: directory }),
    ...createParameterVariables(plan),
  };
}

/** Divides a graph's nodes among the processes or pods that hold them. */
export function groupByHost<Node>(nodes: readonly Node[], nodesPerHost: number): Node[][] {
  return Array.from({ length: Math.ceil(nodes.length / nodesPerHost) }, (_, host) =>
    nodes.slice(host * nodesPerHost, (host + 1) * nodesPerHost),
  );
}

/**
 * Returns the HOSTNAME of each node. These are the labels if all are valid names. Otherwise, each has the letters and
 * digits of its label, and its index, as in Jean-Valjean-n11.
 */
export function nameNodes(graph: Graph): string[] {
  const labels = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  if (labels.every(isName) && new Set(labels).size === labels.length) return labels;
  return labels.map((label, node) => {
    const unaccented = label.normalize('NFD').replace(/\p{M}/gu, '');
    const words = unaccented.slice(0, MAX_STEM_LENGTH).match(/[A-Za-z0-9]+/g) ?? ['node'];
    return `${words.join('-')}-n${node}`;
  });
}

function createParameterVariables({ spec, algorithm }: SimulationPlan): Variables {
  const given = collectValueLists(spec);
  const variables: Record<string, string> = {};
  const others: Record<string, readonly unknown[]> = {};
  for (const [name, schema] of Object.entries(algorithm.parameters)) {
    const values = Object.hasOwn(given, name) ? given[name] : [schema.default];
    const variable = OPTION_VARIABLES.get(`parameters.${name}`);
    // A custom strategy may give a built-in name to a parameter of another type.
    if (variable === undefined || algorithm.sha256 !== null) others[name] = values;
    else variables[variable] = values.join();
  }
  if (Object.keys(others).length > 0) variables.PARAMETERS = formatParameters(others);
  return variables;
}

/**
 * Formats variables as the lines of a file, for shells and readers of .env files alike. Only the path in STRATEGY_DIR
 * can need quotes.
 *
 * @throws GossipError `input` if no quotes mean the same to all of these readers
 */
export function formatVariables(variables: Variables): string {
  const lines = Object.entries(variables).map(([name, value]) => {
    if (/^[\w.,:=%/+-]*$/.test(value)) return `${name}=${value}\n`;
    if (!/['\n]/.test(value)) return `${name}='${value}'\n`;
    throw inputError(
      `${name} would be ${quoted(value)}, which a file of variables cannot hold: use a path without apostrophes and line breaks`,
    );
  });
  return lines.join('');
}
