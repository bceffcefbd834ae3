/*
 * The program behind bin/deno-serve.ts. STRATEGY_DIR needs --allow-read, and NODE_EXTRA_CA_CERTS --allow-sys. SIGINT,
 * SIGTERM and StopApplication finish the exchanges in flight, and exit with 0.
 */
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { GossipError } from '../base/errors/index.ts';
import { rejectManualPeriod } from './clock/period.ts';
import { readProgramOptions } from './environment.ts';
import { createNodePlatform } from './node-platform.ts';
import type { EmbeddedNode } from './options.ts';
import { createService } from './service.ts';

/** How long the last responses may take before the process exits, in milliseconds. */
const DRAIN_DEADLINE = 2000;

/** The responses that Deno has not sent completely. */
const pending = new Set<Promise<unknown>>();

const service = await start().catch((error) => {
  if (!(error instanceof GossipError)) throw error;
  console.error(`gossip: ${error.message}`);
  process.exit(2);
});

async function start(): Promise<EmbeddedNode> {
  // `deno serve --port` sets the port.
  const options = readProgramOptions(process.env, ['GRPC_PORT']);
  rejectManualPeriod(options);
  const service = await createService({ ...options, onStop: stop }, createNodePlatform());
  process.on('SIGINT', stop).on('SIGTERM', stop);
  return service;
}

async function stop(): Promise<never> {
  await service.close();
  await Promise.race([Promise.all(pending), sleep(DRAIN_DEADLINE)]);
  process.exit(0);
}

export default {
  fetch(request: Request, info?: { readonly completed: Promise<void> }): Promise<Response> {
    const forget = (): boolean => pending.delete(sent);
    const sent = Promise.resolve(info?.completed).then(forget, forget);
    pending.add(sent);
    return service.fetch(request);
  },
};
