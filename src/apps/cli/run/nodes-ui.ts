/** The web UI that `--keep` and `gossip cluster` serve for their local node services. */
import { randomBytes } from 'node:crypto';
import { errorText, type Message, msg } from '../../../base/errors/index.ts';
import { jsonLog } from '../../../base/log.ts';
import { labelOf } from '../../../graph/index.ts';
import type { NodeClient } from '../../../node/client.ts';
import type { LocalNodes } from '../../../runner/local-nodes.ts';
import { nameNodes } from '../../../runner/node-variables.ts';
import type { Supervisor } from '../../../runner/supervisor.ts';
import type { CodeFolders } from '../../../simulator/plugins/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { type NodeRights, pageFolder, serveSimulations } from '../../web-ui/server/index.ts';

/** A running web UI. */
export interface NodesUi {
  /** Opens the view Nodes. Its fragment has the token that every visitor needs. */
  readonly url: string;
  /** Returns the same nodes, which the web UI follows from graph to graph without changing them. */
  watch(provider: LocalNodes): LocalNodes;
  /** Shows the current nodes, which visitors may step. */
  show(provider: LocalNodes): void;
  /** Shows nodes that take their own turns. Visitors may send them news, put entries, and stop and restart them. */
  showCluster(provider: LocalNodes, supervisor: Supervisor): void;
  stop(): Promise<void>;
}

/** What the web UI shows besides the nodes. */
export interface ResultsAndCode extends CodeFolders {
  /** The folder or bucket of `storage`, as the user gave it. */
  readonly results: string;
  readonly storage: Storage;
}

const HOST = '127.0.0.1';
const WHILE_RUNNING: NodeRights = {
  readOnlyReason: 'the simulation is running: you can step the nodes once its runs are done',
  newsRefusal: 'these nodes do not take their own turns: to send news, run gossip cluster',
  putRefusal: 'these nodes do not take their own turns: to put entries, run gossip cluster',
};
const ON_CLOCKS: NodeRights = {
  readOnlyReason: 'these nodes take their own turns',
  newsRefusal: null,
  putRefusal: null,
};
/** Maximum time for a graceful shutdown, in milliseconds. */
const STOP_DEADLINE_MS = 500;

/**
 * Serves the web UI on a free port. If that fails, says why and returns null, because the nodes do not depend on it.
 *
 * @param command how that message names the flag or command that wants the web UI
 */
export async function serveNodesUi(
  shown: ResultsAndCode,
  notice: (text: Message) => void,
  command = '--keep',
): Promise<NodesUi | null> {
  // The nodes have another token, which would let a visitor make any call to them.
  const token = randomBytes(16).toString('hex');
  const server = await pageFolder(notice)
    .then((page) =>
      serveSimulations({
        ...shown,
        environment: process.env,
        limits: { nodes: 0, runs: 0, waiting: 0, atOnce: 1 },
        hosts: { addresses: [], identity: { token: '' }, ...WHILE_RUNNING },
        notice,
        host: HOST,
        port: 0,
        publicUrls: [],
        token,
        allowStart: false,
        page,
        log: jsonLog,
      }),
    )
    .catch((error) => notice(msg`${command} continues without the web UI: ${errorText(error)}`));
  if (!server) return null;
  const url = `http://${HOST}:${server.port}/#/hosts?token=${token}`;
  let isAnnounced = false;

  const show = (provider: LocalNodes, rights: NodeRights): void => {
    const { nodes, token, origin } = provider.current();
    const { graph } = origin.graph.source;
    const labels = new Map(nameNodes(graph).map((name, node) => [name, labelOf(graph, node)]));
    const states = new Map(nodes.map(({ address, state }) => [address, state]));
    const share = rights === WHILE_RUNNING ? withRunnersDeadline : (client: NodeClient) => client;
    const clients = new Map(nodes.map(({ address, client }) => [address, share(client)]));
    server.setHosts({
      addresses: [...clients.keys()],
      clients,
      started: { labels, states },
      identity: { token },
      ...rights,
    });
  };

  return {
    url,
    watch: (provider) => ({
      ...provider,
      async connect(...request) {
        // The nodes that are about to be replaced would otherwise appear as down.
        server.setHosts(null);
        const nodes = await provider.connect(...request);
        show(provider, WHILE_RUNNING);
        if (!isAnnounced) notice(`watch the nodes at ${url}`);
        isAnnounced = true;
        return nodes;
      },
    }),
    show: (provider) => show(provider, { ...WHILE_RUNNING, readOnlyReason: null }),
    showCluster: (provider, supervisor) => show(provider, { ...ON_CLOCKS, supervisor }),
    stop: () => server.stop(STOP_DEADLINE_MS),
  };
}

/** The web UI's shorter deadline could end the stream that a run uses. */
function withRunnersDeadline(client: NodeClient): NodeClient {
  return { ...client, inspectNode: (request) => client.inspectNode(request) };
}
