// A custom queue, because p-queue does not deduplicate: it processes a key once for each time it is added.
import { MAX_TIMER_DELAY_MS } from '../../../base/runtime/max-timer-delay.ts';

/** The clock of a queue, which tests replace. */
export interface Clock {
  /** Returns the milliseconds since an arbitrary fixed point in time. */
  now(): number;
  /** Calls a function after a delay. Returns a function that cancels the call. */
  after(milliseconds: number, call: () => void): () => void;
}

export interface QueueOptions {
  /**
   * Processes a key. Never called concurrently for the same key. Returns the delay in milliseconds after which to
   * process the key again, or undefined to wait until the key is added again. If it throws, the key is retried with
   * exponential backoff.
   */
  readonly work: (key: string, signal: AbortSignal) => Promise<number | undefined>;
  /** Maximum number of keys to process concurrently. */
  readonly workers: number;
  /**
   * The backoff after the first failure of a key, in milliseconds. It doubles with each failure, up to `maxBackoffMs`.
   */
  readonly initialBackoffMs?: number;
  readonly maxBackoffMs?: number;
  /** Called for each failure, with the milliseconds until the retry. */
  readonly onFailure?: (key: string, error: unknown, pause: number) => void;
  readonly clock?: Clock;
}

/** A deduplicating queue of keys: a key is queued at most once, no matter how often it is added. */
export interface WorkQueue {
  /** Adds a key. If it is being processed, it is processed once more afterwards. */
  add(key: string): void;
  /**
   * Adds a key after a delay. If a key is scheduled more than once, the earliest time wins. If the key is processed
   * before the delay has passed, the scheduled addition is canceled.
   */
  addAfter(key: string, milliseconds: number): void;
  /** Number of keys that are waiting for a worker. */
  readonly depth: number;
  /** Processes keys until the signal aborts. Resolves when current work has finished. Waiting keys are dropped. */
  run(signal: AbortSignal): Promise<void>;
}

const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 60_000;
const CLOCK: Clock = {
  after(milliseconds, call) {
    const timer = setTimeout(call, milliseconds);
    return () => clearTimeout(timer);
  },
  now: () => performance.now(),
};

/** Creates a queue. It processes keys only while `run` is active. */
export function createQueue(options: QueueOptions): WorkQueue {
  const { work, workers, onFailure = () => {}, clock = CLOCK } = options;
  const { initialBackoffMs = INITIAL_BACKOFF_MS, maxBackoffMs = MAX_BACKOFF_MS } = options;
  const waiting = new Set<string>();
  const working = new Set<string>();
  const later = new Map<string, { readonly at: number; readonly prevent: () => void }>();
  const pauses = new Map<string, number>();
  let running: { readonly signal: AbortSignal; readonly drained: () => void } | null = null;

  function add(key: string): void {
    waiting.add(key);
    start();
  }

  function addAfter(key: string, milliseconds: number): void {
    // Cap the delay at the timer's limit. A key with a longer delay is processed early, which is harmless.
    const wait = Math.min(Math.max(0, milliseconds), MAX_TIMER_DELAY_MS);
    const at = clock.now() + wait;
    const before = later.get(key);
    if (before !== undefined && before.at <= at) return;
    before?.prevent();
    const call = () => {
      later.delete(key);
      add(key);
    };
    later.set(key, { at, prevent: clock.after(wait, call) });
  }

  function start(): void {
    if (running === null || running.signal.aborted) return;
    for (const key of waiting) {
      if (working.size >= workers) return;
      // A key that is currently being processed stays queued until that processing has finished.
      if (!working.has(key)) void processKey(key, running.signal);
    }
  }

  async function processKey(key: string, signal: AbortSignal): Promise<void> {
    waiting.delete(key);
    working.add(key);
    later.get(key)?.prevent();
    later.delete(key);
    try {
      const again = await work(key, signal);
      pauses.delete(key);
      if (again !== undefined && !signal.aborted) addAfter(key, again);
    } catch (error) {
      const pause = pauses.get(key) ?? initialBackoffMs;
      pauses.set(key, Math.min(2 * pause, maxBackoffMs));
      if (!signal.aborted) {
        onFailure(key, error, pause);
        addAfter(key, pause);
      }
    }
    working.delete(key);
    if (signal.aborted && working.size === 0) running?.drained();
    start();
  }

  return {
    add,
    addAfter,
    get depth() {
      return waiting.size;
    },
    async run(signal) {
      const { promise, resolve } = Promise.withResolvers<void>();
      running = { signal, drained: resolve };
      const stop = () => {
        for (const { prevent } of later.values()) prevent();
        later.clear();
        waiting.clear();
        pauses.clear();
        if (working.size === 0) resolve();
      };
      if (signal.aborted) stop();
      else signal.addEventListener('abort', stop, { once: true });
      start();
      await promise;
      running = null;
    },
  };
}
