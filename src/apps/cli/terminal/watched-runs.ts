import { exitCodeOf, onSignals } from './interruption.ts';
import { createProgress } from './progress.ts';

/** Reports the progress of runs to the terminal. */
export interface WatchedRuns {
  /** Aborts when the user interrupts the runs. */
  readonly signal: AbortSignal;
  notice(text: string): void;
  /** Counts one more finished run. */
  step(): void;
  /**
   * Hides the progress after all results are stored. From then on, a signal terminates the process at once, even if the
   * reader of the output is blocked.
   */
  end(): void;
}

/**
 * Plays runs and shows their progress. If they stop early, prints how many are stored. Returns the exit code.
 *
 * @param total the number of runs
 * @param results where the results are stored
 * @param goingOn returns a sentence on how to continue after an interruption
 */
export async function watchRuns(
  total: number,
  results: string,
  play: (runs: WatchedRuns) => Promise<void>,
  goingOn = () => '',
): Promise<number> {
  const progress = await createProgress(total);
  let finished = 0;
  const kept = () => `${finished} of ${total} runs are finished and stored in ${results}`;
  const sayInterrupted = () => {
    progress.stop();
    console.error(`gossip: interrupted; ${kept()}${goingOn()}`);
  };
  const { signal, stop } = onSignals(sayInterrupted);
  try {
    await play({
      signal,
      notice: (text) => progress.say(`gossip: ${text}`),
      step() {
        finished++;
        progress.step();
      },
      end() {
        stop();
        progress.stop();
      },
    });
    return 0;
  } catch (error) {
    if (signal.aborted) {
      sayInterrupted();
      return exitCodeOf(signal);
    }
    progress.stop();
    if (finished > 0) console.error(`gossip: ${kept()}`);
    throw error;
  } finally {
    stop();
  }
}
