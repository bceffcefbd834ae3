import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';

/** Time limit of a test, in milliseconds: what takes longer hangs, even on a busy machine. */
const LONGEST = 180_000;

/** For tests: returns the promise, but rejects with `what` after three minutes. */
export function within<T>(what: string, promise: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout>;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${what}: not within ${LONGEST / 1000} s`)), LONGEST);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

/** Defines a test with a time limit. On a timeout, the error contains its name. */
export function timedTest(title: string, body: () => Promise<void>): void {
  test(title, () => within(title, body()));
}

export async function until(holds: () => unknown): Promise<void> {
  while (!(await holds())) await sleep(5, undefined, { ref: false });
}
