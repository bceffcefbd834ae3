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

const START = Date.UTC(2026, 0);
/** Set within a test. Test files share a process, so a timer that another one has left must not draw from the seed. */
const isVirtual = new AsyncLocalStorage<true>();

export async function inVirtualTime<Result>(
  seed: number,
  use: (time: VirtualTime) => Promise<Result>,
): Promise<Result> {
  const random = sequence(deriveKey([seed]));
  const events: { at: number; owner: Owner; act: (() => void) | null }[] = [];
  let current: Owner = { skew: 0 };
  let now = 0;

  const schedule = (owner: Owner, act: () => void, delay = 0) =>
    insert({ at: now + Math.max(delay, 1), owner, act });

  function insert(event: (typeof events)[number]) {
    events.splice(events.findLastIndex(({ at }) => at <= event.at) + 1, 0, event);
    return event;
  }

  function runAs<Result>(owner: Owner, act: () => Result): Result {
    current = owner;
    return act();
  }

  async function pass(duration: number): Promise<void> {
    const end = now + duration;
    await setImmediate();
    while (events[0]?.at <= end) {
      const event = events.shift()!;
      const { at, owner, act } = event;
      if (act === null || owner.isDead) continue;
      now = at;
      if (at < (owner.pausedUntil ?? 0)) {
        insert(Object.assign(event, { at: owner.pausedUntil! }));
        continue;
      }
      runAs(owner, act);
      await setImmediate();
    }
    now = end;
  }

  const restores = [
    replace(globalThis, 'setTimeout', (act, delay) => schedule(current, act, delay)),
    replace(globalThis, 'clearTimeout', (event) => event && Object.assign(event, { act: null })),
    replace(Date, 'now', () => START + Math.floor(now) + current.skew),
    replace(performance, 'now', () => now),
    replace(Math, 'random', random),
    replace(crypto, 'getRandomValues', (array) => {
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

function replace(object: object, key: string, value: (...args) => unknown): () => void {
  const original = object[key];
  object[key] = (...args) => (isVirtual.getStore() ? value(...args) : original.apply(object, args));
  return () => Object.assign(object, { [key]: original });
}
