import { parentPort, Worker, workerData } from 'node:worker_threads';
import { GossipError, inputError } from '../errors/index.ts';
import { LONGEST_DELAY } from '../runtime/longest-delay.ts';
import { ownModule } from '../runtime/own-files.ts';
import { loadPluginFile } from './files.ts';
import type { PluginKind } from './registry.ts';

/** Maximum duration of a check of custom code, in seconds. */
export const CHECK_LIMIT = 10;
/** Maximum time for the thread to exit after the check, in seconds. */
const END_LIMIT = 3;
/** Memory limit for the objects of custom code, in megabytes. */
const MOST_MEGABYTES = 256;

/** What is checked. */
export interface PluginCheck {
  /** PluginKind.noun of what the file contains. */
  readonly noun: string;
  /** The functions that the check calls, for messages: "weigh". */
  readonly functions: string;
  /** Path for ownModule; the module calls answerCheck. */
  readonly module: string;
  /** Maximum duration of the check, in seconds. */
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
  { noun, functions, module, limit = CHECK_LIMIT }: PluginCheck,
): Promise<readonly Finding[]> {
  const thread = new Worker(ownModule(module), {
    workerData: { noun, file },
    resourceLimits: { maxOldGenerationSizeMb: MOST_MEGABYTES },
  });
  let step: Step = 'load';
  let findings: readonly Finding[] | null = null;
  const ended = Promise.withResolvers<void>();
  const refuse = (problem: string) => ended.reject(inputError(problem));
  const late = () =>
    refuse(`${file} ${findings === null ? tooLong(step, functions, limit) : GOES_ON}`);
  let timer: NodeJS.Timeout | undefined;
  thread.on('message', (message: CheckMessage<Finding>) => {
    // The timer starts with the first message: a slow start of the thread on a busy machine is not the file's fault.
    timer ??= setTimeout(late, Math.min(limit * 1000, LONGEST_DELAY));
    if ('step' in message) step = message.step;
    else if ('refused' in message) refuse(message.refused);
    else {
      findings = message.findings;
      clearTimeout(timer);
      timer = setTimeout(late, END_LIMIT * 1000);
    }
  });
  thread.on('error', (error) => refuse(`${file} ${failure(error, noun, functions)}`));
  thread.on('exit', () =>
    findings === null ? refuse(`${file} ${endOf(step, functions)}`) : ended.resolve(),
  );
  try {
    await ended.promise;
    return findings!;
  } finally {
    clearTimeout(timer);
    await thread.terminate();
  }
}

const GOES_ON =
  'keeps the process alive after the check: remove timers, servers and other background work';

/** Explains why a thread exits before its check is done. */
function endOf(step: Step, functions: string): string {
  if (step === 'load') return 'exits the process while it loads: remove process.exit';
  return step === 'idle'
    ? 'never finishes loading: remove the top-level await that does not settle'
    : // Deno reports both cases alike.
      `exits the process in ${functions}: remove process.exit, or use less than ${MOST_MEGABYTES} MB of memory`;
}

/** Explains why a check takes too long. */
function tooLong(step: Step, functions: string, seconds: number): string {
  return step === 'check'
    ? `is still in ${functions} after ${seconds} s: look for an endless loop`
    : `is not loaded after ${seconds} s: look for an endless loop or an await that does not settle`;
}

function failure(error: unknown, noun: string, functions: string): string {
  return (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY'
    ? `needs more than ${MOST_MEGABYTES} MB of memory: reduce what the ${noun} stores`
    : `throws outside of ${functions}: ${(error as Error)?.message ?? error}`;
}

/** A message from the thread of a check: its next step, an error, or its findings. */
type CheckMessage<Finding> =
  | { readonly step: Step }
  | { readonly refused: string }
  | { readonly findings: readonly Finding[] };

/** What the thread is doing. `idle` means that its event loop is empty, but the file is not loaded yet. */
type Step = 'load' | 'idle' | 'check';

/** Loads and checks the file that checkPluginFile gave to this thread, if it is of this kind, and sends the findings. */
export async function answerCheck<Code, Finding>(
  kind: PluginKind<Code>,
  check: (code: Code, file: string) => readonly Finding[] | Promise<readonly Finding[]>,
): Promise<void> {
  if (workerData.noun !== kind.noun) return;
  const say = (message: CheckMessage<Finding>) => parentPort!.postMessage(message);
  const idle = () => say({ step: 'idle' });
  process.once('beforeExit', idle);
  say({ step: 'load' });
  try {
    const { code } = await loadPluginFile(kind, workerData.file);
    process.off('beforeExit', idle);
    say({ step: 'check' });
    say({ findings: await check(code, workerData.file) });
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    say({ refused: error.message });
  }
}
