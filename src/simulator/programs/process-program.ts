/** Runs an executable as a program, with one process per instance. A process follows the real clock. */
import { type ChildProcess, spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import type { Socket } from 'node:net';
import { createLineSplitter } from './output.ts';
import { type Environment, type Instance, type Launch, PROGRAM_LIMITS } from './program.ts';

/** How often a node collects the output of its process, in microseconds. */
const POLL_US = 1000;
/** The shortest and the longest time between two reads of a node that receives nothing, in microseconds. */
const MIN_READ_GAP_US = 2000;
const MAX_READ_GAP_US = 50_000;
/** How long to wait for the last output of a process that has exited, in milliseconds. */
const DRAIN_MS = 200;
const MAX_BUFFER = `${PROGRAM_LIMITS.outputBytes / 2 ** 20} MiB`;

/**
 * Returns the launcher of an executable, without running it.
 *
 * @param file an absolute path
 * @throws Error on Windows, which has no process groups
 */
export function openExecutable(file: string): Launch {
  if (process.platform === 'win32')
    throw new Error('executables do not run on Windows: use WSL, or build a .wasm module');
  const readVersion = () => statSync(file, { throwIfNoEntry: false })?.mtimeMs;
  const version = readVersion();
  return (environment) => {
    // The simulation's id contains the hash of the file as it was loaded.
    if (readVersion() === version) return createInstance(file, environment);
    throw new Error('the file has changed since the simulation started: run the command again');
  };
}

function createInstance(file: string, { onLog }: Environment): Instance {
  // Output arrives between steps, but a node can act on it only within a step.
  const lines: string[] = [];
  const logs: string[] = [];
  const stdout = createLineSplitter((line) => lines.push(line));
  const stderr = createLineSplitter((line) => logs.push(line));
  let outputBytes = 0;
  let failure: Error | undefined;
  let inputAt = 0;
  let readAt = 0;
  const { child, kill } = startProcess(file);

  function fail(error: Error): void {
    if (failure === undefined) stderr.flush();
    failure ??= error;
    kill();
    for (const stream of child.stdio ?? []) stream?.destroy();
  }

  for (const [stream, splitter] of [
    [child.stdout, stdout],
    [child.stderr, stderr],
  ] as const) {
    stream?.on('data', (bytes: Uint8Array) => {
      outputBytes += bytes.length;
      try {
        if (outputBytes > PROGRAM_LIMITS.outputBytes)
          throw new Error(`the program wrote more than ${MAX_BUFFER} at once: look for a loop`);
        splitter.write(bytes);
      } catch (error) {
        fail(error as Error);
      }
    });
  }
  child.on('error', (cause) =>
    fail(new Error(`the program did not start (${cause.message}): use fewer nodes`, { cause })),
  );
  child.on('exit', (code, signal) => {
    const ended = signal === null ? `exited with status ${code}` : `was killed by ${signal}`;
    const report = () => fail(new Error(`the program ${ended}`));
    // The streams close when all output has been read, unless another process has inherited them.
    child.on('close', report);
    setTimeout(report, DRAIN_MS).unref();
    kill();
  });

  return {
    step(now, line) {
      for (const log of logs.splice(0)) onLog(log);
      // Pass on the last lines first, because a problem in them is the better explanation.
      if (failure !== undefined && lines.length === 0) throw failure;
      if (line !== undefined) child.stdin?.write(`${line}\n`);
      if ((child.stdin?.writableLength ?? 0) > PROGRAM_LIMITS.outputBytes)
        throw new Error(`the program has left more than ${MAX_BUFFER} of its input unread`);
      outputBytes = 0;
      return { lines: lines.splice(0), deadline: now + POLL_US };
    },
    isReadDue(now, hasInput) {
      if (hasInput) inputAt = now;
      else if (now < readAt) return false;
      // A read may overtake the handler of an input, so repeat it soon. Later reads find the deliveries of timers.
      readAt = now + Math.min(Math.max(now - inputAt, MIN_READ_GAP_US), MAX_READ_GAP_US);
      return true;
    },
    close: () => fail(new Error('the node has stopped')),
  };
}

/** A shell script that becomes the program after one line of input, so that no program runs without the guard. */
const START = 'read -r _ && exec "$0"';
/** A shell script that kills the process groups in its last line of input when that input ends. */
const GUARD = 'while read -r line; do last=$line; done; kill -s KILL -- $last';

/** The process groups of all open instances, as negative process ids. */
const groups = new Set<number>();
/** Runs `GUARD` while there are instances. It works even if this process is killed, which closes the guard's stdin. */
let guard: ChildProcess | undefined;

/** Starts an executable in a new process group. `kill` ends the group, which includes the program's own children. */
function startProcess(file: string): { child: ChildProcess; kill(): void } {
  // The token would let the program control its host.
  const { GOSSIP_TOKEN: _, ...env } = process.env;
  const child = spawn('/bin/sh', ['-c', START, file], { detached: true, env });
  // A write fails if the program has exited, and the exit is reported instead.
  child.stdin?.on('error', () => {});
  if (child.pid === undefined) return { child, kill() {} };
  const group = -child.pid;
  groups.add(group);
  updateGuard();
  if (guard?.pid !== undefined) child.stdin.write('\n');
  else queueMicrotask(() => child.emit('error', new Error('too many processes or open files')));
  let isKilled = false;
  return {
    child,
    kill() {
      if (isKilled) return;
      isKilled = true;
      try {
        process.kill(group, 'SIGKILL');
      } catch {
        // All processes of the group have already exited.
      }
      groups.delete(group);
      updateGuard();
    },
  };
}

function updateGuard(): void {
  if (guard === undefined) {
    guard = spawn('/bin/sh', ['-c', GUARD], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    guard.on('error', () => {}).unref();
    (guard.stdin?.on('error', () => {}) as Socket | undefined)?.unref?.();
  }
  guard.stdin?.write(`${[...groups].join(' ')}\n`);
  if (groups.size > 0) return;
  guard.stdin?.end();
  guard = undefined;
}
