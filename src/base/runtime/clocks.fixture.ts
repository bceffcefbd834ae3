/** Clocks and timers that a test controls, so that its outcome does not depend on the speed of the machine. */

/** A delay that never passes in a test, in milliseconds. `withHeldTimers` recognizes timers by it. */
export const HELD = 3_600_001;
/** How much shorter such a delay may be, in milliseconds: grpc-js computes it from a deadline and the current time. */
const ELAPSED = 60_000;

/** Runs a test in which `expire` fires the pending timers of the global `setTimeout` that were set for HELD. */
export async function withHeldTimers<T>(use: (expire: () => void) => Promise<T>): Promise<T> {
  const { setTimeout: set, clearTimeout: clear } = globalThis;
  const held = new Map<ReturnType<typeof set>, () => void>();
  Object.assign(globalThis, {
    setTimeout(action: (...args: unknown[]) => void, delay = 0, ...args: unknown[]) {
      const timer = set(action, delay, ...args);
      if (delay <= HELD && delay > HELD - ELAPSED) held.set(timer, () => action(...args));
      return timer;
    },
    clearTimeout(timer: ReturnType<typeof set>) {
      held.delete(timer);
      clear(timer);
    },
  });
  try {
    return await use(() => {
      for (const [timer, action] of held) {
        clearTimeout(timer);
        action();
      }
    });
  } finally {
    Object.assign(globalThis, { setTimeout: set, clearTimeout: clear });
    for (const timer of held.keys()) clear(timer);
  }
}

/** Runs a test in which `performance.now()` returns `clock.now`, which starts at 0 and only the test changes. */
export async function withClock<T>(use: (clock: { now: number }) => Promise<T>): Promise<T> {
  const { now } = performance;
  const clock = { now: 0 };
  performance.now = () => clock.now;
  try {
    return await use(clock);
  } finally {
    performance.now = now;
  }
}
