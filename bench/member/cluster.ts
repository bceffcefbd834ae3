/**
 * A cluster of either system, in a network namespace of its own. A process with members reads these lines:
 * - `put KEY VALUE MEMBER` writes an entry on the member with this index.
 * - `store KEY VALUE MEMBER` does the same, but only a joiner has to get the entry.
 * - `status PREFIX` is answered with a `Status` in JSON.
 */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { readCpuTime } from '../../testing/process-figures.ts';

export const MEMBERS = 50;
/** They share one process, and the other members a second one. */
export const SURVIVORS = 45;
const SEED_PORT = 7000;
const POLL_MS = 250;
const PATIENCE_MS = 90_000;

/** A name, and the command that starts its members. */
export interface System {
  readonly name: string;
  readonly command: readonly string[];
}

/** What the members of a process have. Times are those of `Date.now()`. */
export interface Status {
  /** When the process began to create its members. */
  readonly started: number;
  /** The fewest members that one of them knows. */
  readonly known: number;
  /** The number of keys with the prefix that all of them have. */
  readonly keys: number;
  /** When the last of these arrived. */
  readonly last: number;
}

/** `bytes` is the payload of TCP and UDP, `messages` are packets with payload, and `wireBytes` include IP headers. */
export type Costs = Record<'bytes' | 'messages' | 'wireBytes' | 'packets' | 'cpuMs', number>;

/** Running members, all of which know each other. */
export interface Cluster {
  readonly name: string;
  readonly delay: number;
  /** Writes random text on one of the survivors. */
  write(command: 'put' | 'store', key: string, bytes: number, member: number): void;
  /** Returns when the last live member got the last of so many keys, or Infinity if one lacks any. */
  findArrival(prefix: string, keys: number): Promise<number>;
  /** Returns the costs of all members since the start. */
  readCosts(): Promise<Costs>;
  /** Starts one more member in a new process, and returns the milliseconds until it has so many keys. */
  timeJoiner(keys: number): Promise<number>;
  /** Silences all members but the survivors, as a power cut does. */
  kill(): Promise<void>;
  close(): void;
}

/** Repeats a measurement until it is finite. Returns Infinity if that takes too long. */
export async function waitFor(measure: () => Promise<number>): Promise<number> {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(POLL_MS)) {
    const result = await measure();
    if (Number.isFinite(result)) return result;
  }
  return Infinity;
}

/** Starts a program that answers a line with a line of JSON. */
function startProgram([program, ...args]: readonly string[]) {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const tell = (line: string): void => void child.stdin.write(`${line}\n`);
  // The next question reports it.
  child.stdin.on('error', () => {});
  async function ask<Answer>(line: string): Promise<Answer> {
    tell(line);
    const { done, value } = await lines.next();
    if (done) throw new Error(`this command has ended: ${program} ${args.join(' ')}`);
    return JSON.parse(value);
  }
  return { child, tell, ask };
}

/** Starts a cluster whose packets take `delay` milliseconds, one way. */
export async function startCluster({ name, command }: System, delay: number): Promise<Cluster> {
  const script = join(import.meta.dirname!, 'mirror.py');
  const mirror = startProgram(['unshare', '--net', 'python3', script, `${delay}`]);
  const programs = [mirror];
  let nextPort = SEED_PORT;

  function startMembers(count: number) {
    const enter = ['nsenter', '--net', `--target=${mirror.child.pid}`];
    const members = startProgram([...enter, ...command, `${SEED_PORT}`, `${nextPort}`, `${count}`]);
    nextPort += count;
    programs.push(members);
    return members;
  }

  function close(): void {
    process.off('exit', close);
    for (const { child } of programs) child.kill('SIGKILL');
  }

  process.once('exit', close);
  await mirror.ask('');
  const survivors = startMembers(SURVIVORS);
  const victims = startMembers(MEMBERS - SURVIVORS);
  let live = [survivors, victims];
  const askLive = (prefix: string) =>
    Promise.all(live.map(({ ask }) => ask<Status>(`status ${prefix}`)));
  const isJoined = async () => (await askLive('')).every(({ known }) => known === MEMBERS);
  if ((await waitFor(async () => ((await isJoined()) ? 0 : Infinity))) === Infinity)
    throw new Error(`the members of ${name} did not all find each other`);
  return {
    name,
    delay,
    close,
    write(command, key, bytes, member) {
      const value = randomBytes(bytes).toString('base64').slice(0, bytes);
      survivors.tell(`${command} ${key} ${value} ${member}`);
    },
    async findArrival(prefix, keys) {
      const statuses = await askLive(prefix);
      return Math.max(...statuses.map((status) => (status.keys === keys ? status.last : Infinity)));
    },
    async readCosts() {
      const cpuMs = readCpuTime(survivors.child.pid!) + readCpuTime(victims.child.pid!);
      return { ...(await mirror.ask<Costs>('')), cpuMs };
    },
    timeJoiner(keys) {
      const joiner = startMembers(1);
      return waitFor(async () => {
        const status = await joiner.ask<Status>('status ');
        return status.keys === keys ? status.last - status.started : Infinity;
      });
    },
    async kill() {
      const first = SEED_PORT + SURVIVORS;
      const ports = Array.from({ length: MEMBERS - SURVIVORS }, (_, index) => first + index);
      await mirror.ask(ports.join(' '));
      // The kernel would close the connections of a process that ends.
      victims.child.kill('SIGSTOP');
      live = [survivors];
    },
  };
}
