import pLimit from 'p-limit';
import { inputError } from '../../base/errors/index.ts';
import { allOrClose, type ConnectedNode, closeAll, SHORT_DEADLINE } from '../../node/client.ts';
import type { Variables } from '../../node/variables.ts';
import { connectToPlanned, waitForNode } from '../../runner/connect.ts';
import { createNodeExecutor, type NodeProvider } from '../../runner/executor.ts';
import { createNodeVariables, groupByHost } from '../../runner/node-variables.ts';
import { formatAddress } from '../../server/address.ts';
import { ANY_ADDRESS } from '../../server/listening.ts';
import type { Assignment } from '../../simulator/manifests/index.ts';
import {
  describeNodeServices,
  validateForNodeServices,
} from '../../simulator/plan/node-services.ts';
import { nodeServicePorts } from '../operator/names.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { hostNames } from './dns.ts';
import { type AssignedPods, RETRIES } from './hosts.ts';

/** The number of nodes to wait for concurrently. Pods start in the order of their indexes. */
const CONCURRENCY = 16;

/**
 * Returns the node services of an assignment. Their pods wait until the first run, for which the runner serves their
 * variables. The nodes know each other by DNS names, so a pod that replaces another needs only the same variables.
 */
export function openNodePods(
  play: Extract<Assignment['play'], { on: 'hosts' }>,
  namespace: string,
  { identity, domain, lookup, serveVariables, progress, notice }: AssignmentDependencies,
): AssignedPods {
  const { nodesPerHost } = play;
  let nodes: readonly ConnectedNode[] = [];
  progress.update({ hosts: play.hosts });
  const provider: NodeProvider = {
    async connect(origin, signal) {
      closeAll(nodes);
      const { name, graph } = origin.graph.source;
      const { nodeCount } = graph;
      const stated = play.nodeServices?.nodes ?? play.hosts;
      if (nodeCount !== stated) {
        throw inputError(
          `the simulated part of the graph ${name} has ${nodeCount} nodes, but its Graph states ${stated}, for which the pods were made: store a connected graph, and give its size in spec.source.nodes`,
        );
      }
      const names = hostNames({ ...play, namespace }, play.hosts, domain);
      const { port, peerPort } = nodeServicePorts(nodesPerHost);
      const addresses = Array.from({ length: nodeCount }, (_, node) => ({
        host: names[Math.floor(node / nodesPerHost)],
        port: port + (node % nodesPerHost),
        peerPort: peerPort + (node % nodesPerHost),
      }));
      // The names resolve to addresses of the cluster's first family, which may be either.
      const variables = createNodeVariables(origin, addresses).map(
        (own): Variables => ({ ...own, PEER_HOST: ANY_ADDRESS }),
      );
      serveVariables(groupByHost(variables, nodesPerHost));
      const begin = performance.now();
      let reached = 0;
      progress.update({ hostsReady: 0 });

      async function reach(node: number): Promise<ConnectedNode> {
        const { host, port } = addresses[node];
        const address = formatAddress({ host: await lookup(host), port });
        const connected = await connectToPlanned(variables[node].HOSTNAME, address, {
          ...identity,
          signal,
          connectDeadline: SHORT_DEADLINE,
        });
        progress.update({ hostsReady: Math.floor((++reached * play.hosts) / nodeCount) });
        return connected;
      }

      const limit = pLimit(CONCURRENCY);
      const end = begin + play.startDeadlineSeconds * 1000;
      nodes = await allOrClose(
        addresses.map((_, node) => limit(() => waitForNode(() => reach(node), end, signal))),
      );
      notice(
        `all ${describeNodeServices([nodeCount], nodesPerHost, 'pod')} are ready after ${((performance.now() - begin) / 1000).toFixed(1)} s`,
      );
      return nodes;
    },
    close: async () => closeAll(nodes),
  };
  return {
    executors: {
      mustRun: play.nodeServices?.isKept ? 'any' : undefined,
      idleText: 'no node service was started',
      refuse: ([plan]) => validateForNodeServices(plan),
      createExecutor: async () => createNodeExecutor(provider, { retries: RETRIES, notice }),
    },
    end: provider.close,
  };
}
