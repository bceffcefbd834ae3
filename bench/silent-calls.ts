/**
 * node bench/silent-calls.ts: opens 80,000 calls without a message and without a token to a host and to the page. Exits
 * with 1 if health checks take longer than a second in the meantime, or if a server uses more than 512 MB. Linux only.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { Health } from '../src/base/gen/grpc/health/v1/health_pb.ts';
import { createCaller } from '../src/server/caller.ts';
import { freePort } from '../src/server/free-port.fixture.ts';
import { openSilentCalls } from '../src/server/http/silent-calls.fixture.ts';
import { figuresOf } from '../testing/process-figures.ts';

const CALLS = 80_000;
const PER_CONNECTION = 256;
/** How long the calls stay open, in milliseconds. */
const SIEGE = 10_000;
/** Limits for the response time in milliseconds and for the memory in bytes. */
const LONGEST = 1000;
const LARGEST = 512e6;
const SERVERS = {
  host: { args: ['host', '--peer-port', '0'], path: '/gossip.v1.HostService/Configure' },
  page: { args: ['serve'], path: '/gossip.v1.SimulationService/StartSimulations' },
};

if (isMainThread) {
  for (const [name, server] of Object.entries(SERVERS)) await besiege(name, server);
} else {
  openSilentCalls(workerData.port, workerData.path, CALLS, PER_CONNECTION);
}

async function besiege(name: string, { args, path }: { args: string[]; path: string }) {
  const port = await freePort();
  const program = fileURLToPath(new URL('../bin/gossip.js', import.meta.url));
  const command = [program, ...args, '--port', `${port}`];
  const env = { ...process.env, GOSSIP_TOKEN: '0123456789abcdef' };
  const child = spawn(process.execPath, command, { env, stdio: 'ignore' });
  try {
    while (!(await waitFor(port).catch(() => null))) await sleep(100);
    const strangers = new Worker(new URL(import.meta.url), { workerData: { port, path } });
    const end = performance.now() + SIEGE;
    let longest = 0;
    let memory = 0;
    while (performance.now() < end) {
      longest = Math.max(longest, await waitFor(port));
      memory = Math.max(memory, figuresOf(child.pid!).memory);
      await sleep(10);
    }
    await strangers.terminate();
    console.log(
      `${name}: answered within ${longest.toFixed(0)} ms, ${(memory / 1e6).toFixed(0)} MB`,
    );
    if (longest > LONGEST || memory > LARGEST) process.exitCode = 1;
  } finally {
    child.kill();
    await once(child, 'exit');
  }
}

/** Returns the time of a health check over a new connection, in milliseconds. */
async function waitFor(port: number): Promise<number> {
  const begin = performance.now();
  const settings = { peerDescription: 'the server', deadline: 60_000 };
  const { unary, close } = createCaller(`127.0.0.1:${port}`, settings);
  await unary(Health.method.check)({}).finally(close);
  return performance.now() - begin;
}
