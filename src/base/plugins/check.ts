import { clearInterval, setInterval } from 'node:timers';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { GossipError, inputError, type Message, withPlace } from '../errors/index.ts';
import { resolveProgramModule } from '../runtime/program-files.ts';
import { loadPluginFile } from './files.ts';
import type { PluginKind } from './registry.ts';

/**
 * The time limit for custom code during a check, in seconds. It covers both computing and waiting, and restarts
 * whenever the check makes progress.
 */
export const CHECK_TIMEOUT_SECONDS = 10;
/** Maximum time for the thread to exit after the check, in seconds. */
const EXIT_TIMEOUT_SECONDS = 3;
/** Interval of the watchdog and of the thread's heartbeat, in milliseconds. */
const TICK_MS = 100;
/**
 * The minimum time that the watchdog deducts from the time limit per tick, in milliseconds. This ensures that code that
 * blocks without using the CPU also times out eventually.
 */
const MIN_TICK_MS = 5;
/** The heap limit of the thread that checks custom code, in megabytes. */
const MAX_MEGABYTES = 256;

/** Describes the check for one kind of plugin. */
export interface PluginCheck {
  /** The kind of plugin that the file contains, as its `PluginKind.noun`, such as "strategy". */
  readonly noun: string;
  /** The names of the functions that the check calls, for use in messages, such as "weigh". */
  readonly functions: string;
  /**
   * The path of the module that runs in the worker thread and calls `answerCheck`. The path is passed to
   * `resolveProgramModule`.
   */
  readonly module: string;
  /** The time limit in seconds. Defaults to `CHECK_TIMEOUT_SECONDS`. */
  readonly limit?: number;
}

/**
 * Checks the code in a file. The check runs in its own thread, because the code may block or exit.
 *
 * @returns the findings of answerCheck
 * @throws GossipError `input` if the file cannot be loaded, or if its code exits the process, never returns, uses too
 * much memory, or keeps running after the check
 */
export async function checkPluginFile<Finding>(
  file: string,
  { noun, functions, module, limit = CHECK_TIMEOUT_SECONDS }: PluginCheck,
): Promise<readonly Finding[]> {
  const thread = new Worker(resolveProgramModule(module), {
    workerData: { noun, file },
    resourceLimits: { maxOldGenerationSizeMb: MAX_MEGABYTES },
  });
  let step: Step = 'load';
  let findings: readonly Finding[] | null = null;
  const ended = Promise.withResolvers<void>();
  const fail = (problem: Message) => ended.reject(inputError(problem));
  let watchdog: Watchdog | undefined;
  const watch = (seconds: number, problem: string) => {
    watchdog?.stop();
    watchdog = startWatchdog(seconds, () => fail(`${file} ${problem}`));
  };
  thread.on('message', (message: CheckMessage<Finding>) => {
    if (message === 'heartbeat') watchdog?.heartbeat();
    else if ('refused' in message) fail(message.refused);
    else if ('step' in message) {
      step = message.step;
      watch(limit, describeTimeout(step, functions, limit));
    } else {
      findings = message.findings;
      watch(EXIT_TIMEOUT_SECONDS, KEEPS_RUNNING_MESSAGE);
    }
  });
  thread.on('error', (error) => fail(`${file} ${describeFailure(error, noun, functions)}`));
  thread.on('exit', () =>
    findings === null ? fail(`${file} ${describeEarlyExit(step, functions)}`) : ended.resolve(),
  );
  try {
    await ended.promise;
    return findings!;
  } finally {
    // A late message must not start another watchdog.
    thread.removeAllListeners('message');
    watchdog?.stop();
    await thread.terminate();
  }
}

interface Watchdog {
  /**
   * Reports that the thread's event loop is responsive, so the custom code is waiting rather than starved of CPU. The
   * current tick then counts in full toward the time limit.
   */
  heartbeat(): void;
  stop(): void;
}

/**
 * Calls `onTimeout` once the worker thread has spent `seconds` computing or waiting.
 *
 * Computing is measured in CPU time, because on a busy machine most wall-clock time goes to other programs. The
 * watchdog uses the CPU time of the whole process, since not all supported runtimes report CPU time per worker.
 */
function startWatchdog(seconds: number, onTimeout: () => void): Watchdog {
  let remainingMs = seconds * 1000;
  let usage = process.cpuUsage();
  let isWaiting = false;
  const timer = setInterval(() => {
    const { user, system } = process.cpuUsage(usage);
    const cpuMs = Math.min(TICK_MS, Math.max(MIN_TICK_MS, (user + system) / 1000));
    remainingMs -= isWaiting ? TICK_MS : cpuMs;
    usage = process.cpuUsage();
    isWaiting = false;
    if (remainingMs <= 0) onTimeout();
  }, TICK_MS);
  return {
    heartbeat() {
      isWaiting = true;
    },
    stop: () => clearInterval(timer),
  };
}

const KEEPS_RUNNING_MESSAGE =
  'keeps the process alive after the check: remove timers, servers and other background work';

/** Explains why a thread exited before its check finished. */
function describeEarlyExit(step: Step, functions: string): string {
  if (step === 'load') return 'exits the process while being loaded: remove process.exit';
  return step === 'idle'
    ? 'never finishes loading: remove the top-level await whose promise never settles'
    : // The message names both causes, because on Deno a call to process.exit is indistinguishable from running out of
      // memory.
      `exits the process while running ${functions}: remove process.exit, or use less than ${MAX_MEGABYTES} MB of memory`;
}

/** Explains why a check takes too long. */
function describeTimeout(step: Step, functions: string, seconds: number): string {
  return step === 'check'
    ? `is still running ${functions} after ${seconds} s: look for an endless loop`
    : `has not finished loading after ${seconds} s: look for an endless loop or an await whose promise never settles`;
}

function describeFailure(error: unknown, noun: string, functions: string): string {
  return (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY'
    ? `needs more than ${MAX_MEGABYTES} MB of memory: reduce what the ${noun} stores`
    : `throws outside of ${functions}: ${(error as Error)?.message ?? error}`;
}

/** A message from the thread of a check: a heartbeat, its next step, an error, or its findings. */
type CheckMessage<Finding> =
  | 'heartbeat'
  | { readonly step: Step }
  | { readonly refused: Message }
  | { readonly findings: readonly Finding[] };

/**
 * What the worker thread is doing. `idle` means that the file has not finished loading although the event loop is
 * empty, so the file is stuck in a top-level await.
 */
type Step = 'load' | 'idle' | 'check';

/**
 * The worker side of `checkPluginFile`. Loads and checks the file that was passed to this thread, and posts the
 * findings. Does nothing if the thread was started for another kind of plugin.
 *
 * @param check performs the check. It may call `onProgress` to restart the time limit
 */
export async function answerCheck<Code, Finding>(
  kind: PluginKind<Code>,
  check: (
    code: Code,
    file: string,
    onProgress: () => void,
  ) => readonly Finding[] | Promise<readonly Finding[]>,
): Promise<void> {
  if (workerData.noun !== kind.noun) return;
  const post = (message: CheckMessage<Finding>) => parentPort!.postMessage(message);
  const idle = () => post({ step: 'idle' });
  process.once('beforeExit', idle);
  post({ step: 'load' });
  setInterval(() => post('heartbeat'), TICK_MS).unref();
  try {
    const { code } = await loadPluginFile(kind, workerData.file);
    process.off('beforeExit', idle);
    const onProgress = () => post({ step: 'check' });
    onProgress();
    post({ findings: await check(code, workerData.file, onProgress) });
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    post({ refused: withPlace(error) });
  }
}
