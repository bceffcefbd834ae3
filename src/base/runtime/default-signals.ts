import { setImmediate } from 'node:timers/promises';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/**
 * Runs work, such as custom code, that may block this thread for a long time or forever. Signal listeners cannot run
 * while the thread is blocked, so they are removed until the work ends. In the meantime, SIGINT and SIGTERM terminate
 * the process immediately.
 */
export async function withDefaultSignals<T>(work: () => T | Promise<T>): Promise<T> {
  // Let the listeners handle any signals that arrived before this call.
  await setImmediate();
  const listeners = SIGNALS.flatMap((name) =>
    process.listeners(name).map((listener) => ({ name, listener })),
  );
  for (const { name, listener } of listeners) process.off(name, listener);
  try {
    return await work();
  } finally {
    for (const { name, listener } of listeners) process.on(name, listener);
  }
}
