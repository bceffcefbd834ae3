/** What a ticker needs of the time. Times are in milliseconds. */
export interface Timers {
  /** Returns a time that never goes back. */
  now(): number;
  /** Schedules a call, and returns a function that cancels it. */
  schedule(call: () => void, delay: number): () => void;
}

const REAL_TIMERS: Timers = {
  now: () => performance.now(),
  schedule(call, delay) {
    const timer = setTimeout(call, delay);
    return () => clearTimeout(timer);
  },
};

/**
 * Calls `tick` once per period, at a random phase, and returns a function that stops it. Ticks keep to their grid, so
 * delays do not add up. Those that a busy or suspended process has missed are dropped, so they never come in a burst.
 *
 * @param period in milliseconds
 * @param tick receives the number of ticks that were dropped since the last one
 */
export function startTicker(
  period: number,
  tick: (missed: number) => void,
  { now, schedule }: Timers = REAL_TIMERS,
): () => void {
  const phase = Math.random() * period;
  let due = now() + phase;
  let cancel = schedule(fire, phase);

  function fire(): void {
    const time = now();
    // A timer can fire slightly early.
    const missed = Math.max(Math.floor((time - due) / period), 0);
    due += (missed + 1) * period;
    cancel = schedule(fire, due - time);
    tick(missed);
  }

  return () => cancel();
}
