/* The program of `deno task serve`: `gossip node` with few permissions. SIGINT and SIGTERM end it with 0. */
import process from 'node:process';
import { GossipError, inputError } from '../base/errors/index.ts';
import { readServeOptions } from './environment.ts';
import { serveNodes } from './serve-nodes.ts';

try {
  // It ignores its arguments, but whoever asks for TLS must not get a server without it.
  if (process.argv.some((argument) => argument.startsWith('--tls-')))
    throw inputError('deno task serve has no flags: for TLS, use deno run -A bin/gossip.js node');
  const node = await serveNodes([readServeOptions(process.env)]);
  const signaled = new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));
  await Promise.race([node.stopped, signaled]);
  await node.stop();
  process.exit(0);
} catch (error) {
  if (!(error instanceof GossipError)) throw error;
  console.error(`gossip: ${error.message}`);
  process.exit(2);
}
