import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { GossipError } from '../base/errors/index.ts';

/** The range of ports. It ends where Linux begins to give ports to connections and to servers on port 0. */
const FIRST_PORT = 20_000;
const END_PORT = 32_768;
/** A block of this many ports belongs to the process that listens on the first of them. */
const BLOCK_SIZE = 32;

/** Free ports of 127.0.0.1. Neither a connection nor another claim gets them, even while no server listens on them. */
export interface PortClaim {
  readonly ports: readonly number[];
  /** The end of the process also releases them. */
  release(): void;
}

/**
 * Claims ports for servers whose addresses must be known before they start.
 *
 * @throws GossipError `failed` if there are too few
 */
export async function claimPorts(count: number): Promise<PortClaim> {
  const blockCount = (END_PORT - FIRST_PORT) / BLOCK_SIZE;
  const start = randomInt(blockCount);
  const locks: Server[] = [];
  const ports: number[] = [];

  function release(): void {
    for (const lock of locks.splice(0)) lock.close();
  }

  for (let offset = 0; offset < blockCount && ports.length < count; offset++) {
    const first = FIRST_PORT + ((start + offset) % blockCount) * BLOCK_SIZE;
    const lock = await tryToListen(first);
    if (lock === null) continue;
    locks.push(lock.unref());
    for (let port = first + 1; port < first + BLOCK_SIZE && ports.length < count; port++)
      if (await isFree(port)) ports.push(port);
  }
  if (ports.length === count) return { ports, release };
  release();
  throw new GossipError(
    'failed',
    `${count} ports from ${FIRST_PORT} to ${END_PORT - 1} are needed, but only ${ports.length} are free: stop the programs that listen on them`,
  );
}

async function isFree(port: number): Promise<boolean> {
  const server = await tryToListen(port);
  if (server !== null) await once(server.close(), 'close');
  return server !== null;
}

/** Returns null if the port is taken. */
async function tryToListen(port: number): Promise<Server | null> {
  const server = createServer((socket) => socket.destroy());
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
  } catch (error) {
    // Windows reports the ports that Hyper-V reserves as EACCES.
    if (['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code!)) return null;
    throw error;
  }
  return server;
}
