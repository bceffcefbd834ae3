/** Measures the CPU time of a seed that many members join at once, over real sockets on loopback. */
import { setTimeout as sleep } from 'node:timers/promises';
import { readCpuTime } from '../../testing/process-figures.ts';
import type { Status, System } from './cluster.ts';
import { type Program, startProgram } from './program.ts';

export const JOINERS = 256;
/** With the default, the turns of the joiners alone would take more than two cores. */
export const JOINER_PERIOD = '10s';
const HOST = '127.79.0.1';
const SEED_PORT = 7000;
const PATIENCE_MS = 300_000;

async function untilKnown(groups: Program[], count: number): Promise<void> {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(500)) {
    const statuses = await Promise.all(groups.map(({ ask }) => ask<Status>('status none')));
    if (statuses.every(({ known }) => known === count)) return;
  }
  throw new Error(`the ${count} members have not all joined`);
}

/** Returns the milliseconds of CPU until all know each other. Two processes hold the joiners. */
export async function measureSeed({ command }: System): Promise<number> {
  const start = (offset: number, count: number, period: string): Program =>
    startProgram([...command, `${SEED_PORT}`, `${SEED_PORT + offset}`, `${count}`, HOST, period]);
  const seed = start(0, 1, '1s');
  const groups = [seed];
  try {
    await untilKnown(groups, 1);
    const before = readCpuTime(seed.child.pid!);
    for (const offset of [1, 1 + JOINERS / 2])
      groups.push(start(offset, JOINERS / 2, JOINER_PERIOD));
    await untilKnown(groups, 1 + JOINERS);
    return readCpuTime(seed.child.pid!) - before;
  } finally {
    for (const { child } of groups) child.kill('SIGKILL');
  }
}
