import { type Agent, request } from 'node:http';
import { openStrategies } from '../../simulation/plugins/index.ts';
import { createAgent } from '../http/agent.ts';
import { metricsText } from '../telemetry/metrics.ts';
import type { ClientCredentials } from '../tls/credentials.ts';
import { type Endpoint, usesTls } from '../transport/endpoint.ts';
import { EXCHANGE_PATH, type PostExchange } from './http.ts';
import type { Platform } from './open-node.ts';
import { createTcpTransport } from './tcp.ts';

/**
 * Creates the platform of Node and Deno: TCP, folders of strategies, and metrics.
 *
 * @param credentials for calling neighbors over HTTPS
 */
export function createNodePlatform(credentials?: ClientCredentials): Platform {
  return {
    createTransport: createTcpTransport,
    postExchange: createPost(credentials),
    openStrategies: ({ strategyDirectory }) =>
      openStrategies(strategyDirectory ? [strategyDirectory] : []),
    formatMetrics: metricsText,
  };
}

/** Unlike `fetch`, node:http can present a certificate, and shows whether a connection was made. */
function createPost(credentials?: ClientCredentials): PostExchange {
  const agents = new Map<Endpoint, Agent>();
  return (neighbor, { body, ...options }) =>
    new Promise((resolve, reject) => {
      const agent = agents.get(neighbor) ?? createAgent(neighbor, credentials);
      agents.set(neighbor, agent);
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
        // The error has no message if the host has several addresses.
        else resolve({ unsent: error.message || `${error.code}` });
      });
    });
}
