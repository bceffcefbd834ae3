/** The maximum number of calls that begin in one turn of the event loop. Fewer would slow down busy clients. */
const MAX_CALLS_PER_TURN = 8;

/** Resolves when a call may begin. A call whose `closed` resolves first gives up its place. */
export type Pacer = (closed: Promise<void>) => Promise<void>;

/**
 * Spreads calls over turns of the event loop, in the order of their arrival, so that timers and other sockets get their
 * turn however many calls arrive at once.
 */
export function createPacer(): Pacer {
  const waiting = new Set<() => void>();
  let begun = 0;

  function count(): void {
    if (begun++ === 0) setImmediate(startTurn);
  }

  function startTurn(): void {
    begun = 0;
    for (const begin of waiting.values().take(MAX_CALLS_PER_TURN)) {
      waiting.delete(begin);
      count();
      begin();
    }
  }

  return async (closed) => {
    if (begun < MAX_CALLS_PER_TURN) return count();
    const { promise, resolve } = Promise.withResolvers<void>();
    waiting.add(resolve);
    await Promise.race([promise, closed]);
    waiting.delete(resolve);
  };
}
