import { type Agent, request } from 'node:http';
import { openStateFile } from '../member/saved/state-file.ts';
import { usesTls } from '../server/endpoint.ts';
import { type AgentRequest, createAgent } from '../server/http/agent.ts';
import { lookUpAll, lookUpOrRecall } from '../server/lookup.ts';
import { metricsText } from '../server/telemetry/metrics.ts';
import { type ClientCredentials, followRenewals } from '../server/tls/credentials.ts';
import { openIsolatedStrategies } from '../strategies/files/strategy-files.ts';
import { EXCHANGE_PATH, type PostExchange } from '../transport/http.ts';
import type { SocketBudget } from '../transport/tcp/budget.ts';
import { connectTo } from '../transport/tcp/connect.ts';
import { createTcpTransport, resolveSeed } from '../transport/tcp/tcp.ts';
import { EXCHANGE_DEADLINE } from '../transport/transport.ts';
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
    openStateFile,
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
  return (neighbor, { body, headers, signal }, isSealed) =>
    new Promise((resolve, reject) => {
      const agents = currentAgents();
      const agent = agents.get(neighbor.url!) ?? createAgent(neighbor, credentials);
      agents.set(neighbor.url!, agent);
      const lookUp = isSealed ? lookUpOrRecall : lookUpAll;
      const openSocket = () => connectTo(neighbor, lookUp, EXCHANGE_DEADLINE, signal);
      const options: AgentRequest = { method: 'POST', headers, signal, agent, openSocket };
      const call = request(neighbor.url + EXCHANGE_PATH, options);
      let isSent = false;
      function send(): void {
        isSent = true;
        call.end(body);
      }
      call.on('socket', (socket) => {
        if (call.reusedSocket || !usesTls(neighbor)) send();
        else socket.once('secureConnect', send);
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
  return message;
}
