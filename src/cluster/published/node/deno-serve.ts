/*
 * `deno serve --port 50051 src/cluster/published/node/deno-serve.ts` serves the node that the environment variables
 * describe, as a fetch handler. As with `gossip node`, StopApplication exits the process.
 */
import process from 'node:process';
import { fetchHandler } from '../../http/connect/index.ts';
import { jsonLog } from '../../http/index.ts';
import { readNodeEnvironment } from './environment.ts';
import { hostWithPeers } from './serve-node.ts';
import { publishedSite } from './site.ts';

/**
 * How long to wait before exiting, so that the response to StopApplication can be sent, in milliseconds. No event
 * signals that it has been sent.
 */
const EXIT_DELAY_MS = 200;

const { host, peers } = await hostWithPeers(readNodeEnvironment(process.env), { log: jsonLog });

async function stop(): Promise<void> {
  await Promise.all([host.stop(), peers.close()]);
  setTimeout(() => process.exit(0), EXIT_DELAY_MS);
}

export default { fetch: fetchHandler(publishedSite(host, () => void stop())) };
