/** Measures the start of a node service from the package, beside a bare Node process with two listeners. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { median } from '../../src/base/statistics/summary.ts';
import type { Sample } from './node-sample.ts';

const STARTS = 10;
const VARIABLES = { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', GRPC_PORT: '0', PEER_PORT: '0' };
const BARE = `require('node:net').createServer().listen(0, '127.0.0.1', () =>
  require('node:http').createServer().listen(0, '127.0.0.1', () => console.error('"listening"')))`;

const built = new Set<string>();

/** Builds the package of a checkout, and starts its node and the bare process in turns. */
export async function measureStart(checkout: string): Promise<Sample> {
  const node = [join(checkout, 'dist/bin/gossip.js'), 'node'];
  if (!built.has(checkout)) {
    execFileSync(process.execPath, ['build.ts'], { cwd: checkout, stdio: 'inherit' });
    built.add(checkout);
    // Fills the compile cache.
    await timeStart(node);
  }
  const ours: number[] = [];
  const bare: number[] = [];
  for (let start = 0; start < STARTS; start++) {
    ours.push(await timeStart(node));
    bare.push(await timeStart(['--eval', BARE]));
  }
  const figures = {
    'CPU until it listens (ms)': median(ours),
    'the same for bare Node (ms)': median(bare),
    ratio: median(ours) / median(bare),
  };
  return { figures };
}

/** Returns the CPU time of a process until it logs that it listens, in milliseconds. */
async function timeStart(args: readonly string[]): Promise<number> {
  const child = spawn(process.execPath, args, { env: { ...process.env, ...VARIABLES } });
  const ended = once(child, 'exit');
  try {
    for await (const line of createInterface({ input: child.stderr })) {
      if (line.includes('"listening"')) return readExactCpuTime(child.pid!);
    }
    throw new Error(`node ${args.join(' ')} did not listen`);
  } finally {
    child.kill();
    await ended;
  }
}

/** Returns the CPU time of the threads of a process, in milliseconds. Ticks of 10 ms would be too coarse. */
function readExactCpuTime(pid: number): number {
  const nanoseconds = readdirSync(`/proc/${pid}/task`).map((thread) =>
    Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10),
  );
  return nanoseconds.reduce((sum, time) => sum + time) / 1e6;
}
