/*
 * `deno serve --port 50051 src/cluster/published/node/deno-serve.ts` serves the node in the environment variables as a fetch handler.
 * StopApplication ends the process, like that of `gossip node`.
 */
import process from 'node:process';
import { fetchHandler } from '../../http/connect/index.ts';
import { jsonLog } from '../../http/index.ts';
import { readNodeEnvironment } from './environment.ts';
import { hostWithPeers } from './serve-node.ts';
import { publishedSite } from './site.ts';

/** Time for sending the response to StopApplication, in milliseconds. There is no event when it has been sent. */
const FAREWELL = 200;

const { host, peers } = await hostWithPeers(readNodeEnvironment(process.env), { log: jsonLog });

async function stop(): Promise<void> {
  await Promise.all([host.stop(), peers.close()]);
  setTimeout(() => process.exit(0), FAREWELL);
}

export default { fetch: fetchHandler(publishedSite(host, () => void stop())) };
