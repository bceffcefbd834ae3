/** Implements gossip.v1.ClusterService. The gate has checked the caller's token, if the server has one. */
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { errorText, GossipError, render } from '../../../base/errors/index.ts';
import type { ClusterService } from '../../../base/gen/gossip/v1/cluster_pb.ts';
import type { NodeClient } from '../../../node/client.ts';
import type { Supervisor } from '../../../runner/supervisor.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { getEntry, listEntries, writeEntry } from './entry-calls.ts';
import type { Hosts } from './hosts.ts';
import type { NodeChange } from './known-nodes.ts';
import { sendNews } from './node-calls.ts';
import { failedPrecondition } from './stored/rpc-errors.ts';
import type { NodePoller } from './watched-nodes.ts';

const NO_TOKEN =
  'visitors need a token to see entries: run gossip serve with a new secret in GOSSIP_TOKEN, such as the output of openssl rand -hex 16';

/**
 * Creates the handlers for the nodes that `hosts` watches.
 *
 * @param needsToken whether the gate asks callers for a token
 */
export function clusterHandlers(
  hosts: Hosts,
  needsToken: boolean,
): ServiceImpl<typeof ClusterService> {
  const listRefusal = needsToken ? null : NO_TOKEN;
  const findPutRefusal = (): string | null => listRefusal ?? hosts.target().putRefusal;

  function withNodes<T>(
    refusal: string | null,
    use: (poller: NodePoller) => Promise<T>,
  ): Promise<T> {
    if (refusal !== null) throw new ConnectError(refusal, Code.PermissionDenied);
    return hosts.watched().withNodes(use).catch(revealFailure);
  }

  async function write(
    place: { readonly node: string; readonly key: string },
    call: (client: NodeClient) => Promise<unknown>,
    signal: AbortSignal,
  ): Promise<object> {
    await withNodes(findPutRefusal(), (poller) => writeEntry(poller, place, call, signal));
    return {};
  }

  function getSupervisor(): Supervisor {
    const { supervisor } = hosts.target();
    if (supervisor !== undefined) return supervisor;
    throw new ConnectError(
      'only the web UI of gossip cluster can stop and restart nodes',
      Code.PermissionDenied,
    );
  }

  function makeChange(change: NodeChange, make: () => Promise<void>): Promise<void> {
    return withNodes(null, (poller) => poller.change(change, make));
  }

  return {
    getCluster() {
      const { newsRefusal, supervisor } = hosts.target();
      return {
        newsRefusal: newsRefusal ?? '',
        listRefusal: listRefusal ?? '',
        putRefusal: findPutRefusal() ?? '',
        mayStop: supervisor !== undefined,
      };
    },
    async sendNews({ node }, { signal }) {
      const { newsRefusal } = hosts.target();
      return { value: await withNodes(newsRefusal, (poller) => sendNews(poller, node, signal)) };
    },
    listEntries: (request, { signal }) =>
      withNodes(listRefusal, (poller) => listEntries(poller, request, signal)),
    getEntry: (request) => withNodes(listRefusal, (poller) => getEntry(poller, request)),
    putEntry: ({ node, key, value, ttl }, { signal }) =>
      write({ node, key }, (client) => client.put({ key, value, ttl }), signal),
    deleteEntry: ({ node, key }, { signal }) =>
      write({ node, key }, (client) => client.delete({ key }), signal),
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
