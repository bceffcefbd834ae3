import http from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import { createSecureContext } from 'node:tls';
import { type Endpoint, usesTls } from '../endpoint.ts';
import { createClientTlsOptions } from '../tls/client-options.ts';
import type { ClientCredentials } from '../tls/credentials.ts';

/**
 * How long a connection may be idle, in milliseconds. Servers commonly close one after 5 s, and a request that is sent
 * at that moment fails.
 */
const IDLE_TIMEOUT_MS = 3000;

/** The options of a request that an agent of `createAgent` understands. */
export interface AgentRequest extends http.RequestOptions {
  /** Opens the TCP connection if the pool has none, in place of `net.connect`. */
  readonly openSocket?: () => Promise<Socket>;
}

/** Creates a pool of HTTP/1.1 connections to one server. Idle connections do not keep the process alive. */
export function createAgent(endpoint: Endpoint, credentials?: ClientCredentials): http.Agent {
  const options = { keepAlive: true, timeout: IDLE_TIMEOUT_MS };
  if (!usesTls(endpoint, credentials)) return allowOpenSocket(new http.Agent(options));
  const { checkServerIdentity, ...pem } = createClientTlsOptions(endpoint, credentials);
  // Without a shared context, each connection would parse all trusted certificates again.
  const secureContext = credentials && createSecureContext(pem);
  return allowOpenSocket(new https.Agent({ ...options, checkServerIdentity, secureContext }));
}

function allowOpenSocket(agent: http.Agent): http.Agent {
  const create = agent.createConnection.bind(agent);
  agent.createConnection = (options: AgentRequest, done) => {
    if (options.openSocket === undefined) return create(options, done);
    const addTls = (socket: Socket) => create({ ...options, socket } as AgentRequest)!;
    options
      .openSocket()
      .then((socket) => (agent instanceof https.Agent ? addTls(socket) : socket))
      .then((socket) => done!(null, socket), done as (error: Error) => void);
    return undefined;
  };
  return agent;
}
