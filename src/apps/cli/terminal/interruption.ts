import { catchSignals, exitCodeOfSignal, handleSignals } from '../../../base/runtime/signals.ts';

/** Maximum time for a graceful shutdown, in milliseconds. */
const SHUTDOWN_DEADLINE_MS = 2000;
/**
 * A signal that arrives within this many milliseconds of the first signal is ignored as a duplicate. Duplicates occur
 * because the `timeout` command signals both a process and its process group. Under npx, a process also receives Ctrl-C
 * twice: from the terminal and from npx.
 */
const DUPLICATE_SIGNAL_WINDOW_MS = 300;

/** When a command begins to stop gracefully, and what it says if that takes too long. */
export interface InterruptionOptions {
  /** Called just before the process exits because the time has run out. */
  readonly onDeadline?: () => void;
  /**
   * Whether the caller calls `catchSignals`, after it has run custom code in this thread. Until then, a signal ends the
   * process even in an endless loop.
   */
  readonly catchesLater?: boolean;
}

/**
 * Returns an AbortSignal that aborts on the first SIGINT or SIGTERM, with the name of the signal as the reason. The
 * process then has `SHUTDOWN_DEADLINE_MS` to shut down gracefully. After that time, or on a second signal, it exits
 * immediately.
 */
export function onSignals({
  onDeadline = () => console.error('gossip: interrupted'),
  catchesLater,
}: InterruptionOptions = {}): {
  readonly signal: AbortSignal;
  /** Gives a later shutdown this many milliseconds for work of its own, in addition. */
  extend(ms: number): void;
  stop(): void;
} {
  const controller = new AbortController();
  const { signal } = controller;
  let timer: NodeJS.Timeout | undefined;
  let firstSignalAt = 0;
  let deadline = SHUTDOWN_DEADLINE_MS;
  const release = handleSignals((name) => {
    if (signal.aborted) {
      if (performance.now() - firstSignalAt > DUPLICATE_SIGNAL_WINDOW_MS)
        process.exit(exitCodeOf(signal));
      return;
    }
    firstSignalAt = performance.now();
    timer = setTimeout(() => {
      onDeadline();
      process.exit(exitCodeOf(signal));
    }, deadline);
    controller.abort(name);
  });
  if (!catchesLater) catchSignals();
  return {
    signal,
    extend(ms) {
      deadline += ms;
    },
    stop: () => {
      clearTimeout(timer);
      release();
    },
  };
}

/** Returns the conventional shell exit code (128 plus the signal number) for an AbortSignal from `onSignals`. */
export function exitCodeOf({ reason }: AbortSignal): number {
  return exitCodeOfSignal(reason);
}

/** Runs an action that stops gracefully on Ctrl-C. Returns its exit code, or that of the signal that stopped it. */
export async function withInterruption(
  action: (signal: AbortSignal) => Promise<number>,
  options?: InterruptionOptions,
): Promise<number> {
  const { signal, stop } = onSignals(options);
  try {
    return await action(signal);
  } catch (error) {
    if (!signal.aborted) throw error;
    console.error('gossip: interrupted');
    return exitCodeOf(signal);
  } finally {
    stop();
  }
}
