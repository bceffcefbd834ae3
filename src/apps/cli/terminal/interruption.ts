import { constants } from 'node:os';

/** Maximum time for an orderly exit, in milliseconds. */
const DEADLINE = 2000;
/**
 * Signals within this time count as one, in milliseconds. The timeout command signals both a process and its group, as
 * do a terminal and npx together.
 */
const ECHO = 300;

/**
 * Aborts at the first SIGINT or SIGTERM, with the name of the signal as the reason. A second signal or the deadline
 * terminates the process at once.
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

/** Returns the exit code of a process that a signal of `onSignals` stopped, by the convention of shells. */
export function exitCodeOf({ reason }: AbortSignal): number {
  return 128 + constants.signals[reason as 'SIGINT' | 'SIGTERM'];
}
