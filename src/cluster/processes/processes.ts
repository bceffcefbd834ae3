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
  /** The process ids, in the same order as `remotes`. */
  readonly pids: readonly number[];
  /** Kills all processes. Resolves when all have exited. */
  kill(): Promise<void>;
}

/** Processes that this program has started. */
export interface StartedProcesses extends Processes {
  /** The token that authenticates calls to these processes. */
  readonly token: string;
}

/** How to start processes. */
interface StartOptions {
  /**
   * Returns the command for the process with the given zero-based index. Defaults to this program, under the current
   * runtime.
   */
  readonly commandOf?: (index: number) => readonly string[];
  /** Extra arguments for each process, such as directories with custom code. */
  readonly hostArguments?: readonly string[];
  /** Deadline for the start of a process, in milliseconds. */
  readonly startDeadline?: number;
  /** Deadline for a call, in milliseconds. The default is long enough for a batch of rounds in a slow simulation. */
  readonly callDeadline?: number;
  /** Aborting this signal kills all processes, including any that are still starting. */
  readonly signal?: AbortSignal;
}

/** Where a process listens for its runner and for its peers. */
interface Ports {
  readonly port: number;
  readonly peerAddress: string;
}

/** Number of processes to start concurrently. More would only compete for the CPU. */
const AT_A_TIME = 8;
const START_DEADLINE = 60_000;
const CALL_DEADLINE = 120_000;
/** A starting process that uses no CPU time for this many milliseconds is considered hung. */
const IDLE = 4000;
/** Number of trailing characters of a process's stderr to keep. */
const LAST_WORDS = 10_000;

/**
 * Starts host processes, which then wait to be configured. They exit when this process exits, for whatever reason.
 *
 * @throws GossipError `failed` if a process does not start, or the signal's reason if the signal aborts. In both cases,
 * all processes are killed.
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

/**
 * Monitors a child process. `ports` resolves once the process prints its ports, and `fate` reports how the process
 * ended.
 */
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
  // Fail on 'close' rather than 'exit', because only then has all of the process's output been read.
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

/** Calls `fail` if a starting process uses no CPU time for `IDLE` milliseconds. */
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
/**
 * The hint for an unexplained abort or hang. Some runtimes abort or hang without a message if they cannot start
 * threads.
 */
const SOMETHING_SHORT = `threads (ulimit -u) or memory may be exhausted: raise the limit, or ${FEWER}`;
const NO_THREADS = `this user cannot start more processes or threads: raise the limit (ulimit -u, or the container's), or ${FEWER}`;
const NO_MEMORY = `out of memory: raise the limit (ulimit -v, NODE_OPTIONS=--max-old-space-size=…), or ${FEWER}`;

/** Explanations for the system error codes that indicate an exhausted resource. */
const SHORT_OF: Readonly<Record<string, string>> = {
  EMFILE: `too many open files: raise the limit (ulimit -n), or ${FEWER}`,
  ENFILE: `this machine has too many open files: stop programs that keep many files open, or ${FEWER}`,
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

/** Explains how a process ended. `said` is the tail of its stderr. */
function howEnded(code: number | null, signal: string | null, said: string): string {
  const ended = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
  const short = LAST_SIGNS.find(([sign]) => sign.test(said))?.[1];
  const words = short ?? (signal === 'SIGABRT' ? SOMETHING_SHORT : lastWords(said));
  return words === '' ? ended : `${ended}: ${words}`;
}

/** Explanation for a process that hangs while it starts. */
const HUNG = `hung during startup: ${SOMETHING_SHORT}`;

/** Returns a process's stderr without log entries and stack traces. */
function lastWords(said: string): string {
  return said
    .split('\n')
    .filter((line) => !/^\s*($|\{|at )/.test(line))
    .join('\n')
    .trim();
}
