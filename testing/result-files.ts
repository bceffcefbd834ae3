import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Message, render, spellOption } from '../src/base/errors/index.ts';
import { onProcesses } from '../src/hosts/executor/on-processes.ts';
import { startProcesses } from '../src/hosts/executor/processes.ts';
import { createMeasurer, runSimulations } from '../src/simulator/index.ts';
import type { SimulationPlan } from '../src/simulator/plan/index.ts';
import { createDirectoryStorage } from '../src/storage/index.ts';

/** The command of this program on Node. */
export const NODE: readonly string[] = [process.execPath, 'bin/gossip.js'];
/** The command of this program on Deno. */
export const DENO: readonly string[] = ['deno', 'run', '-A', 'bin/gossip.js'];

/** Runs simulations, and returns every file except for measured times. Without hosts, they are simulated in memory. */
export async function runAndReadFiles(
  plans: readonly SimulationPlan[],
  hosts: { count: number; commandOf: (index: number) => readonly string[] } | null,
): Promise<Record<string, string>> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-traces-'));
  const { signal } = new AbortController();
  const notice = (text: Message) => console.log(`  ${render(text, spellOption)}`);
  try {
    await runSimulations(plans, {
      storage: createDirectoryStorage(folder),
      measurer: createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice }),
      jobs: 1,
      processes:
        hosts === null
          ? null
          : onProcesses({
              nodesPerHost: 1,
              processes: hosts.count,
              retries: 0,
              runsAtOnce: null,
              notice,
              start: (count, abort) =>
                startProcesses(count, { commandOf: hosts.commandOf, signal: abort }),
            }),
      history: 'rounds',
      sample: null,
      timestamp: '2026-01-01-00-00-00',
      signal,
      notice,
      onRun() {},
    });
    return filesOf(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function filesOf(folder: string): Record<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  return Object.fromEntries(
    entries
      .filter((entry) => entry.isFile() && entry.name !== 'timings.csv')
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [path.slice(folder.length + 1), readFileSync(path, 'utf8')]),
  );
}
