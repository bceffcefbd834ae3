/** Runs a limited amount of work in the background. */
export interface Background {
  /**
   * Starts `work` as soon as there is room for it within the limits. If `bytes` alone exceeds the memory limit, the
   * work runs by itself, and `start` waits until it is done.
   *
   * If earlier work has failed, throws the first such failure.
   *
   * @param bytes the memory that the work holds while it runs
   */
  start(bytes: number, work: () => Promise<void>): Promise<void>;
  /** Waits until all work is done. Rejects with the first failure. */
  end(): Promise<void>;
  /** Rejects on the first failure; never resolves. */
  readonly failed: Promise<never>;
}

/** The default limits, for finished runs that are being written: their count, and the bytes of their histories. */
const MAX_PENDING_WRITES = 16;
const MAX_PENDING_WRITE_BYTES = 2 ** 26;

/**
 * Creates a background queue that runs at most `maxConcurrent` tasks at a time. Together the tasks hold at most
 * `maxBytes` bytes, unless a single task holds more.
 */
export function createBackground(
  maxConcurrent = MAX_PENDING_WRITES,
  maxBytes = MAX_PENDING_WRITE_BYTES,
): Background {
  let running = 0;
  let held = 0;
  /** Resolves when the next task ends; null while no caller is waiting. */
  let next: PromiseWithResolvers<void> | null = null;
  const failed = Promise.withResolvers<never>();
  let failure: { readonly error: unknown } | null = null;
  // Prevents an unhandled rejection if no caller awaits `failed`.
  failed.promise.catch(() => {});

  const throwFailure = () => {
    if (failure !== null) throw failure.error;
  };

  function waitForOne(): Promise<void> {
    next ??= Promise.withResolvers();
    return next.promise;
  }

  async function run(bytes: number, work: () => Promise<void>): Promise<void> {
    running++;
    held += bytes;
    try {
      await work();
    } catch (error) {
      failure ??= { error };
      failed.reject(error);
    }
    running--;
    held -= bytes;
    next?.resolve();
    next = null;
  }

  return {
    async start(bytes, work) {
      while (running >= maxConcurrent || (running > 0 && held + bytes > maxBytes))
        await waitForOne();
      throwFailure();
      const ended = run(bytes, work);
      if (bytes > maxBytes) await ended;
    },
    async end() {
      while (running > 0) await waitForOne();
      throwFailure();
    },
    failed: failed.promise,
  };
}
