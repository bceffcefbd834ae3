import { dirname } from 'node:path';
import pLimit from 'p-limit';
import { msg, setting } from '../../base/errors/index.ts';
import type { MeasuredPlanGraph } from '../../simulation/run/executors/executor.ts';
import { allOrClose, type ConnectedNode, closeAll } from '../node-service/client.ts';
import { NODE_VARIABLES } from '../node-service/variables.ts';
import { type ChildKind, type Children, startChildren } from '../processes/children.ts';
import { findFreePorts } from '../transport/free-ports.ts';
import { connectToPlanned } from './connect.ts';
import type { NodeProvider } from './executor.ts';
import { createNodeVariables } from './node-variables.ts';

/** Node services as child processes, which listen on 127.0.0.1 and require a random token. */
export interface LocalNodes extends NodeProvider {
  /** Returns the nodes of the last call of `connect`, their token, and what they run. */
  current(): {
    readonly nodes: readonly ConnectedNode[];
    readonly token: string;
    readonly origin: MeasuredPlanGraph;
  };
}

const HOST = '127.0.0.1';
/** A node loads its handlers at the first call. If all did so at once, the calls could miss their deadline. */
const CONCURRENT_CONNECTIONS = 8;

/** Creates a provider that starts new processes for each graph, and after each failure. */
export function createLocalNodes(): LocalNodes {
  // A variable of the user's shell, such as RANDOM_INITIALIZATION, must not change the nodes.
  const inherited = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !Object.hasOwn(NODE_VARIABLES.shape, name)),
  );
  // The nodes have other V8 flags. With this variable, Node would choose their cache before they can set them.
  delete inherited.NODE_COMPILE_CACHE;
  let started: Children | undefined;
  let latest: MeasuredPlanGraph;
  let nodes: readonly ConnectedNode[] = [];

  async function close(): Promise<void> {
    closeAll(nodes);
    await started?.kill();
  }

  return {
    async connect(origin, signal) {
      await close();
      latest = origin;
      const { nodeCount } = origin.graph.source.graph;
      const ports = await findFreePorts(2 * nodeCount);
      const addresses = ports
        .slice(0, nodeCount)
        .map((port, node) => ({ host: HOST, port, peerPort: ports[nodeCount + node] }));
      const variables = createNodeVariables(origin, addresses, dirname(origin.plan.algorithm.file));
      const kind: ChildKind = {
        command: 'node',
        advice: msg`use ${setting({ deployment: 'memory' })}`,
        environmentOf: (node) => ({ ...inherited, ...variables[node], REQUIRE_TOKEN: 'True' }),
      };
      started = await startChildren(nodeCount, kind, { signal });
      const { token } = started;
      const limit = pLimit(CONCURRENT_CONNECTIONS);
      nodes = await allOrClose(
        variables.map(({ HOSTNAME }, node) =>
          limit(connectToPlanned, HOSTNAME, `${HOST}:${ports[node]}`, { token }, signal),
        ),
      );
      return nodes;
    },
    close,
    current: () => ({ nodes, token: started!.token, origin: latest }),
  };
}
