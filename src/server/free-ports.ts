import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { GossipError } from '../base/errors/index.ts';

/** The range of ports. It ends where Linux begins to give ports to connections and to servers on port 0. */
const FIRST_PORT = 20_000;
const END_PORT = 32_768;

/**
 * Returns free ports of 127.0.0.1, for servers whose addresses must be known before they start. No connection can take
 * them in the meantime. They are adjacent where possible, which makes it unlikely that two callers get the same one.
 *
 * @throws GossipError `failed` if there are too few
 */
export async function findFreePorts(count: number): Promise<number[]> {
  const size = END_PORT - FIRST_PORT;
  const start = randomInt(size);
  const ports: number[] = [];
  for (let offset = 0; offset < size && ports.length < count; offset++) {
    const port = FIRST_PORT + ((start + offset) % size);
    if (await isFree(port)) ports.push(port);
  }
  if (ports.length === count) return ports;
  throw new GossipError(
    'failed',
    `${count} ports from ${FIRST_PORT} to ${END_PORT - 1} are needed, but only ${ports.length} are free: stop the programs that listen on them`,
  );
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    // Windows reports the ports that Hyper-V reserves as EACCES.
    if (['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code!)) return false;
    throw error;
  }
  server.close();
  await once(server, 'close');
  return true;
}
