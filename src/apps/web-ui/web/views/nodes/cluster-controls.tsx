/** The controls of nodes that take their own turns. */

import type { Message } from '@bufbuild/protobuf';
import { createClient } from '@connectrpc/connect';
import { useMemo } from 'preact/hooks';
import { ClusterService } from '../../../../../base/gen/gossip/v1/cluster_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createServerTransport } from '../../calls/transport.ts';
import { useRequest } from '../../calls/use-request.ts';
import { onFirstClick } from '../../clicks.ts';
import { CallStatus } from './call-status.tsx';
import { SpreadLine } from './spread-line.tsx';
import type { Calls } from './use-calls.ts';

/** Returns a client of ClusterService, and what the server permits, once that is known. */
export function useCluster() {
  const client = useMemo(() => createClient(ClusterService, createServerTransport()), []);
  const { value: rights } = useRequest((signal) => client.getCluster({}, { signal }), []);
  return { client, rights };
}

export type Cluster = ReturnType<typeof useCluster>;

interface ClusterProps {
  readonly report: WatchedNodes;
  readonly cluster: Cluster;
  readonly calls: Calls;
}

/** Stands below the graph, in the place of the buttons for rounds. */
export function ClusterBar({ cluster, calls, report }: ClusterProps) {
  const refusal = cluster.rights?.newsRefusal;
  return (
    <div class="cluster-bar">
      <SpreadLine report={report}>
        <span class="quiet">
          These nodes take their own turns. {refusal === '' && 'Select one to send it news.'}
          {refusal && `News is off: ${refusal}.`}
        </span>
      </SpreadLine>
      {refusal === '' && <CallStatus calls={calls} />}
    </div>
  );
}

/** The buttons in the panel of a node. They are inactive until the effect of the last one shows. */
export function NodeActions(props: ClusterProps & { index: number }) {
  const { cluster, calls, report, index } = props;
  const { client, rights } = cluster;
  const node = report.nodes[index].name;
  const isDown = report.isDown[index];
  const change = describeChange(report, node);
  const isBusy = calls.isPending || change !== null;
  function toButton(call: () => Promise<Message>) {
    return {
      // A disabled button would lose the focus.
      'aria-disabled': isBusy,
      // The effect of a double click's first half can show before its second.
      onClick: onFirstClick(() => isBusy || calls.send(call)),
    };
  }
  return (
    <p class="row">
      <button
        type="button"
        class="main"
        title={
          rights?.newsRefusal || 'Offer this node a value below the minimum. This cannot be undone.'
        }
        disabled={rights?.newsRefusal !== '' || isDown}
        {...toButton(() => client.sendNews({ node }))}
      >
        Send news
      </button>
      {rights?.mayStop && (
        <button
          type="button"
          {...toButton(() => (isDown ? client.restartNode({ node }) : client.stopNode({ node })))}
        >
          {change ?? (isDown ? 'Restart' : 'Stop')}
        </button>
      )}
    </p>
  );
}

function describeChange({ stopping, restarting }: WatchedNodes, name: string): string | null {
  if (restarting.includes(name)) return 'Restarting…';
  return stopping.includes(name) ? 'Stopping…' : null;
}
