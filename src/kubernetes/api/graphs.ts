import { inputError } from '../../base/errors/index.ts';
import { connectKubernetes } from './connection.ts';
import { GRAPH } from './kinds.ts';
import { openCluster } from './open-client.ts';

/** Reads Graphs from a cluster. */
export interface Graphs {
  /**
   * Reads a Graph resource without parsing it. If the signal is aborted, throws the signal's reason.
   *
   * @throws GossipError `input` if the Graph does not exist or reading it is forbidden
   * @throws GossipError `failed` if the server is unavailable for too long
   */
  read(namespace: string, name: string, signal: AbortSignal): Promise<unknown>;
  /** Aborts the reads in progress, and closes the connections. */
  close(): void;
}

/**
 * How long to keep retrying while the API server is unavailable, in milliseconds. An upgrade of the API server can take
 * this long.
 */
const RETRY_TIMEOUT_MS = 120_000;

/**
 * Connects to the cluster in KUBECONFIG, or to the cluster that this pod runs in. Throws GossipError `input` if no
 * cluster is configured.
 */
export async function openGraphs(): Promise<Graphs> {
  const connection = await connectKubernetes();
  const cluster = openCluster(connection, {
    fieldManager: 'gossip-runner',
    patience: RETRY_TIMEOUT_MS,
  });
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
