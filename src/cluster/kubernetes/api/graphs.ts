import { inputError } from '../../../base/errors/index.ts';
import { connectKubernetes } from './connection.ts';
import { GRAPH } from './kinds.ts';
import { openCluster } from './open-cluster.ts';

/** Reads Graphs from a cluster. */
export interface Graphs {
  /**
   * Reads a Graph, not yet parsed. Throws GossipError `input` if the Graph does not exist or reading it is forbidden,
   * `failed` if the server is unavailable for too long, or the signal's reason.
   */
  read(namespace: string, name: string, signal: AbortSignal): Promise<unknown>;
  /** Aborts current reads, and closes connections. */
  close(): void;
}

/** How long the API server may be unavailable, in milliseconds. An upgrade can take this long. */
const PATIENCE = 120_000;

/** Opens the cluster in KUBECONFIG, or that of this pod. Throws GossipError `input` if there is none. */
export async function openGraphs(): Promise<Graphs> {
  const connection = await connectKubernetes();
  const cluster = openCluster(connection, { fieldManager: 'gossip-runner', patience: PATIENCE });
  const closed = new AbortController();
  return {
    async read(namespace, name, outer) {
      const signal = AbortSignal.any([outer, closed.signal]);
      const graph = await cluster.get(GRAPH, { namespace, name }, { signal });
      if (graph !== null) return graph;
      throw inputError(`the Graph ${name} no longer exists in the namespace ${namespace}`);
    },
    close() {
      closed.abort(new Error('the connection was closed'));
      cluster.close();
    },
  };
}
