import { createQueue, isWord, type QueuedEvent } from './queue.ts';

/** The clock of a run, and its events, within limits that stop a protocol that has run away. */
export interface Scheduler {
  /** The event that is being played. Its time is the present, in microseconds since the nodes started. */
  readonly event: Readonly<QueuedEvent>;
  /** Adds an event. One at or after the end of the run is dropped. Throws if a limit is exceeded. */
  add(time: number, first: number, second: number, payload: unknown): void;
  /** Counts objects that wait outside of the queue, or, with a negative number, have ceased to. Throws like `add`. */
  hold(objects: number): void;
  /** Goes to the next event. Returns false if there is none. */
  next(): boolean;
}

/** Maximum number of waiting events. Each takes 16 bytes, but one with an object takes more and counts as 8. */
export const MOST_WAITING = 2 ** 25;
const OBJECT = 8;
/** Maximum number of events that are added at one instant for that same instant, or for after the run. */
export const MOST_AT_ONCE = 2 ** 25;

/** Creates the scheduler of a run that ends at this time. */
export function createScheduler(end: number): Scheduler {
  const { event, push, pop } = createQueue();
  let waiting = 0;
  let instant = 0;
  let atOnce = 0;

  function wait(weight: number): void {
    waiting += weight;
    if (waiting <= MOST_WAITING) return;
    throw new Error(
      `more than ${MOST_WAITING} messages and timers are waiting (an object counts as ${OBJECT}): make sure that nodes stop sending, or use fewer nodes or items at a time`,
    );
  }

  /** Counts an event that the limit on waiting ones would never catch. */
  function countAtOnce(): void {
    if (instant !== event.time) atOnce = 0;
    instant = event.time;
    if (++atOnce <= MOST_AT_ONCE) return;
    throw new Error(
      `more than ${MOST_AT_ONCE} events were added at one instant, so time stands still: give timers and messages a delay above 0, and make sure that nodes stop sending`,
    );
  }

  return {
    event,
    add(time, first, second, payload) {
      if (time === event.time || time >= end) countAtOnce();
      if (time >= end) return;
      wait(isWord(payload) ? 1 : OBJECT);
      push(time, first, second, payload);
    },
    hold: (objects) => wait(objects * OBJECT),
    next() {
      if (!pop()) return false;
      waiting -= isWord(event.payload) ? 1 : OBJECT;
      return true;
    },
  };
}
