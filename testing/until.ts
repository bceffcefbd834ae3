import { setTimeout as sleep } from 'node:timers/promises';

/** The limit only ends a hang. */
const HANG_MS = 120_000;

/** Waits until a condition holds. Throws an error that names it after two minutes. */
export async function until(what: string, holds: () => unknown): Promise<void> {
  const end = performance.now() + HANG_MS;
  while (!(await holds())) {
    if (performance.now() > end) throw new Error(`gave up waiting until ${what}`);
    await sleep(50);
  }
}
