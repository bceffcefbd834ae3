/** Runs a limited amount of work in the background. */
export interface Background {
  /**
   * Starts `work` as soon as there is room for the `bytes` of memory that it holds. Work that exceeds the limit by
   * itself runs alone, and `start` waits until it is done.
   *
   * Throws the first failure of earlier work.
   */
  start(bytes: number, work: () => Promise<void>): Promise<void>;
  /** Waits until all work is done. Rejects with the first failure. */
  end(): Promise<void>;
  /** Rejects on the first failure; never resolves. */
  readonly failed: Promise<never>;
}

/**
 * Creates a background for at most `most` pieces of work at a time, which together hold at most `mostBytes` bytes
 * unless a single one holds more.
 */
export function createBackground(most: number, mostBytes: number): Background {
  let running = 0;
  let held = 0;
  /** Resolves when the next piece of work ends; null while nobody waits for that. */
  let next: PromiseWithResolvers<void> | null = null;
  const failed = Promise.withResolvers<never>();
  let failure: { readonly error: unknown } | null = null;
  // Prevents an unhandled rejection if nothing awaits it.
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
      while (running >= most || (running > 0 && held + bytes > mostBytes)) await waitForOne();
      throwFailure();
      const ended = run(bytes, work);
      if (bytes > mostBytes) await ended;
    },
    async end() {
      while (running > 0) await waitForOne();
      throwFailure();
    },
    failed: failed.promise,
  };
}
