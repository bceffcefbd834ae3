/** Implements gossip.v1.ClusterService. The gate has checked the caller's token, if the server has one. */
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { errorText, GossipError, render } from '../../../base/errors/index.ts';
import type { ClusterService } from '../../../base/gen/gossip/v1/cluster_pb.ts';
import type { Supervisor } from '../../../runner/supervisor.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { Hosts } from './hosts.ts';
import { sendNews } from './send-news.ts';
import { failedPrecondition } from './stored/rpc-errors.ts';
import type { NodeChange } from './watched-nodes.ts';

/** Creates the handlers for the nodes that `hosts` watches. */
export function clusterHandlers(hosts: Hosts): ServiceImpl<typeof ClusterService> {
  function getSupervisor(): Supervisor {
    const { supervisor } = hosts.target();
    if (supervisor !== undefined) return supervisor;
    throw new ConnectError(
      'only the web UI of gossip cluster can stop and restart nodes',
      Code.PermissionDenied,
    );
  }

  function makeChange(change: NodeChange, make: () => Promise<void>): Promise<void> {
    return hosts
      .watched()
      .withNodes((poller) => poller.change(change, make))
      .catch(revealFailure);
  }

  return {
    getCluster() {
      const { newsRefusal, supervisor } = hosts.target();
      return { newsRefusal: newsRefusal ?? '', mayStop: supervisor !== undefined };
    },
    async sendNews({ node }, { signal }) {
      const { newsRefusal } = hosts.target();
      if (newsRefusal !== null) throw new ConnectError(newsRefusal, Code.PermissionDenied);
      const sent = hosts.watched().withNodes((poller) => sendNews(poller, node, signal));
      return { value: await sent.catch(revealFailure) };
    },
    async stopNode({ node }) {
      const supervisor = getSupervisor();
      await makeChange({ kind: 'stopping', name: node }, () => supervisor.stop(node));
      return {};
    },
    async restartNode({ node }) {
      const supervisor = getSupervisor();
      await makeChange({ kind: 'restarting', name: node }, async () => {
        await supervisor.restart(node);
        hosts.watched().retryNow();
      });
      return {};
    },
  };
}

/** The failure of a node is no internal error, whose text the server would hide. */
function revealFailure(error: unknown): never {
  if (!(error instanceof GossipError)) throw error;
  throw failedPrecondition(render(errorText(error), spellFlag));
}
