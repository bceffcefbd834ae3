import { setImmediate } from 'node:timers/promises';

const NAMES = ['SIGINT', 'SIGTERM'] as const;

/**
 * Runs work that may block this thread for long or forever, such as custom code. Listeners for signals could not run in
 * the meantime, so they are removed, and a signal stops the process immediately.
 */
export async function withDefaultSignals<T>(work: () => T | Promise<T>): Promise<T> {
  // Handles signals that arrived before this call.
  await setImmediate();
  const listeners = NAMES.flatMap((name) =>
    process.listeners(name).map((listener) => ({ name, listener })),
  );
  for (const { name, listener } of listeners) process.off(name, listener);
  try {
    return await work();
  } finally {
    for (const { name, listener } of listeners) process.on(name, listener);
  }
}
