import { constants } from 'node:os';

/** Maximum time for a graceful shutdown, in milliseconds. */
const DEADLINE = 2000;
/**
 * Signals that arrive within this many milliseconds of the first count as duplicates. The timeout command signals both
 * a process and its group, and under npx a process gets Ctrl-C from both the terminal and npx.
 */
const ECHO = 300;

/**
 * Returns an AbortSignal that aborts on the first SIGINT or SIGTERM, with the name of the signal as the reason. A
 * second signal or the deadline terminates the process immediately.
 *
 * @param lastWords called before the deadline terminates the process
 */
export function onSignals(lastWords = () => console.error('gossip: interrupted')): {
  readonly signal: AbortSignal;
  stop(): void;
} {
  const controller = new AbortController();
  const { signal } = controller;
  const names = ['SIGINT', 'SIGTERM'] as const;
  let timer: NodeJS.Timeout | undefined;
  let heard = 0;
  const listener = (name: NodeJS.Signals) => {
    if (signal.aborted) {
      if (performance.now() - heard > ECHO) process.exit(exitCodeOf(signal));
      return;
    }
    heard = performance.now();
    timer = setTimeout(() => {
      lastWords();
      process.exit(exitCodeOf(signal));
    }, DEADLINE);
    controller.abort(name);
  };
  for (const name of names) process.on(name, listener);
  return {
    signal,
    stop: () => {
      clearTimeout(timer);
      for (const name of names) process.off(name, listener);
    },
  };
}

/** Returns the conventional shell exit code (128 plus the signal number) for an AbortSignal from `onSignals`. */
export function exitCodeOf({ reason }: AbortSignal): number {
  return 128 + constants.signals[reason as 'SIGINT' | 'SIGTERM'];
}
