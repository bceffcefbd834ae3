/** Starts hosts or node services as child processes, and explains why one fails. */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { GossipError, type Message, msg } from '../../base/errors/index.ts';
import { resolveProgramFile } from '../../base/runtime/index.ts';
import { createCpuActivityCheck } from './activity.ts';
import { createOutputTail } from './output-tail.ts';

export interface ChildKind {
  /** Their command of `gossip`. */
  readonly command: 'host' | 'node';
  /** How users can make do with fewer processes. */
  readonly advice: Message;
  /** Further arguments of the command. */
  readonly args?: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
}

export interface ChildOptions {
  /**
   * Returns the command that starts the process with the given zero-based index. By default, the command runs this
   * program with the current runtime (Node or Deno).
   */
  readonly commandOf?: (index: number) => readonly string[];
  /** Deadline for the start of a process, in milliseconds. */
  readonly startDeadline?: number;
  /** Aborting this signal during the start kills all processes. */
  readonly signal?: AbortSignal;
  readonly onStart?: () => void;
  /** Their GOSSIP_TOKEN. Default: a random one. */
  readonly token?: string;
}

/** Where a process listens for its runner and for its peers. */
interface Ports {
  readonly port: number;
  /** Only hosts report it. */
  readonly peerAddress?: string;
}

/** A child that listens on 127.0.0.1. */
export interface Child extends Ports {
  readonly pid: number;
  /** Describes how it ended, or returns null while it is running. */
  fate(): Message | null;
  /** Resolves to the same once it has ended. */
  readonly ended: Promise<Message>;
  /** Writes a line to its standard input, and waits until it prints its ports again. It fails as a start does. */
  tell(line: string): Promise<unknown>;
  /** Sets the listener for the name of each of its node services that StopApplication has stopped. */
  onNodeStop(listener: (name: string) => void): void;
}

export interface Children {
  readonly children: readonly Child[];
  /** The token that they got as GOSSIP_TOKEN. */
  readonly token: string;
  /** Kills all of them. Resolves when all have exited. */
  kill(): Promise<void>;
}

/** Number of processes to start concurrently. More would only compete for the CPU. */
const START_CONCURRENCY = 8;
const START_DEADLINE = 60_000;
/** A starting process that uses no CPU time for this many milliseconds is considered hung. */
const IDLE_TIMEOUT_MS = 4000;
const USUAL_START_MS = 1000;
/** About how many characters to keep from the end of a process's stderr. */
const STDERR_TAIL_LENGTH = 10_000;

/**
 * Starts child processes. They exit whenever this process exits, even if it is killed.
 *
 * @throws GossipError `failed` if a process does not start, or the signal's reason if the signal aborts. In both cases,
 * all processes are killed.
 */
export async function startChildren(
  count: number,
  kind: ChildKind,
  options: ChildOptions,
): Promise<Children> {
  const { commandOf = defaultCommand, startDeadline = START_DEADLINE, signal, onStart } = options;
  const { token = randomBytes(24).toString('base64url') } = options;
  const args = [kind.command, '--with-parent', '--host', '127.0.0.1', ...(kind.args ?? [])];
  const env = { ...kind.environment, GOSSIP_TOKEN: token };
  const spawned: ChildProcess[] = [];
  const children: Child[] = [];
  let failed = false;
  const kill = async (): Promise<void> => {
    await Promise.all(spawned.map(killChild));
  };
  signal?.addEventListener('abort', kill);
  const startSome = async (): Promise<void> => {
    while (spawned.length < count && !failed && !signal?.aborted) {
      const index = spawned.length;
      const [program, ...leading] = commandOf(index);
      const child = spawn(program, [...leading, ...args], { stdio: 'pipe', env });
      spawned.push(child);
      const { ports, ...monitored } = monitorChild(child, kind, startDeadline);
      children[index] = { ...(await ports), pid: child.pid!, ...monitored };
      onStart?.();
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
    signal?.removeEventListener('abort', kill);
  }
  return { children, token, kill };
}

function defaultCommand(): string[] {
  const program = fileURLToPath(resolveProgramFile('bin/gossip.js'));
  return 'Deno' in globalThis
    ? [process.execPath, 'run', '-A', program]
    : [process.execPath, program];
}

/** Monitors a child process. The returned `ports` promise resolves once the process prints its ports. */
function monitorChild(
  child: ChildProcess,
  { command, advice }: ChildKind,
  deadline: number,
): Pick<Child, 'fate' | 'ended' | 'tell' | 'onNodeStop'> & { readonly ports: Promise<Ports> } {
  let pending: PromiseWithResolvers<Ports>;
  const fail = (what: Message) =>
    pending.reject(new GossipError('failed', msg`a ${command} process ${what}`));
  const stderr = createOutputTail(STDERR_TAIL_LENGTH);
  let onNodeStop: ((name: string) => void) | undefined;
  let describeExit: () => Message | null = () => null;
  child.once('error', (error) => {
    describeExit = () => describeSpawnError(error, advice);
    fail(describeSpawnError(error, advice));
  });
  child.once('exit', (code, signal) => {
    describeExit = () => describeTermination(code, signal, stderr.text(), advice);
  });
  // Fail on 'close' rather than 'exit', because only then has all of the process's output been read.
  const ended = new Promise<Message>((resolve) =>
    child.once('close', (code, signal) =>
      resolve(describeTermination(code, signal, stderr.text(), advice)),
    ),
  );
  void ended.then(fail);
  // A process that did not start may have no streams.
  child.stderr?.on('data', stderr.write);
  if (child.stdout) {
    createInterface({ input: child.stdout }).on('line', (line) => {
      const stopped = /\{"stoppedNode":"([^"]+)"\}$/.exec(line);
      if (stopped !== null) return onNodeStop?.(stopped[1]);
      // A node service runs its strategy before it listens, and a custom one may print.
      const start = command === 'node' ? line.lastIndexOf('{"port":') : 0;
      if (start === -1) return;
      try {
        pending.resolve(JSON.parse(line.slice(start)));
      } catch {
        fail(`printed ${JSON.stringify(line.slice(0, 200))} instead of its ports`);
      }
    });
  }
  // The event 'close' reports a process that can no longer read.
  child.stdin?.on('error', () => {});

  async function waitForPorts(): Promise<Ports> {
    pending = Promise.withResolvers();
    const fate = describeExit();
    if (fate !== null) fail(fate);
    const timer = setTimeout(() => fail(`did not start within ${deadline} ms`), deadline);
    const started = new AbortController();
    void failIdle(child, started.signal, () =>
      fail(msg`hung during startup: ${EXHAUSTION_HINT}, or ${advice}`),
    );
    try {
      return await pending.promise;
    } finally {
      clearTimeout(timer);
      started.abort();
    }
  }

  return {
    ports: waitForPorts(),
    fate: () => describeExit(),
    ended,
    tell(line) {
      child.stdin!.write(`${line}\n`);
      return waitForPorts();
    },
    onNodeStop(listener) {
      onNodeStop = listener;
    },
  };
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

/**
 * The hint to show if a process aborts or hangs without an error message. Some runtimes fail silently like this when
 * they cannot start threads.
 */
const EXHAUSTION_HINT =
  'the process may have reached the thread limit (ulimit -u) or the memory limit: raise the limit';
const NO_THREADS =
  "this user cannot start more processes or threads: raise the limit (ulimit -u, or the container's process limit)";
const NO_MEMORY = 'out of memory: raise the limit (ulimit -v, NODE_OPTIONS=--max-old-space-size=…)';

/** Explanations for the system error codes that indicate an exhausted resource. */
const ERRNO_HINTS: Readonly<Record<string, Message>> = {
  EMFILE: 'too many open files: raise the limit (ulimit -n)',
  ENFILE: 'this machine has too many open files: stop programs that keep many files open',
  EAGAIN: NO_THREADS,
  ENOMEM: NO_MEMORY,
};
/** Explanations for messages that runtimes print before they exit. */
const STDERR_HINTS: readonly [RegExp, Message][] = [
  [/out of memory|cannot allocate memory/i, NO_MEMORY],
  [/pthread_create|resource temporarily unavailable/i, NO_THREADS],
  [/EMFILE|too many open files/i, ERRNO_HINTS.EMFILE],
];

function describeSpawnError(
  { code = '', message }: NodeJS.ErrnoException,
  advice: Message,
): Message {
  return msg`did not start: ${code in ERRNO_HINTS ? msg`${ERRNO_HINTS[code]}, or ${advice}` : message}`;
}

/** Explains how a process ended. `stderr` is the tail of its stderr. */
function describeTermination(
  code: number | null,
  signal: string | null,
  stderr: string,
  advice: Message,
): Message {
  const ended = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
  const short = STDERR_HINTS.find(([sign]) => sign.test(stderr))?.[1];
  const hint = short ?? (signal === 'SIGABRT' ? EXHAUSTION_HINT : null);
  const words = hint === null ? cleanStderr(stderr) : msg`${hint}, or ${advice}`;
  return words === '' ? ended : msg`${ended}: ${words}`;
}

/** Returns a process's stderr without log entries and stack traces. */
function cleanStderr(stderr: string): string {
  return stderr
    .split('\n')
    .filter((line) => !/^\s*($|\{|at )/.test(line))
    .join('\n')
    .trim();
}
