import { type Agent, request } from 'node:http';
import { usesTls } from '../server/endpoint.ts';
import { createAgent } from '../server/http/agent.ts';
import { metricsText } from '../server/telemetry/metrics.ts';
import { type ClientCredentials, followRenewals } from '../server/tls/credentials.ts';
import { openIsolatedStrategies } from '../strategies/files/strategy-files.ts';
import { EXCHANGE_PATH, type PostExchange } from '../transport/http.ts';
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
  return {
    createTransport: (settings) => createTcpTransport(settings, budget),
    resolveSeed,
    postExchange: createPost(credentials),
    openStrategies: ({ strategyDirectory }) =>
      openIsolatedStrategies(strategyDirectory ? [strategyDirectory] : []),
    formatMetrics: metricsText,
  };
}

/** Unlike `fetch`, node:http can present a certificate, and shows whether a connection was made. */
function createPost(credentials?: ClientCredentials): PostExchange {
  // An agent keeps the credentials that it was created with. The connections of earlier agents close when idle.
  const currentAgents = followRenewals<object, Map<string, Agent>>(
    credentials ?? {},
    () => new Map(),
  );
  return (neighbor, { body, ...options }) =>
    new Promise((resolve, reject) => {
      const agents = currentAgents();
      const agent = agents.get(neighbor.url!) ?? createAgent(neighbor, credentials);
      agents.set(neighbor.url!, agent);
      const call = request(neighbor.url + EXCHANGE_PATH, { ...options, method: 'POST', agent });
      let isSent = false;
      function send(): void {
        isSent = true;
        call.end(body);
      }
      call.on('socket', (socket) => {
        if (call.reusedSocket) send();
        else socket.once(usesTls(neighbor) ? 'secureConnect' : 'connect', send);
      });
      call.on('response', (response) => resolve({ status: response.statusCode!, body: response }));
      call.on('error', (error: NodeJS.ErrnoException) => {
        if (isSent) reject(error);
        else resolve({ unsent: explainConnectionError(error, credentials) });
      });
    });
}

function explainConnectionError(
  { message, code = '' }: NodeJS.ErrnoException,
  credentials?: ClientCredentials,
): string {
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER')
    return 'it does not use TLS: write http:// instead of https://';
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(code)) {
    const fix =
      credentials === undefined
        ? 'set NODE_EXTRA_CA_CERTS to a file with the certificate of its authority, and restart this node, which reads that file only once'
        : "add the certificate of its authority to this node's CA file, such as ca.pem";
    return `its certificate cannot be verified (${code}): ${fix}`;
  }
  // The error has no message if the host has several addresses.
  return message || code;
}
