import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { GossipError } from '../../base/errors/index.ts';
import { ownFile } from '../../base/runtime/index.ts';
import { createHostClient } from '../host/client/index.ts';
import { computingOf, type RemoteProcess } from './remote-process.ts';

/** Local processes that hold nodes. */
export interface Processes {
  readonly remotes: readonly RemoteProcess[];
  /** Their process ids, in the same order. */
  readonly pids: readonly number[];
  /** Kills all processes; resolves when none is left. */
  kill(): Promise<void>;
}

/** Processes that this program has started. */
export interface StartedProcesses extends Processes {
  /** The token that calls to them need. */
  readonly token: string;
}

/** How to start processes. */
interface StartOptions {
  /** Returns the command for the process of this index (from 0); by default this program as it runs now. */
  readonly commandOf?: (index: number) => readonly string[];
  /** Further arguments for each process, such as folders with custom code. */
  readonly hostArguments?: readonly string[];
  /** Deadline for the start of a process, in milliseconds. */
  readonly startDeadline?: number;
  /** Deadline for a call, in milliseconds: by default long enough for a batch of rounds of a slow simulation. */
  readonly callDeadline?: number;
  /** Kills all processes when it aborts, also during their start. */
  readonly signal?: AbortSignal;
}

/** Where a process listens for its runner and for its peers. */
interface Ports {
  readonly port: number;
  readonly peerAddress: string;
}

/** Number of processes that start at a time; more would only compete for the processor. */
const AT_A_TIME = 8;
const START_DEADLINE = 60_000;
const CALL_DEADLINE = 120_000;
/** A process that uses no processor time for this long while it starts hangs, in milliseconds. */
const IDLE = 4000;
/** How much of a process's standard error output is kept, in characters. */
const LAST_WORDS = 10_000;

/**
 * Starts processes that wait to be configured. They exit when this process ends for any reason.
 *
 * @throws GossipError `failed` if one does not start, and the signal's reason if it aborts; then none is left
 */
export async function startProcesses(
  count: number,
  {
    commandOf = ownCommand,
    hostArguments = [],
    startDeadline = START_DEADLINE,
    callDeadline = CALL_DEADLINE,
    signal,
  }: StartOptions = {},
): Promise<StartedProcesses> {
  const token = randomBytes(24).toString('base64url');
  const children: ChildProcess[] = [];
  const remotes: RemoteProcess[] = [];
  const pids: number[] = [];
  let failed = false;
  const kill = async () => {
    for (const remote of remotes) remote?.client.close();
    await Promise.all(children.map(end));
  };
  const onAbort = () => void kill();
  signal?.addEventListener('abort', onAbort);
  let next = 0;
  const startSome = async () => {
    while (next < count && !failed && !signal?.aborted) {
      const index = next++;
      const child = spawnHost(commandOf(index), hostArguments, token);
      children.push(child);
      const { fate, ports } = follow(child, startDeadline);
      const { port, peerAddress } = await ports;
      const client = createHostClient(`127.0.0.1:${port}`, { token }, callDeadline);
      remotes[index] = { client, peerAddress, fate, isComputing: computingOf(child.pid) };
      pids[index] = child.pid!;
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(AT_A_TIME, count) }, startSome));
    signal?.throwIfAborted();
  } catch (error) {
    failed = true;
    await kill();
    signal?.throwIfAborted();
    throw error;
  } finally {
    signal?.removeEventListener('abort', onAbort);
  }
  return { remotes, pids, token, kill };
}

function ownCommand(): string[] {
  const program = fileURLToPath(ownFile('bin/gossip.js'));
  return 'Deno' in globalThis
    ? [process.execPath, 'run', '-A', program]
    : [process.execPath, program];
}

function spawnHost(
  [program, ...args]: readonly string[],
  hostArguments: readonly string[],
  token: string,
): ChildProcess {
  const own = ['node', '--with-parent', '--port', '0', '--peer-port', '0', '--host', '127.0.0.1'];
  const { ALGORITHM: _, NEIGHBORS: __, ...environment } = process.env;
  return spawn(program, [...args, ...own, ...hostArguments], {
    stdio: ['pipe', 'pipe', 'pipe'],
    env: { ...environment, GOSSIP_TOKEN: token },
  });
}

/** Watches a process: resolves its ports once it prints them, and knows how it ended. */
function follow(child: ChildProcess, deadline: number) {
  const { promise: ports, resolve, reject } = Promise.withResolvers<Ports>();
  const fail = (what: string) => reject(new GossipError('failed', `a host process ${what}`));
  let said = '';
  let fate: () => string | null = () => null;
  child.once('error', (error) => {
    fate = () => whyNotStarted(error);
    fail(whyNotStarted(error));
  });
  child.once('exit', (code, signal) => {
    fate = () => howEnded(code, signal, said);
  });
  // All of its output has been read when the streams are closed.
  child.once('close', (code, signal) => fail(howEnded(code, signal, said)));
  // A process that did not start may have no streams.
  child.stderr?.on('data', (text) => {
    said = (said + text).slice(-LAST_WORDS);
  });
  if (child.stdout) {
    createInterface({ input: child.stdout }).once('line', (line) => {
      try {
        resolve(JSON.parse(line));
      } catch {
        fail(`printed ${JSON.stringify(line.slice(0, 200))} instead of its ports`);
      }
    });
  }
  const timer = setTimeout(() => fail(`did not start within ${deadline} ms`), deadline);
  const started = new AbortController();
  void failIdle(child, started.signal, () => fail(HUNG));
  const over = () => {
    clearTimeout(timer);
    started.abort();
  };
  ports.then(over, over);
  return { fate: () => fate(), ports };
}

/** Calls `fail` if a starting process uses no processor time for a while. */
async function failIdle(child: ChildProcess, started: AbortSignal, fail: () => void) {
  const isComputing = computingOf(child.pid);
  while (isComputing !== undefined && !started.aborted) {
    if (!(await isComputing(IDLE, started)) && !started.aborted) fail();
  }
}

function end(child: ChildProcess): Promise<void> {
  // A process that never started has no pid and will not exit.
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) {
    return Promise.resolve();
  }
  return new Promise((resolve) => {
    child.once('exit', () => resolve());
    child.kill('SIGKILL');
  });
}

const FEWER = 'use fewer processes (--processes)';
/** Some runtimes abort or hang without a message if they cannot start threads. */
const SOMETHING_SHORT = `threads (ulimit -u) or memory may be exhausted: raise the limit, or ${FEWER}`;
const NO_THREADS = `this user cannot start more processes or threads: raise the limit (ulimit -u, or the container's), or ${FEWER}`;
const NO_MEMORY = `out of memory: raise the limit (ulimit -v, NODE_OPTIONS=--max-old-space-size=…), or ${FEWER}`;

/** Explanations for error codes of the system that report an exhausted resource. */
const SHORT_OF: Readonly<Record<string, string>> = {
  EMFILE: `too many open files: raise the limit (ulimit -n), or ${FEWER}`,
  ENFILE: `this machine has too many open files: stop programs that hold many, or ${FEWER}`,
  EAGAIN: NO_THREADS,
  ENOMEM: NO_MEMORY,
};
/** Explanations for messages that runtimes print before they exit. */
const LAST_SIGNS: readonly [RegExp, string][] = [
  [/out of memory|cannot allocate memory/i, NO_MEMORY],
  [/pthread_create|resource temporarily unavailable/i, NO_THREADS],
  [/EMFILE|too many open files/i, SHORT_OF.EMFILE],
];

/** Explains why a process did not start. */
function whyNotStarted({ code = '', message }: NodeJS.ErrnoException): string {
  return `did not start: ${SHORT_OF[code] ?? message}`;
}

/** Explains how a process ended. `said` is the end of its standard error output. */
function howEnded(code: number | null, signal: string | null, said: string): string {
  const ended = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
  const short = LAST_SIGNS.find(([sign]) => sign.test(said))?.[1];
  const words = short ?? (signal === 'SIGABRT' ? SOMETHING_SHORT : lastWords(said));
  return words === '' ? ended : `${ended}: ${words}`;
}

/** Explanation for a process that hangs while it starts. */
const HUNG = `hung during its start: ${SOMETHING_SHORT}`;

/** Returns its output without log entries and stack traces. */
function lastWords(said: string): string {
  return said
    .split('\n')
    .filter((line) => !/^\s*($|\{|at )/.test(line))
    .join('\n')
    .trim();
}
