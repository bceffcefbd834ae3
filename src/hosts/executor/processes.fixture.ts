import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { readStat } from '../../runner/processes/activity.ts';

const started: ChildProcess[] = [];
subscribe('child_process', (message) =>
  started.push((message as { process: ChildProcess }).process),
);

/** For tests: returns the running child processes of a process. Off Linux, that must be this process, on Node. */
export function childrenOf(parent: number): number[] {
  if (process.platform !== 'linux') {
    // The checks for signs of life start ps.
    return started
      .filter(
        ({ exitCode, signalCode, spawnfile }) =>
          (exitCode ?? signalCode) === null && spawnfile !== 'ps',
      )
      .flatMap(({ pid }) => pid ?? []);
  }
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && statOf(name)?.parent === parent)
    .map(Number);
}

/** For tests (Linux): checks whether a process is running. A zombie does not count. */
export function isAlive(pid: number): boolean {
  return statOf(String(pid)) !== null;
}

/** For tests (Linux): waits until none of these processes is running; throws after a minute. */
export async function gone(pids: readonly number[]): Promise<void> {
  await none('still there', () => pids.filter(isAlive));
}

/** For tests (Linux): waits until these ports of `portsOf` are closed; throws after a minute. */
export async function closed(ports: readonly string[]): Promise<void> {
  await none('still listening', () => stillListening(ports));
}

async function none(what: string, left: () => unknown[]): Promise<void> {
  for (let waited = 0; left().length > 0; waited += 20) {
    if (waited > 60_000) throw new Error(`${what}: ${left().join(', ')}`);
    await sleep(20);
  }
}

/**
 * For tests (Linux): returns the ports on which a process listens, each with its socket, because another program may get
 * the same number once it is closed.
 */
export function portsOf(pid: number): string[] {
  const sockets = new Set<string>();
  for (const name of readdirSync(`/proc/${pid}/fd`)) {
    try {
      sockets.add(readlinkSync(`/proc/${pid}/fd/${name}`));
    } catch {
      // Closed meanwhile.
    }
  }
  return listening()
    .filter(({ inode }) => sockets.has(`socket:[${inode}]`))
    .map(({ port }) => port);
}

/** For tests (Linux): returns those of these ports of `portsOf` that are still open. */
export function stillListening(ports: readonly string[]): string[] {
  const open = new Set(listening().map(({ port }) => port));
  return ports.filter((port) => open.has(port));
}

function listening(): { port: string; inode: string }[] {
  const LISTEN = '0A';
  return ['tcp', 'tcp6'].flatMap((kind) =>
    readFileSync(`/proc/net/${kind}`, 'utf8')
      .split('\n')
      .map((line) => line.trim().split(/\s+/))
      .filter((fields) => fields[3] === LISTEN)
      .map((fields) => ({
        port: `${Number.parseInt(fields[1].split(':')[1], 16)} (socket ${fields[9]})`,
        inode: fields[9],
      })),
  );
}

/** Returns null for a process that does not exist or is a zombie. */
function statOf(name: string): { parent: number } | null {
  const [state, parent] = readStat(name);
  return state === undefined || 'ZX'.includes(state) ? null : { parent: Number(parent) };
}
