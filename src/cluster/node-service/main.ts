/* The program of `deno task serve`: `gossip node` with few permissions. SIGINT and SIGTERM end it with 0. */
import process from 'node:process';
import { GossipError } from '../../base/errors/index.ts';
import { readNodeOptions } from './environment.ts';
import { serveNode } from './serve-node.ts';

try {
  const node = await serveNode(readNodeOptions(process.env));
  const signaled = new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));
  await Promise.race([node.stopped, signaled]);
  await node.stop();
  process.exit(0);
} catch (error) {
  if (!(error instanceof GossipError)) throw error;
  console.error(`gossip: ${error.message}`);
  process.exit(2);
}
