import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * Returns free ports of 127.0.0.1, for servers whose addresses must be known before they start. The ports are below
 * those that systems give to connections and to servers on port 0, so these cannot take them in the meantime. They are
 * adjacent where possible, which makes it unlikely that two callers get the same one.
 */
export async function findFreePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = randomInt(20_000, 30_000); ports.length < count; port++) {
    const server = createServer().listen(port, '127.0.0.1');
    try {
      await once(server, 'listening');
    } catch (error) {
      // Windows reports the ports that Hyper-V reserves as EACCES.
      if (['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code!)) continue;
      throw error;
    }
    server.close();
    await once(server, 'close');
    ports.push(port);
  }
  return ports;
}
