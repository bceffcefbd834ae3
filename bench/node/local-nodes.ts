/** Measures whole commands of `gossip run --deployment node-services`, on Linux. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { childrenOf } from '../../src/hosts/executor/processes.fixture.ts';
import { readChildrenCpuTime, readCpuTime, readPss } from '../../testing/process-figures.ts';
import { measureEcho } from './echo.ts';
import type { Sample } from './node-sample.ts';

const ROOT = join(import.meta.dirname!, '../..');
const DATA = process.env.GOSSIP_DATA ?? join(ROOT, '../shared');
const KARATE_ALGORITHMS = 'default,default_memory,community_based,betweenness_weighted';
const POLL_INTERVAL_MS = 200;

/** What a command has used until a run was stored. */
interface Mark {
  /** The rounds of all runs so far. */
  readonly rounds: number;
  readonly cpuMs: number;
}

/** Measures four algorithms on karate, with 10 runs each. */
export async function measureKarate(checkout: string, flags: readonly string[]): Promise<Sample> {
  const graph = join(ROOT, 'examples/karate.yaml');
  const args = [graph, '--algorithm', KARATE_ALGORITHMS, '--repetitions', '10', ...flags];
  const { results, figures } = await measureCommand(checkout, args);
  return { results, figures };
}

/** Measures 5 runs on a published graph of 1,000 nodes, in one process. A round includes its share of each run's end. */
export async function measureGnutella(checkout: string, algorithm: string): Promise<Sample> {
  const graph = join(DATA, 'published/graphs/gnutella-n1000-0.yaml');
  const args = [graph, '--algorithm', algorithm, '--repetitions', '5', '--nodes-per-host', '1000'];
  const { results, figures, marks } = await measureCommand(checkout, args);
  // The first run includes the start, and the nodes are gone when the last is stored.
  const first = marks[0];
  const last = marks.findLast((_, index) => index < 4)!;
  const round = (last.cpuMs - first.cpuMs) / (last.rounds - first.rounds);
  const echo = await measureEcho(1000);
  return {
    results,
    figures: {
      ...figures,
      'CPU for a round (ms)': round,
      'CPU for its bare echo (ms)': echo,
      'round / echo': round / echo,
    },
  };
}

async function measureCommand(
  checkout: string,
  args: readonly string[],
): Promise<Sample & { readonly marks: readonly Mark[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
  const flags = ['--deployment=node-services', '--seed=1', '--format=csv', `--results=${folder}`];
  const cpuBefore = readChildrenCpuTime();
  const begin = performance.now();
  const child = spawn(process.execPath, [
    join(checkout, 'bin/gossip.js'),
    'run',
    ...args,
    ...flags,
  ]);
  const marks: Mark[] = [];
  let peak = 0;
  const poll = setInterval(() => {
    try {
      const pids = [child.pid!, ...childrenOf(child.pid!)];
      const sum = (read: (pid: number) => number) => pids.reduce((sum, pid) => sum + read(pid), 0);
      const rounds = countRounds(folder);
      if (rounds > (marks.at(-1)?.rounds ?? 0)) marks.push({ rounds, cpuMs: sum(readCpuTime) });
      peak = Math.max(peak, sum(readPss));
    } catch {
      // A process has just ended.
    }
  }, POLL_INTERVAL_MS);
  try {
    const output = [text(child.stdout), text(child.stderr), once(child, 'close')] as const;
    const [results, errors, [code]] = await Promise.all(output);
    if (code !== 0) throw new Error(errors);
    const figures = {
      'time (s)': (performance.now() - begin) / 1000,
      'CPU (s)': (readChildrenCpuTime() - cpuBefore) / 1000,
      'peak PSS (MiB)': peak / 2 ** 20,
    };
    return { results, figures, marks };
  } finally {
    clearInterval(poll);
    rmSync(folder, { recursive: true, force: true });
  }
}

function countRounds(folder: string): number {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('_run.json'))
    .reduce(
      (sum, path) => sum + JSON.parse(readFileSync(join(folder, path), 'utf8')).num_rounds,
      0,
    );
}
