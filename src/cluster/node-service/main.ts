/*
 * The program of `deno task serve`: the handler of deno-serve.ts on GRPC_PORT, which `deno serve` cannot read. It does
 * not use serve-node.ts, because Deno's node:http2 can crash when a client leaves (github.com/denoland/deno/issues/36788).
 */
import process from 'node:process';
import { jsonLog } from '../http/log.ts';
import handler, { options, service } from './deno-serve.ts';
import { resolveOptions } from './settings.ts';
import { findCallerHost } from './tcp.ts';

declare const Deno: {
  serve(
    options: { hostname?: string; port: number; onListen(address: { port: number }): void },
    fetch: typeof handler.fetch,
  ): unknown;
};

try {
  Deno.serve(
    {
      hostname: findCallerHost(resolveOptions(options)),
      port: options.port,
      onListen: ({ port }) =>
        jsonLog('listening', { node: options.name, port, peerPort: service.peerPort }),
    },
    handler.fetch,
  );
} catch (error) {
  console.error(
    `gossip: cannot listen on port ${options.port}: ${(error as Error).message}; choose another port (GRPC_PORT)`,
  );
  process.exit(2);
}
