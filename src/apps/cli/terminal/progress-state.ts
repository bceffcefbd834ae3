import { secondsText } from '../../../simulator/estimate/format.ts';

/** What a command reports about its runs. */
export interface ProgressUpdates {
  /** Counts one more finished run. Only one that was executed (the default) tells how long the others will take. */
  step(wasExecuted?: boolean): void;
  /** Shows another activity in place of the remaining time, until it is called with null. Its time is not counted. */
  pause(activity: string | null): void;
  /**
   * Updates the progress of the unfinished runs. `runs` is the sum of the completed fractions of these runs. For
   * example, it is 1 if two runs are each half finished.
   *
   * @param left the remaining time, if it is known; by default it is estimated from the rate of progress
   */
  move(runs: number, left?: string): void;
}

/** How far a command has come. */
interface ProgressState extends ProgressUpdates {
  /** Returns the number of finished runs, plus the completed fractions of the others. */
  value(): number;
  /** Returns a text such as "2 of 5 runs, 9 s left". It has no time until a run has made progress. */
  describe(): string;
}

/**
 * Creates the state of `total` runs. The remaining time follows from the mean speed of the executed ones.
 *
 * @param now returns the time, in milliseconds
 */
export function createProgressState(
  total: number,
  now = () => performance.now(),
  unit = 'runs',
): ProgressState {
  let finished = 0;
  let executed = 0;
  let begun = 0;
  let knownLeft: string | undefined;
  let activity: string | null = null;
  let busyMs = 0;
  let updatedAt = now();

  function updateTime(): void {
    if (activity === null) busyMs += now() - updatedAt;
    updatedAt = now();
  }

  const value = (): number => Math.min(total, finished + begun);

  function describeLeft(): string | undefined {
    updateTime();
    if (executed + begun === 0) return undefined;
    return secondsText(Math.ceil(((total - value()) * busyMs) / (executed + begun) / 1000));
  }

  return {
    value,
    step(wasExecuted = true) {
      finished++;
      if (wasExecuted) executed++;
    },
    pause(next) {
      updateTime();
      activity = next;
    },
    move(runs, left) {
      begun = runs;
      knownLeft = left;
    },
    describe() {
      const left = knownLeft ?? describeLeft();
      const detail = activity ?? (left && `${left} left`);
      return `${finished} of ${total} ${unit}${detail ? `, ${detail}` : ''}`;
    },
  };
}
