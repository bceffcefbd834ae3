import { secondsText } from '../../../simulation/estimate/format.ts';
import type { TerminalProgress } from './progress.ts';

/** How far a command has come. */
export interface ProgressState extends Pick<TerminalProgress, 'step' | 'pause' | 'move'> {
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
export function createProgressState(total: number, now = () => performance.now()): ProgressState {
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
      return `${finished} of ${total} runs${detail ? `, ${detail}` : ''}`;
    },
  };
}
