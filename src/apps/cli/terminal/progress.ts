import { exitCodeOf, onSignals } from './interruption.ts';
import { indented } from './print.ts';

/** Shows progress on standard error while simulations run. */
export interface TerminalProgress {
  /** Counts one more finished run. */
  step(): void;
  /**
   * Updates the partial progress of the runs that are still in progress. `runs` is the sum of their completed
   * fractions.
   *
   * @param left the remaining time, if it is known; by default it is estimated from the rate of progress
   */
  move(runs: number, left?: string): void;
  /** Prints a line without breaking the bar. */
  say(line: string): void;
  stop(): void;
}

/** Creates a progress bar with the remaining time. Without a terminal, it prints only messages. */
export async function createProgress(total: number): Promise<TerminalProgress> {
  if (!process.stderr.isTTY)
    return { step() {}, move() {}, say: (line) => console.error(indented(line)), stop() {} };
  // Imported lazily, so that commands in scripts start faster.
  const { createProgressBar } = await import('./progress-bar.ts');
  return createProgressBar(total);
}

/** Reports the progress of runs to the terminal. */
export interface WatchedRuns {
  /** Aborts when the user interrupts the runs. */
  readonly signal: AbortSignal;
  notice(text: string): void;
  /** Counts one more finished run. */
  step(): void;
  readonly move: TerminalProgress['move'];
  /**
   * Hides the progress bar. Call it after all results are stored. From then on, a signal terminates the process
   * immediately, even if the reader of the output is blocked.
   */
  end(): void;
}

/**
 * Executes runs and shows their progress. If they stop early, prints how many runs are stored. Returns the exit code.
 *
 * @param total the number of runs
 * @param results where the results are stored
 * @param resumeHint returns a sentence that tells the user how to continue after an interruption
 */
export async function watchRuns(
  total: number,
  results: string,
  execute: (runs: WatchedRuns) => Promise<void>,
  resumeHint: (finished: number) => string = () => '',
): Promise<number> {
  const progress = await createProgress(total);
  let finished = 0;
  const stored = () => `${finished} of ${total} runs are finished and stored in ${results}`;
  const reportInterrupted = () => {
    progress.stop();
    console.error(`gossip: interrupted; ${stored()}${resumeHint(finished)}`);
  };
  const { signal, stop } = onSignals(reportInterrupted);
  try {
    await execute({
      signal,
      notice: (text) => progress.say(`gossip: ${text}`),
      step() {
        finished++;
        progress.step();
      },
      move: progress.move,
      end() {
        stop();
        progress.stop();
      },
    });
    return 0;
  } catch (error) {
    if (signal.aborted) {
      reportInterrupted();
      return exitCodeOf(signal);
    }
    progress.stop();
    if (finished > 0) console.error(`gossip: ${stored()}`);
    throw error;
  } finally {
    stop();
  }
}
