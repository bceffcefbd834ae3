import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { GossipError, type Message, msg, setting } from '../../base/errors/index.ts';
import { resolveProgramFile } from '../../base/runtime/index.ts';
import { createHostClient } from '../host/client/index.ts';
import { createCpuActivityCheck, type RemoteProcess } from './remote-process.ts';

/** A set of host processes, each of which runs some of the graph's nodes. */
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
   * Returns the command that starts the process with the given zero-based index. By default, the command runs this
   * program with the current runtime (Node or Deno).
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
const START_CONCURRENCY = 8;
const START_DEADLINE = 60_000;
const CALL_DEADLINE = 120_000;
/** A starting process that uses no CPU time for this many milliseconds is considered hung. */
const IDLE_TIMEOUT_MS = 4000;
const USUAL_START_MS = 1000;
/** Number of trailing characters of a process's stderr to keep. */
const STDERR_TAIL_LENGTH = 10_000;

/**
 * Starts host processes, which then wait to be configured. They exit whenever their parent (this process) exits, even
 * if it crashes.
 *
 * @throws GossipError `failed` if a process does not start, or the signal's reason if the signal aborts. In both cases,
 * all processes are killed.
 */
export async function startProcesses(
  count: number,
  {
    commandOf = defaultCommand,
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
    await Promise.all(children.map(killChild));
  };
  const onAbort = () => void kill();
  signal?.addEventListener('abort', onAbort);
  let next = 0;
  const startSome = async () => {
    while (next < count && !failed && !signal?.aborted) {
      const index = next++;
      const child = spawnHost(commandOf(index), hostArguments, token);
      children.push(child);
      const { fate, ports } = monitorChild(child, startDeadline);
      const { port, peerAddress } = await ports;
      const client = createHostClient(`127.0.0.1:${port}`, { token }, callDeadline);
      remotes[index] = {
        client,
        peerAddress,
        fate,
        isComputing: createCpuActivityCheck(child.pid!),
      };
      pids[index] = child.pid!;
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(START_CONCURRENCY, count) }, startSome));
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

function defaultCommand(): string[] {
  const program = fileURLToPath(resolveProgramFile('bin/gossip.js'));
  return 'Deno' in globalThis
    ? [process.execPath, 'run', '-A', program]
    : [process.execPath, program];
}

function spawnHost(
  [program, ...args]: readonly string[],
  hostArguments: readonly string[],
  token: string,
): ChildProcess {
  const hostFlags = [
    'node',
    '--with-parent',
    '--port',
    '0',
    '--peer-port',
    '0',
    '--host',
    '127.0.0.1',
  ];
  const { ALGORITHM: _, NEIGHBORS: __, ...environment } = process.env;
  return spawn(program, [...args, ...hostFlags, ...hostArguments], {
    stdio: ['pipe', 'pipe', 'pipe'],
    env: { ...environment, GOSSIP_TOKEN: token },
  });
}

/**
 * Monitors a child process. The returned `ports` promise resolves once the process prints its ports. The returned
 * `fate` function describes how the process ended, or returns null while it is running.
 */
function monitorChild(child: ChildProcess, deadline: number) {
  const { promise: ports, resolve, reject } = Promise.withResolvers<Ports>();
  const fail = (what: Message) => reject(new GossipError('failed', msg`a host process ${what}`));
  let stderr = '';
  let describeExit: () => Message | null = () => null;
  child.once('error', (error) => {
    describeExit = () => describeSpawnError(error);
    fail(describeSpawnError(error));
  });
  child.once('exit', (code, signal) => {
    describeExit = () => describeTermination(code, signal, stderr);
  });
  // Fail on 'close' rather than 'exit', because only then has all of the process's output been read.
  child.once('close', (code, signal) => fail(describeTermination(code, signal, stderr)));
  // A process that did not start may have no streams.
  child.stderr?.on('data', (text) => {
    stderr = (stderr + text).slice(-STDERR_TAIL_LENGTH);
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
  return { fate: () => describeExit(), ports };
}

/** Calls `fail` if a starting process uses no CPU time for `IDLE_TIMEOUT_MS` milliseconds. */
async function failIdle(child: ChildProcess, started: AbortSignal, fail: () => void) {
  const isComputing = createCpuActivityCheck(child.pid!);
  // Most processes start sooner, and off Linux each check starts another process.
  await sleep(USUAL_START_MS, undefined, { signal: started }).catch(() => {});
  while (!started.aborted) {
    if (!(await isComputing(IDLE_TIMEOUT_MS, started)) && !started.aborted) fail();
  }
}

function killChild(child: ChildProcess): Promise<void> {
  // A process that never started has no pid and will not exit.
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) {
    return Promise.resolve();
  }
  return new Promise((resolve) => {
    child.once('exit', () => resolve());
    child.kill('SIGKILL');
  });
}

const FEWER_PROCESSES_HINT = msg`use fewer processes (${setting('processes')})`;
/**
 * The hint to show if a process aborts or hangs without an error message. Some runtimes fail silently like this when
 * they cannot start threads.
 */
const EXHAUSTION_HINT = msg`the process may have reached the thread limit (ulimit -u) or the memory limit: raise the limit, or ${FEWER_PROCESSES_HINT}`;
const NO_THREADS = msg`this user cannot start more processes or threads: raise the limit (ulimit -u, or the container's process limit), or ${FEWER_PROCESSES_HINT}`;
const NO_MEMORY = msg`out of memory: raise the limit (ulimit -v, NODE_OPTIONS=--max-old-space-size=…), or ${FEWER_PROCESSES_HINT}`;

/** Explanations for the system error codes that indicate an exhausted resource. */
const ERRNO_HINTS: Readonly<Record<string, Message>> = {
  EMFILE: msg`too many open files: raise the limit (ulimit -n), or ${FEWER_PROCESSES_HINT}`,
  ENFILE: msg`this machine has too many open files: stop programs that keep many files open, or ${FEWER_PROCESSES_HINT}`,
  EAGAIN: NO_THREADS,
  ENOMEM: NO_MEMORY,
};
/** Explanations for messages that runtimes print before they exit. */
const STDERR_HINTS: readonly [RegExp, Message][] = [
  [/out of memory|cannot allocate memory/i, NO_MEMORY],
  [/pthread_create|resource temporarily unavailable/i, NO_THREADS],
  [/EMFILE|too many open files/i, ERRNO_HINTS.EMFILE],
];

function describeSpawnError({ code = '', message }: NodeJS.ErrnoException): Message {
  return msg`did not start: ${ERRNO_HINTS[code] ?? message}`;
}

/** Explains how a process ended. `stderr` is the tail of its stderr. */
function describeTermination(code: number | null, signal: string | null, stderr: string): Message {
  const ended = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
  const short = STDERR_HINTS.find(([sign]) => sign.test(stderr))?.[1];
  const words = short ?? (signal === 'SIGABRT' ? EXHAUSTION_HINT : cleanStderr(stderr));
  return words === '' ? ended : msg`${ended}: ${words}`;
}

const HUNG = msg`hung during startup: ${EXHAUSTION_HINT}`;

/** Returns a process's stderr without log entries and stack traces. */
function cleanStderr(stderr: string): string {
  return stderr
    .split('\n')
    .filter((line) => !/^\s*($|\{|at )/.test(line))
    .join('\n')
    .trim();
}
