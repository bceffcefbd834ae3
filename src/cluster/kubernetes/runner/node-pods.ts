import pLimit from 'p-limit';
import { inputError } from '../../../base/errors/index.ts';
import type { Assignment } from '../../../simulation/manifests/index.ts';
import {
  MAX_NODE_SERVICES,
  validateForNodeServices,
} from '../../../simulation/plan/node-services.ts';
import { connectToPlanned, waitForNode } from '../../node-runner/connect.ts';
import { createNodeExecutor, type NodeProvider } from '../../node-runner/executor.ts';
import { createNodeVariables } from '../../node-runner/node-variables.ts';
import {
  allOrClose,
  type ConnectedNode,
  closeAll,
  SHORT_DEADLINE,
} from '../../node-service/client.ts';
import { formatAddress } from '../../transport/address.ts';
import { PEER_PORT } from '../operator/names.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { hostNames } from './dns.ts';
import { type AssignedPods, RETRIES } from './hosts.ts';

/** The number of pods to wait for concurrently. Pods start in the order of their indexes. */
const CONCURRENCY = 16;

/**
 * Returns the node services of an assignment. Their pods wait until the first run, for which the runner serves their
 * variables. The nodes know each other by DNS names, so a pod that replaces another needs only the same variables.
 */
export function openNodePods(
  play: Extract<Assignment['play'], { on: 'hosts' }>,
  namespace: string,
  {
    identity,
    domain,
    hostPort: port,
    lookup,
    serveVariables,
    progress,
    notice,
  }: AssignmentDependencies,
): AssignedPods {
  let nodes: readonly ConnectedNode[] = [];
  progress.update({ hosts: play.hosts });
  const provider: NodeProvider = {
    async connect(origin, signal) {
      closeAll(nodes);
      const { name, graph } = origin.graph.source;
      if (graph.nodeCount !== play.hosts) {
        throw inputError(
          `the simulated part of the graph ${name} has ${graph.nodeCount} nodes, but its Graph states ${play.hosts}, and each node needs its own pod: store a connected graph, and give its size in spec.source.nodes`,
        );
      }
      const names = hostNames({ ...play, namespace }, play.hosts, domain);
      const variables = createNodeVariables(
        origin,
        names.map((host) => ({ host, port, peerPort: PEER_PORT })),
      );
      serveVariables(variables);
      const begin = performance.now();
      let hostsReady = 0;
      progress.update({ hostsReady });

      async function reach(node: number): Promise<ConnectedNode> {
        const address = formatAddress({ host: await lookup(names[node]), port });
        const connected = await connectToPlanned(
          variables[node].HOSTNAME,
          address,
          identity,
          signal,
          SHORT_DEADLINE,
        );
        progress.update({ hostsReady: ++hostsReady });
        return connected;
      }

      const limit = pLimit(CONCURRENCY);
      const end = begin + play.startDeadlineSeconds * 1000;
      nodes = await allOrClose(
        names.map((_, node) => limit(() => waitForNode(() => reach(node), end, signal))),
      );
      notice(
        `all ${nodes.length} node services are ready after ${((performance.now() - begin) / 1000).toFixed(1)} s`,
      );
      return nodes;
    },
    close: async () => closeAll(nodes),
  };
  return {
    executors: {
      isKept: play.nodeServices?.isKept,
      refuse: ([plan]) => validateForNodeServices(plan, MAX_NODE_SERVICES),
      createExecutor: async () => createNodeExecutor(provider, { retries: RETRIES, notice }),
    },
    end: provider.close,
  };
}
