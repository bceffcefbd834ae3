/** Keeps a second process from a file. The lock is the name of a local socket, so it ends with its process. */
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { stat } from 'node:fs/promises';
import { createServer } from 'node:net';
import { basename, dirname } from 'node:path';
import process from 'node:process';

/** Only these systems have such names outside the file system. */
const PREFIXES: Partial<Record<NodeJS.Platform, string>> = { linux: '\0', win32: '\\\\.\\pipe\\' };

/** Resolves to a function that unlocks, or to null if another node has the lock. Where it cannot lock, it succeeds. */
export async function lockFile(path: string): Promise<(() => void) | null> {
  const prefix = PREFIXES[process.platform];
  if (prefix === undefined) return () => {};
  // Two containers may have one path for different folders.
  const { dev, ino } = await stat(dirname(path), { bigint: true });
  const server = createServer((socket) => socket.destroy()).unref();
  try {
    server.listen(`${prefix}gossip-${hash('sha256', `${dev} ${ino} ${basename(path)}`)}`);
    await once(server, 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return null;
  }
  return () => void server.close();
}
