import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';

/** Resources of a process. */
export interface Figures {
  /** Proportional set size in bytes: private memory, and a share of the memory that several processes use. */
  readonly memory: number;
  /** Private part of this memory. The shared part changes whenever another process starts or exits. */
  readonly own: number;
  readonly descriptors: number;
  /** Number of open descriptors that are sockets. */
  readonly sockets: number;
}

/** Returns the current resources of a process. Throws if it has exited, or on systems other than Linux. */
export function figuresOf(pid: number): Figures {
  const sizes = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8');
  const bytes = (name: string) =>
    Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(sizes)![1]) * 1024;
  const folder = `/proc/${pid}/fd`;
  const targets = readdirSync(folder).map((name) => link(join(folder, name)));
  return {
    memory: bytes('Pss'),
    own: bytes('Pss_Anon'),
    descriptors: targets.length,
    sockets: targets.filter((target) => target?.startsWith('socket:')).length,
  };
}

/** Returns the CPU time of all threads of a process, in milliseconds, to the nearest 10. Throws as `figuresOf` does. */
export function readCpuTime(pid: number): number {
  const [user, system] = readTicks(pid);
  return (user + system) * 10;
}

/** Returns the same for all descendants of this process that have ended. */
export function readChildrenCpuTime(): number {
  const [, , user, system] = readTicks(process.pid);
  return (user + system) * 10;
}

function readTicks(pid: number): number[] {
  const [, fields] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ');
  return fields.split(' ').slice(11, 15).map(Number);
}

/** Returns only `Figures.memory`, which is quick even for a process with thousands of sockets. */
export function readPss(pid: number): number {
  return (
    Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))![1]) * 1024
  );
}

/** Returns the largest resident set that a process has had, in bytes. Throws as `figuresOf` does. */
export function readPeakMemory(pid: number): number {
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) * 1024;
}

/** Null if the descriptor was closed in the meantime. */
function link(path: string): string | null {
  try {
    return readlinkSync(path);
  } catch {
    return null;
  }
}
