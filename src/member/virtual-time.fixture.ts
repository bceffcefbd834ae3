/** For tests: replaces timers, clocks and randomness, so that minutes pass in milliseconds and a seed repeats exactly. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import { deriveKey, sequence } from '../base/random/index.ts';

/** A process. Its timers end when it dies, and its clock is ahead by `skew` milliseconds. */
export interface Owner {
  skew: number;
  isDead?: boolean;
  /** Until this time, its timers wait. */
  pausedUntil?: number;
}

/** The time of a test, in milliseconds. */
export interface VirtualTime {
  now(): number;
  /** Runs an action in a process, and with it all that follows without a timer. */
  runAs<Result>(owner: Owner, act: () => Result): Result;
  schedule(owner: Owner, act: () => void, delay: number): void;
  pass(duration: number): Promise<void>;
}

interface Timer {
  at: number;
  readonly owner: Owner;
  /** Null if it was cleared. */
  readonly act: (() => void) | null;
}

const START = Date.UTC(2026, 0);
/** Set within a test. Test files share a process, so a timer that another one has left must not draw from the seed. */
const isVirtual = new AsyncLocalStorage<true>();

export async function inVirtualTime<Result>(
  seed: number,
  use: (time: VirtualTime) => Promise<Result>,
): Promise<Result> {
  const random = sequence(deriveKey([seed]));
  const events = createQueue();
  let current: Owner = { skew: 0 };
  let now = 0;

  const schedule = (owner: Owner, act: () => void, delay = 0) =>
    events.insert({ at: now + Math.max(delay, 1), owner, act });

  function runAs<Result>(owner: Owner, act: () => Result): Result {
    current = owner;
    return act();
  }

  async function pass(duration: number): Promise<void> {
    const end = now + duration;
    await setImmediate();
    while (events.firstTime() <= end) {
      const event = events.shift();
      const { at, owner, act } = event;
      if (act === null || owner.isDead) continue;
      now = at;
      if (at < (owner.pausedUntil ?? 0)) {
        events.insert(Object.assign(event, { at: owner.pausedUntil! }));
        continue;
      }
      runAs(owner, act);
      await setImmediate();
    }
    now = end;
  }

  const restores = [
    replace(globalThis, 'setTimeout', (act, delay) => schedule(current, act, delay)),
    replace(
      globalThis,
      'clearTimeout',
      (event?: Timer) => event && Object.assign(event, { act: null }),
    ),
    replace(Date, 'now', () => START + Math.floor(now) + current.skew),
    replace(performance, 'now', () => now),
    replace(Math, 'random', random),
    replace(crypto, 'getRandomValues', (array: Uint32Array) => {
      array.set(array.map(() => random() * 2 ** 32));
      return array;
    }),
  ];
  try {
    return await isVirtual.run(true, use, { now: () => now, runAs, schedule, pass });
  } finally {
    for (const restore of restores) restore();
  }
}

/** A binary heap. Timers with the same time keep their order. */
function createQueue() {
  const heap: { readonly timer: Timer; readonly serial: number }[] = [];
  let serial = 0;
  const isBefore = (a: number, b: number): boolean =>
    a < heap.length && (heap[a].timer.at - heap[b].timer.at || heap[a].serial - heap[b].serial) < 0;

  function swap(a: number, b: number): void {
    [heap[a], heap[b]] = [heap[b], heap[a]];
  }

  return {
    firstTime: (): number => heap[0]?.timer.at,
    insert(timer: Timer): Timer {
      let index = heap.push({ timer, serial: serial++ }) - 1;
      for (; index > 0 && isBefore(index, (index - 1) >> 1); index = (index - 1) >> 1)
        swap(index, (index - 1) >> 1);
      return timer;
    },
    shift(): Timer {
      swap(0, heap.length - 1);
      const { timer } = heap.pop()!;
      for (let index = 0; ; ) {
        const left = 2 * index + 1;
        const child = isBefore(left + 1, left) ? left + 1 : left;
        if (!isBefore(child, index)) return timer;
        swap(index, child);
        index = child;
      }
    },
  };
}

function replace(object: object, key: string, value: (...args: never[]) => unknown): () => void {
  const original = Reflect.get(object, key);
  Reflect.set(object, key, (...args: never[]) =>
    isVirtual.getStore() ? value(...args) : original.apply(object, args),
  );
  return () => Object.assign(object, { [key]: original });
}
