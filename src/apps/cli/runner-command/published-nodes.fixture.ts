import { contentHash } from '../../../graph/content-hash.ts';
import { type Graph, numberOf } from '../../../graph/graph.ts';
import type { ServedNode } from '../../../node/index.ts';
import { serveTestNode } from '../../../node/served-node.fixture.ts';

/**
 * For tests: starts a published node for each node of a graph, on free ports of this machine, and stops them after
 * `use`. Their names are `<name>-n<number>`.
 *
 * @param environment further variables for all nodes
 * @param use receives NODES, the logged messages, and a promise that resolves when all nodes have stopped on request
 */
export async function withPublishedNodes(
  graph: Graph,
  name: string,
  environment: Readonly<Record<string, string>>,
  use: (nodes: string, said: readonly string[], left: Promise<unknown>) => Promise<void>,
): Promise<void> {
  const said: string[] = [];
  const served = new Map<string, ServedNode>();
  const nameOf = (node: number) => `${name}-n${numberOf(graph, node)}`;
  const names = Array.from({ length: graph.nodeCount }, (_, node) => nameOf(node));
  try {
    for (const [node, HOSTNAME] of names.entries()) {
      const neighbors = graph.neighbors.subarray(graph.offsets[node], graph.offsets[node + 1]);
      const variables = {
        HOSTNAME,
        NEIGHBORS: Array.from(neighbors, nameOf).join(','),
        RANDOM_INITIALIZATION: 'True',
        NODE_INDEX: String(node),
        GRAPH_HASH: Buffer.from(contentHash(graph)).toString('hex'),
        ...environment,
      };
      const options = {
        addressOf: (peer: string) => ({ host: '127.0.0.1', port: served.get(peer)!.peerPort }),
        log: (message: string) => said.push(message),
      };
      served.set(HOSTNAME, await serveTestNode(variables, options));
    }
    const nodes = names.map((name) => `${name}=127.0.0.1:${served.get(name)!.port}`);
    const left = Promise.all([...served.values()].map(({ stopped }) => stopped));
    await use(nodes.join(','), said, left);
  } finally {
    await Promise.all([...served.values()].map((node) => node.stop()));
  }
}
