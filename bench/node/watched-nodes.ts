/** Measures how much the view Nodes, in Chromium on the same machine, slows a simulation on node services. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { launchChromium } from '../../testing/chromium.ts';
import type { Sample } from './node-sample.ts';

const ROOT = join(import.meta.dirname!, '../..');

/** A simulation. The view must have opened by the run `from`, and the runs after that one are timed. */
interface Job {
  readonly graph: string;
  readonly from: number;
  readonly runs: number;
}

/** Times the same runs without and with a watcher. */
export async function measureWatching(checkout: string, job: Job): Promise<Sample> {
  const alone = await timeRuns(checkout, job, null);
  const browser = await launchChromium();
  const watched = await timeRuns(checkout, job, browser).finally(() => browser.close());
  return {
    figures: {
      'time without a watcher (s)': alone.seconds,
      'watched / unwatched': watched.seconds / alone.seconds,
      'opening the view (s)': watched.opening,
      'delay until the timed runs (s)': watched.before - alone.before,
    },
  };
}

async function timeRuns(checkout: string, { graph, from, runs }: Job, browser: Browser | null) {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
  const flags = `--deployment node-services --nodes-per-host 1000 --keep 1s --seed 1 --repetitions ${runs}`;
  const command = [join(checkout, 'bin/gossip.js'), 'run', join(ROOT, graph), '--results', folder];
  const child = spawn(process.execPath, [...command, ...flags.split(' ')]);
  const ended = once(child, 'close');
  let printed = '';
  child.stdout.resume();
  child.stderr.on('data', (text) => (printed += text));
  try {
    const findUrl = (): string | undefined => /watch the nodes at (\S+)\n/.exec(printed)?.[1];
    while (findUrl() === undefined && child.exitCode === null) await sleep(20);
    const begin = Date.now();
    const page = await browser?.newPage({ viewport: { width: 1280, height: 800 } });
    await page?.goto(findUrl()!);
    await page?.locator('.sigma-nodes').waitFor();
    const opened = Date.now();
    if ((await ended)[0] !== 0 || printed.includes('retrying')) throw new Error(printed);
    const times = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('_run.json'))
      .map((path) => statSync(join(folder, path)).mtimeMs)
      .sort((a, b) => a - b);
    if (opened > times[from - 1]) throw new Error(`the view opened only after run ${from}`);
    return {
      opening: (opened - begin) / 1000,
      before: (times[from - 1] - begin) / 1000,
      seconds: (times[runs - 1] - times[from - 1]) / 1000,
    };
  } finally {
    child.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}
