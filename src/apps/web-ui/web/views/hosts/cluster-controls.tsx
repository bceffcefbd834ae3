/** The controls of nodes that take their own turns. */
import { createClient } from '@connectrpc/connect';
import { useMemo } from 'preact/hooks';
import { ClusterService } from '../../../../../base/gen/gossip/v1/cluster_pb.ts';
import { createServerTransport } from '../../calls/transport.ts';
import { useRequest } from '../../calls/use-request.ts';
import { CallStatus } from './call-status.tsx';
import { NewsLine } from './news-line.tsx';
import type { Services } from './node-states.ts';
import type { Calls } from './use-calls.ts';

/** Returns a client of ClusterService, and what the server permits, once that is known. */
export function useCluster() {
  const client = useMemo(() => createClient(ClusterService, createServerTransport()), []);
  const { value: rights } = useRequest((signal) => client.getCluster({}, { signal }), []);
  return { client, rights };
}

interface ClusterProps {
  readonly cluster: ReturnType<typeof useCluster>;
  readonly calls: Calls;
}

/** Stands below the graph, in the place of the buttons for rounds. */
export function ClusterBar({ cluster, calls, services }: ClusterProps & { services: Services }) {
  const refusal = cluster.rights?.newsRefusal;
  return (
    <div class="cluster-bar">
      <NewsLine services={services}>
        <span class="quiet">
          These nodes take their own turns. {refusal === '' && 'Select one to send it news.'}
          {refusal && `Read-only: ${refusal}.`}
        </span>
      </NewsLine>
      {refusal === '' && <CallStatus calls={calls} />}
    </div>
  );
}

/** The buttons in the panel of a node. */
export function NodeActions(props: ClusterProps & { node: string; isDown: boolean }) {
  const { cluster, calls, node, isDown } = props;
  const { client, rights } = cluster;
  function stopOrRestart(): void {
    // Disabling the button instead would take the focus from it.
    if (calls.isPending) return;
    if (isDown) void calls.send(() => client.restartNode({ node }));
    else void calls.send(() => client.stopNode({ node }));
  }
  return (
    <p class="row">
      <button
        type="button"
        class="main"
        title="Offer this node a value below the minimum. This cannot be undone."
        disabled={rights?.newsRefusal !== '' || isDown}
        onClick={() => calls.send(() => client.sendNews({ node }))}
      >
        Send news
      </button>
      {rights?.mayStop && (
        <button type="button" onClick={stopOrRestart}>
          {isDown ? 'Restart' : 'Stop'}
        </button>
      )}
    </p>
  );
}
