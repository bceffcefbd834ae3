import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { within } from '../../../server/within.fixture.ts';
import { createDirectoryStorage } from '../../../storage/directory.ts';
import { withPage } from './page.fixture.ts';
import { type Server, type ServerOptions, serveSimulations } from './server.ts';

/** The log and notices of a test server. */
export type LogLines = { readonly message: string; readonly fields: unknown }[];

/** For tests: starts a server with an empty results folder on a free port of 127.0.0.1, and stops it afterwards. */
export function withServer(
  options: Partial<ServerOptions>,
  use: (url: string, server: Server, lines: LogLines) => Promise<void>,
): Promise<void> {
  return within(
    'a server',
    withPage(async (page) => {
      const results = await mkdtemp(join(tmpdir(), 'gossip-served-'));
      const lines: LogLines = [];
      const server = await serveSimulations({
        storage: createDirectoryStorage(results),
        limits: { nodes: 0, runs: 0, atOnce: 1, waiting: 0 },
        results,
        environment: {},
        strategies: [],
        protocols: [],
        hosts: {
          addresses: [],
          identity: { token: '' },
          readOnlyReason: 'read-only',
          newsRefusal: 'no news',
          putRefusal: 'no puts',
        },
        notice: (text) => lines.push({ message: text, fields: {} }),
        host: '127.0.0.1',
        port: 0,
        publicUrls: [],
        token: null,
        allowStart: false,
        page,
        log: (message, fields) => lines.push({ message, fields }),
        ...options,
      });
      try {
        await use(`http://127.0.0.1:${server.port}`, server, lines);
      } finally {
        await server.stop(2000);
        await rm(results, { recursive: true, force: true });
      }
    }),
  );
}
