import { createServer, type IncomingMessage } from 'node:http';
import { setting } from '../../base/errors/index.ts';
import { type Listening, listenOn } from '../listening.ts';
import type { Credentials } from '../tls/credentials.ts';
import { rejectForeignPage } from './gate/names.ts';
import { catchingErrors } from './handler.ts';
import { keepIdleConnections } from './idle-connections.ts';
import { type Page, textPage } from './pages.ts';
import { answerInOrder, limitPipelining } from './pipelining.ts';

/** A running server started by `servePages`. */
export interface ServedPages {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Starts an HTTP server that answers GET and HEAD requests for a fixed set of paths.
 *
 * @param credentials make it serve HTTPS
 * @throws GossipError `input` if the server cannot listen on the address
 */
export async function servePages(
  pages: Readonly<Record<string, (request: IncomingMessage) => Page | Promise<Page>>>,
  address: Listening,
  credentials?: Credentials,
): Promise<ServedPages> {
  const notFoundText = `not found; available paths: ${Object.keys(pages).join(', ')}\n`;
  const renderPage = (request: IncomingMessage) => {
    const { method, url = '', headers } = request;
    const names = { host: address.host, credentials };
    const rejection = rejectForeignPage(headers, names, 'use its IP address');
    if (rejection !== null) return textPage(`${rejection.message}\n`, 403);
    const [path] = url.split('?', 1);
    if (method !== 'GET' && method !== 'HEAD')
      return textPage('only GET and HEAD are allowed\n', 405);
    return Object.hasOwn(pages, path) ? pages[path](request) : textPage(notFoundText, 404);
  };
  const server = credentials
    ? (await import('node:https')).createServer(credentials)
    : createServer();
  keepIdleConnections(server);
  server.on(credentials ? 'secureConnection' : 'connection', limitPipelining);
  answerInOrder(
    server,
    catchingErrors(async (request, response) => {
      const { status, type, body } = await renderPage(request as IncomingMessage);
      response.writeHead(status, { 'Content-Type': type });
      response.end(body);
    }),
  );
  return {
    port: await listenOn(server, address, setting('port')),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
