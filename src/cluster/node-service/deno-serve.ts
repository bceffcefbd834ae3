/*
 * Exposes a node as a fetch handler for Deno. The node is configured through environment variables. Start it with
 * `deno serve --port 50051 src/cluster/node-service/deno-serve.ts`. As with `gossip node`, the StopApplication RPC
 * exits the process.
 */
import process from 'node:process';
import { fetchHandler } from '../http/connect/index.ts';
import { jsonLog } from '../http/index.ts';
import { readNodeEnvironment } from './environment.ts';
import { hostWithPeers } from './serve-node.ts';
import { publishedSite } from './site.ts';

/**
 * How long to wait before exiting, in milliseconds, so that the response to StopApplication can be sent. A fixed delay
 * is needed because no event signals that the response has been sent.
 */
const EXIT_DELAY_MS = 200;

const { host, peers } = await hostWithPeers(readNodeEnvironment(process.env), { log: jsonLog });

async function stop(): Promise<void> {
  await Promise.all([host.stop(), peers.close()]);
  setTimeout(() => process.exit(0), EXIT_DELAY_MS);
}

export default { fetch: fetchHandler(publishedSite(host, () => void stop())) };
