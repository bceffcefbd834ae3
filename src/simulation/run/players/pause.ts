import { nextTurn } from '../../../base/runtime/next-turn.ts';

/** Longest time for which runs block the event loop, in milliseconds. */
const PATIENCE = 50;
/**
 * When the event loop last ran. Shared by all runs in this thread, since many short runs block it like a long one does.
 */
let breath = 0;

/** Whether runs have blocked the event loop for so long that they should call `pause`. */
export function isPauseDue(): boolean {
  return performance.now() - breath > PATIENCE;
}

/**
 * Lets the event loop run.
 *
 * @throws the signal's reason if it aborts
 */
export async function pause(signal?: AbortSignal): Promise<void> {
  await nextTurn();
  signal?.throwIfAborted();
  breath = performance.now();
}
