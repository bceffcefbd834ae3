/** Executes for a long time: `npm run bench -- --soak [minutes] [--share cores]`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { deriveKey, sequence } from '../src/base/random/index.ts';
import { createProcessExecutor } from '../src/hosts/executor/process-executor.ts';
import { processorTime } from '../src/runner/processes/activity.ts';
import { type Figures, figuresOf } from '../testing/process-figures.ts';
import { collectGarbage } from './collect-garbage.ts';
import { type MeasuredHosts, startMeasured } from './measured-hosts.ts';
import { type AtRest, report } from './soak/report.ts';
import { createRuns, type Runs } from './soak/runs.ts';
import { createWatchers } from './soak/watchers.ts';
import { benchGraph } from './workload.ts';

const NODES = 100;
const NODES_PER_HOST = 5;
const PROCESSES = 4;
/** Interval between new watchers, and their maximum stay, in milliseconds. */
const BETWEEN_WATCHERS = 1000;
const LONGEST_STAY = 20_000;
/** Interval between measurements of processes, in milliseconds. */
const BETWEEN_SAMPLES = 10_000;
/** Maximum idle time of connections without calls, and of a pause, in milliseconds. */
const KEEP_ALIVE = 10_000;
const PAUSE = 100;
/** Clock ticks per second in /proc. */
const TICKS = 100;
/**
 * Executes run after run on processes while watchers connect and disconnect. Prints the memory of each process every ten
 * seconds.
 *
 * @param share average number of cores to use; Infinity: all
 * @throws Error if memory or open descriptors grow, or if a run differs from the one in memory
 */
export async function soak(minutes: number, share: number): Promise<void> {
  let hosts: MeasuredHosts | null = null;
  const executor = createProcessExecutor({
    nodesPerHost: NODES_PER_HOST,
    processes: PROCESSES,
    runsAtOnce: null,
    retries: 0,
    notice: console.log,
    async start(count, signal) {
      hosts = await startMeasured(count, signal);
      return hosts;
    },
  });
  try {
    const runs = createRuns(executor, benchGraph(NODES));
    await runs.run();
    const isFlat = await soakHosts(hosts!, runs, minutes * 60_000, share);
    if (!isFlat) throw new Error('what is not flat grows');
  } finally {
    await executor.close();
  }
}

async function soakHosts(
  hosts: MeasuredHosts,
  runs: Runs,
  duration: number,
  share: number,
): Promise<boolean> {
  const pids = [...hosts.pids, process.pid];
  const begin = performance.now();
  const elapsed = () => performance.now() - begin;
  const used = secondsOf(pids);
  const before = pids.map(figuresOf);
  const samples: (readonly Figures[])[] = [];
  const rests: AtRest[][] = [];
  /** Memory the last time that the same simulation ran. */
  const rest = async () => {
    await runs.run(0);
    const heaps = await Promise.all([...hosts.pids.map(hosts.heapOf), collectGarbage()]);
    rests.push(pids.map((pid, index) => ({ heap: heaps[index], own: figuresOf(pid).own })));
  };
  const watchers = createWatchers(hosts.token);
  const draw = sequence(deriveKey([1]));
  let isOver = false;

  /** Calls a function at a fixed interval in milliseconds. */
  const every = async (period: number, act: () => Promise<unknown>) => {
    for (let next = 0; next < duration && !isOver; next += period) {
      await act();
      await sleep(Math.max(0, next + period - elapsed()));
    }
  };
  const come = async () => {
    const { client } = hosts.remotes[Math.floor(draw() * PROCESSES)];
    watchers.come(client.address, draw() * LONGEST_STAY);
  };
  const inspect = async () => {
    samples.push(pids.map(figuresOf));
    print(elapsed(), samples[samples.length - 1], runs.count, watchers.count);
  };
  const simulate = async () => {
    while (elapsed() < duration) {
      if (rests.length < 2 && elapsed() >= (duration / 4) * (rests.length + 1)) await rest();
      else if (secondsOf(pids) - used > (share * elapsed()) / 1000) await sleep(PAUSE);
      else await runs.run();
    }
  };

  try {
    await Promise.all([simulate(), every(BETWEEN_SAMPLES, inspect), every(BETWEEN_WATCHERS, come)]);
  } finally {
    isOver = true;
  }
  await watchers.gone();
  await sleep(KEEP_ALIVE);
  await rest();
  const after = pids.map(figuresOf);
  const cores = ((secondsOf(pids) - used) / elapsed()) * 1000;
  console.log(
    `${runs.count} runs, all as in memory; ${watchers.count.came} watchers saw ${watchers.count.rounds} rounds; ${cores.toFixed(2)} cores`,
  );
  return report(
    pids.map((_, index) => ({
      name: index < PROCESSES ? `hosts ${index + 1}` : 'runner',
      memory: samples.map((figures) => figures[index].memory),
      atRest: rests.map((moment) => moment[index]),
      descriptors: [before[index].descriptors, after[index].descriptors],
    })),
  );
}

/** Returns the CPU time of processes so far, in seconds. */
function secondsOf(pids: readonly number[]): number {
  return pids.reduce((ticks, pid) => ticks + processorTime(pid), 0) / TICKS;
}

function print(
  milliseconds: number,
  figures: readonly Figures[],
  runs: number,
  watchers: { readonly present: number; readonly rounds: number },
): void {
  const processes = figures.map(({ memory, descriptors, sockets }) =>
    `${(memory / 2 ** 20).toFixed(1)} MB ${sockets}/${descriptors}`.padStart(17),
  );
  console.log(
    `${(milliseconds / 1000).toFixed(0).padStart(6)} s${String(runs).padStart(8)} runs${String(watchers.present).padStart(4)} watchers ${processes.join('')}`,
  );
}
