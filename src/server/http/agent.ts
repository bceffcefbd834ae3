import http from 'node:http';
import https from 'node:https';
import { createSecureContext } from 'node:tls';
import { type Endpoint, usesTls } from '../endpoint.ts';
import { createClientTlsOptions } from '../tls/client-options.ts';
import type { ClientCredentials } from '../tls/credentials.ts';

/**
 * How long a connection may be idle, in milliseconds. Servers commonly close one after 5 s, and a request that is sent
 * at that moment fails.
 */
const IDLE_TIMEOUT_MS = 3000;

/** Creates a pool of HTTP/1.1 connections to one server. Idle connections do not keep the process alive. */
export function createAgent(endpoint: Endpoint, credentials?: ClientCredentials): http.Agent {
  const options = { keepAlive: true, timeout: IDLE_TIMEOUT_MS };
  if (!usesTls(endpoint, credentials)) return new http.Agent(options);
  const { checkServerIdentity, ...pem } = createClientTlsOptions(endpoint, credentials);
  // Without a shared context, each connection would parse all trusted certificates again.
  const secureContext = credentials && createSecureContext(pem);
  return new https.Agent({ ...options, checkServerIdentity, secureContext });
}
