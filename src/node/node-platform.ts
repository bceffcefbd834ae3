import { openStateFile } from '../member/saved/state-file.ts';
import { metricsText } from '../server/telemetry/metrics.ts';
import type { ClientCredentials } from '../server/tls/credentials.ts';
import { openIsolatedStrategies } from '../strategies/files/strategy-files.ts';
import { createPost } from '../transport/node-post.ts';
import type { SocketBudget } from '../transport/tcp/budget.ts';
import { createTcpTransport, resolveSeed } from '../transport/tcp/tcp.ts';
import type { Platform } from './open-node.ts';

/**
 * Creates the platform of Node and Deno: TCP, folders of strategies, and metrics.
 *
 * @param credentials for calling neighbors over HTTPS
 */
export function createNodePlatform(
  credentials?: ClientCredentials,
  budget?: SocketBudget,
): Platform {
  const untrusted =
    credentials === undefined
      ? 'set NODE_EXTRA_CA_CERTS to a file with the certificate of its authority, and restart this node, which reads that file only once'
      : "add the certificate of its authority to this node's CA file, such as ca.pem";
  return {
    createTransport: (settings) => createTcpTransport(settings, budget),
    resolveSeed,
    openStateFile,
    postExchange: createPost(credentials, {
      untrusted,
      plain: 'write http:// instead of https://',
    }),
    openStrategies: ({ strategyDirectory }) =>
      openIsolatedStrategies(strategyDirectory ? [strategyDirectory] : []),
    formatMetrics: metricsText,
  };
}
