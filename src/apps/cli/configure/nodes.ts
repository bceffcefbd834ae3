/** The nodes of `gossip configure`: where they listen, and their variables. */
import { dirname, resolve } from 'node:path';
import { inputError } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { labelOf } from '../../../graph/index.ts';
import { HOST_PORT } from '../../../kubernetes/operator/names.ts';
import type { Variables } from '../../../node/variables.ts';
import { createNodeVariables, type NodeAddress } from '../../../runner/node-variables.ts';
import { formatAddress } from '../../../server/address.ts';
import type { MeasuredPlanGraph } from '../../../simulator/run/executors/executor.ts';
import { withPeriod } from './own-clocks.ts';

/** What stands for a node's index in a pattern of host names. */
export const INDEX = '{index}';
/** The default port of the first node on 127.0.0.1. */
export const FIRST_LOCAL_PORT = 8101;
/** How far a node's peer port on 127.0.0.1 is above its other port. No graph has more node services. */
export const PEER_PORT_OFFSET = 1000;
/** The highest TCP port. */
export const MAX_PORT = 65535;

/** A node as `--format json` prints it. */
export interface DescribedNode {
  readonly label: string;
  readonly address: string;
  readonly variables: Variables;
}

/**
 * Returns the addresses of nodes that share 127.0.0.1.
 *
 * @throws GossipError `input` if the ports do not suffice
 */
export function listLocalAddresses(count: number, firstPort = FIRST_LOCAL_PORT): NodeAddress[] {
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

/** Returns the addresses of nodes that each have a machine or container, and so all use the same two ports. */
export function listNamedAddresses(
  count: number,
  pattern: string,
  port = HOST_PORT,
): NodeAddress[] {
  return Array.from({ length: count }, (_, node) => ({
    host: pattern.replaceAll(INDEX, `${node}`),
    port,
    peerPort: port + 1,
  }));
}

/** Describes nodes that find a custom strategy where this command did. Without a period, they wait for a runner. */
export function describeNodes(
  origin: MeasuredPlanGraph,
  addresses: readonly NodeAddress[],
  period?: string,
): DescribedNode[] {
  return createNodeVariables(origin, addresses, resolve(dirname(origin.plan.algorithm.file))).map(
    (variables, node) => ({
      label: labelOf(origin.graph.source.graph, node),
      address: formatAddress(addresses[node]),
      variables: period ? withPeriod(variables, period) : variables,
    }),
  );
}
