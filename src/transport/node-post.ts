import { type Agent, request } from 'node:http';
import { usesTls } from '../server/endpoint.ts';
import { type AgentRequest, createAgent } from '../server/http/agent.ts';
import { lookUpAll, lookUpOrRecall } from '../server/lookup.ts';
import { type ClientCredentials, followRenewals } from '../server/tls/credentials.ts';
import type { Post } from './http.ts';
import { connectTo } from './tcp/connect.ts';
import { EXCHANGE_DEADLINE } from './transport.ts';

/** What to do about a server whose certificate is not trusted, and about one that has no TLS. */
type TlsAdvice = Readonly<Record<'untrusted' | 'plain', string>>;

/** Posts with node:http. Unlike `fetch`, that can present a certificate, and shows whether a connection was made. */
export function createPost(credentials: ClientCredentials | undefined, advice: TlsAdvice): Post {
  // An agent keeps the credentials that it was created with. The connections of earlier agents close when idle.
  const currentAgents = followRenewals<object, Map<string, Agent>>(
    credentials ?? {},
    () => new Map(),
  );
  return (server, { path, body, headers, signal }, isSealed) =>
    new Promise((resolve, reject) => {
      const agents = currentAgents();
      const agent = agents.get(server.url!) ?? createAgent(server, credentials);
      agents.set(server.url!, agent);
      const lookUp = isSealed ? lookUpOrRecall : lookUpAll;
      const openSocket = () => connectTo(server, lookUp, EXCHANGE_DEADLINE, signal);
      const options: AgentRequest = { method: 'POST', headers, signal, agent, openSocket };
      const call = request(server.url + path, options);
      let isSent = false;
      function send(): void {
        isSent = true;
        call.end(body);
      }
      call.on('socket', (socket) => {
        if (call.reusedSocket || !usesTls(server)) send();
        else socket.once('secureConnect', send);
      });
      call.on('response', (response) => resolve({ status: response.statusCode!, body: response }));
      call.on('error', (error: NodeJS.ErrnoException) => {
        if (isSent) reject(error);
        else resolve({ unsent: explainConnectionError(error, advice) });
      });
    });
}

function explainConnectionError(
  { message, code = '' }: NodeJS.ErrnoException,
  advice: TlsAdvice,
): string {
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER') return `it does not use TLS: ${advice.plain}`;
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(code))
    return `its certificate cannot be verified (${code}): ${advice.untrusted}`;
  return message;
}
