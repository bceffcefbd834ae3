/** The nodes of `gossip configure`: where they listen, and their variables. */
import { dirname, resolve } from 'node:path';
import { inputError } from '../../../base/errors/index.ts';
import { isName } from '../../../base/schema/index.ts';
import { formatCount, quoted, visibleLine } from '../../../base/text/index.ts';
import { type Graph, labelOf } from '../../../graph/index.ts';
import { HOST_PORT } from '../../../kubernetes/operator/names.ts';
import type { Variables } from '../../../node/variables.ts';
import {
  createNodeVariables,
  formatVariables,
  type NodeAddress,
} from '../../../runner/node-variables.ts';
import { formatAddress } from '../../../server/address.ts';
import type { PlannedSimulation } from '../../../simulator/plan/index.ts';
import { measureGraph } from './measure.ts';
import { withPeriod } from './own-clocks.ts';
import { createSiteVariables } from './sites.ts';

/** What stands for a node's index in a pattern of host names. */
export const INDEX = '{index}';
/** What stands for a node's label in a pattern of host names. */
export const NAME = '{name}';
/** The default port of the first node on 127.0.0.1. */
export const FIRST_LOCAL_PORT = 8101;
/** How far a node's peer port on 127.0.0.1 is above its other port. No graph has more node services. */
export const PEER_PORT_OFFSET = 1000;
/** The highest TCP port. */
export const MAX_PORT = 65535;

/** A node of `--format env` or `json`. */
export interface DescribedNode {
  /** What stands for it in the names of its host and its file: its index, or its label. */
  readonly id: string;
  readonly label: string;
  readonly host: string;
  /** Its host with the port for clients. */
  readonly address: string;
  readonly variables: Variables;
}

/** The flags that say where the nodes are, and who starts their turns. */
export interface NodeFlags {
  readonly hostNames?: string;
  readonly firstPort?: number;
  readonly period?: string;
}

/**
 * Describes nodes that find a custom strategy where this command did. Without a period, they wait for a runner.
 *
 * @throws GossipError `input` if the ports do not suffice, or if a label does not fit into a host name
 */
export async function describeNodes(
  planned: PlannedSimulation,
  { hostNames, firstPort, period }: NodeFlags,
): Promise<DescribedNode[]> {
  const { plan } = planned;
  const labels = listLabels(plan.graphs[0].source.graph);
  const isByLabel = hostNames?.includes(NAME);
  if (isByLabel) validateLabels(labels);
  const ids = isByLabel ? labels : labels.map((_, node) => `${node}`);
  const addresses =
    hostNames === undefined
      ? listLocalAddresses(ids.length, firstPort)
      : ids.map((id) => toNamedAddress(fillPattern(hostNames, id), firstPort));
  const directory = resolve(dirname(plan.algorithm.file));
  const variables =
    isByLabel && period
      ? await createSiteVariables(planned, labels, addresses, directory)
      : createNodeVariables(await measureGraph(plan), addresses, directory);
  return ids.map((id, node) => ({
    id,
    label: labels[node],
    host: addresses[node].host,
    address: formatAddress(addresses[node]),
    variables: period ? withPeriod(variables[node], period) : variables[node],
  }));
}

/** Returns the labels of all nodes, in the order of the graph. */
export function listLabels(graph: Graph): string[] {
  return Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
}

/** Returns the name of a node's files, without their extensions. */
export function nameFiles({ id }: Pick<DescribedNode, 'id'>): string {
  // The prefix keeps a label such as "tokens", "ca", or "con" on Windows, from naming another file.
  return `node-${id}`;
}

/** Returns the host names of each node, by the name of its files. */
export function listServers(nodes: readonly DescribedNode[]): Record<string, string[]> {
  return Object.fromEntries(nodes.map((node) => [nameFiles(node), [node.host]]));
}

/** Returns the text of a node's file, whose first line has its label. */
export function formatNodeFile(label: string, variables: Variables): string {
  return `# ${visibleLine(JSON.stringify(label))}\n${formatVariables(variables)}`;
}

/** Returns the host name that a pattern gives to the node with this index or label. */
export function fillPattern(pattern: string, id: string): string {
  return pattern.replaceAll(pattern.includes(NAME) ? NAME : INDEX, id);
}

/** Returns the address of a node that has its own machine or container, and so uses the same two ports as all others. */
export function toNamedAddress(host: string, port = HOST_PORT): NodeAddress {
  return { host, port, peerPort: port + 1 };
}

function listLocalAddresses(count: number, firstPort = FIRST_LOCAL_PORT): NodeAddress[] {
  const maxFirstPort = MAX_PORT - PEER_PORT_OFFSET - (count - 1);
  if (firstPort > maxFirstPort)
    throw inputError(
      `--first-port ${firstPort} leaves too few ports for ${formatCount(count, 'node')}: give at most ${maxFirstPort}`,
    );
  return Array.from({ length: count }, (_, node) => ({
    host: '127.0.0.1',
    port: firstPort + node,
    peerPort: firstPort + PEER_PORT_OFFSET + node,
  }));
}

/** A label is never adapted, because the result would only be a guess at the name of a real machine. */
function validateLabels(labels: readonly string[]): void {
  const fix = `rename it in the graph, or use ${INDEX}`;
  const seen = new Map<string, string>();
  for (const label of labels) {
    if (!isName(label) || !label.split('.').every((part) => /^.{1,63}$/.test(part)))
      throw inputError(
        `--host-names: the label ${quoted(label)} does not fit into a host name, which has up to 63 ASCII letters and digits between its dots, with "-" and "_" only between them: ${fix}`,
      );
    const twin = seen.get(label.toLowerCase());
    if (twin !== undefined)
      throw inputError(
        `--host-names: the label ${quoted(label)} names the same host as ${quoted(twin)}, because host names ignore case: ${fix}`,
      );
    seen.set(label.toLowerCase(), label);
  }
}
