/** Hosts whose heap size can be measured, on Node. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type StartedProcesses, startProcesses } from '../src/hosts/executor/processes.ts';

/** Processes with a way to measure their heap. */
export interface MeasuredHosts extends StartedProcesses {
  /**
   * Returns the bytes that a process's objects and buffers use after a garbage collection. Shortly afterwards, the
   * process uses only the memory that it needs.
   */
  heapOf(pid: number): Promise<number>;
}

const LONGEST_COLLECTION = 10_000;

/** Starts hosts like `startProcesses`, with the program of this checkout. */
export async function startMeasured(count: number, signal?: AbortSignal): Promise<MeasuredHosts> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-heap-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  process.env.HEAP_FOLDER = folder;
  const [hook, program] = ['./heap-on-signal.ts', '../bin/gossip.js'].map((path) =>
    fileURLToPath(new URL(path, import.meta.url)),
  );
  const command = [process.execPath, '--import', hook, program];
  const started = await startProcesses(count, { commandOf: () => command, signal });
  return {
    ...started,
    async heapOf(pid) {
      const file = join(folder, String(pid));
      rmSync(file, { force: true });
      process.kill(pid, 'SIGUSR2');
      for (let waited = 0; waited < LONGEST_COLLECTION; waited += 10) {
        await sleep(10);
        const text = read(file);
        if (text !== null) return Number(text);
      }
      throw new Error(`process ${pid} does not collect its garbage`);
    },
  };
}

function read(file: string): string | null {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return null;
  }
}
