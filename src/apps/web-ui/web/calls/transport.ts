import type { Transport } from '@connectrpc/connect';
import { createGrpcWebTransport } from '@connectrpc/connect-web';
import { sendToken } from './token.ts';

/** Creates a transport to the server that the web UI was loaded from. */
export function createServerTransport(): Transport {
  return createGrpcWebTransport({
    baseUrl: new URL('.', location.href).href,
    interceptors: [sendToken],
  });
}
