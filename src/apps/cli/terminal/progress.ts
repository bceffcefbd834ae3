import { GossipError, type Message, render } from '../../../base/errors/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { exitCodeOf, onSignals } from './interruption.ts';
import { indented } from './print.ts';
import type { ProgressUpdates } from './progress-state.ts';

/** Shows progress on standard error while simulations run. */
export interface TerminalProgress extends ProgressUpdates {
  /** Prints a line of text without garbling the progress bar. */
  say(line: string): void;
  /** Prints a line in place of the bar, if there is none. */
  sayWithoutBar(line: string): void;
  stop(): void;
}

/**
 * Creates a progress bar that shows the remaining time. If standard error is not a terminal, there is no bar, and only
 * lines are printed.
 *
 * @param unit what `total` counts. Default: runs
 */
export async function createProgress(total: number, unit?: string): Promise<TerminalProgress> {
  if (!process.stderr.isTTY) {
    const say = (line: string): void => console.error(indented(line));
    return { step() {}, pause() {}, move() {}, say, sayWithoutBar: say, stop() {} };
  }
  // Imported lazily, so that commands in scripts start faster.
  const { createProgressBar } = await import('./progress-bar.ts');
  return { ...createProgressBar(total, unit), sayWithoutBar() {} };
}

/** Reports the progress of runs to the terminal. */
export interface WatchedRuns extends ProgressUpdates {
  /** Aborts when the user interrupts the runs. */
  readonly signal: AbortSignal;
  readonly notice: (text: Message) => void;
  /** Sets how to count the stored runs after an early end. They include those that the command has not come to yet. */
  countWith(countStored: () => Promise<number>): void;
  /** Hides the progress bar. Call it after all results are stored. Ctrl-C then exits without a message. */
  end(): void;
}

/**
 * Executes runs and shows their progress. If they stop early, prints how many runs are stored. Returns the exit code.
 *
 * @param total the number of runs
 * @param results where the results are stored
 * @param resumeHint returns a sentence that tells the user how to continue after an interruption, or after a failure
 * that is not the simulation's own
 * @param catchesLater as for `onSignals`
 */
export async function watchRuns(
  total: number,
  results: string,
  execute: (runs: WatchedRuns) => Promise<void>,
  resumeHint: (finished: number) => string = () => '',
  catchesLater = false,
): Promise<number> {
  const progress = await createProgress(total);
  let finished = 0;
  let countStored = async () => finished;
  const stored = () => `${finished} of ${total} runs are finished and stored in ${results}`;
  const reportInterrupted = () => {
    progress.stop();
    console.error(`gossip: interrupted; ${stored()}${resumeHint(finished)}`);
  };
  const { signal, stop } = onSignals({ onDeadline: reportInterrupted, catchesLater });
  try {
    await execute({
      signal,
      notice: (text) => progress.say(`gossip: ${render(text, spellFlag)}`),
      step(wasExecuted) {
        finished++;
        progress.step(wasExecuted);
      },
      pause: progress.pause,
      move: progress.move,
      countWith(count) {
        countStored = count;
      },
      end() {
        stop();
        progress.stop();
      },
    });
    return 0;
  } catch (error) {
    finished = await countStored().catch(() => finished);
    if (signal.aborted) {
      reportInterrupted();
      return exitCodeOf(signal);
    }
    progress.stop();
    if (finished > 0)
      console.error(`gossip: ${stored()}${isResumable(error) ? resumeHint(finished) : ''}`);
    throw error;
  } finally {
    stop();
  }
}

/** Whether the same simulation can go on once the problem is fixed. Other errors call for other settings or code. */
function isResumable(error: unknown): boolean {
  if (!(error instanceof GossipError)) return false;
  return error.code === 'failed' || ['StorageFull', 'StorageSettings'].includes(error.reason ?? '');
}
