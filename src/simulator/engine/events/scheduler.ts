/** A run's clock and event queue, with limits that stop a runaway protocol. */
import { MAX_PENDING_WEIGHT } from '../../model/time/settings.ts';
import { createQueue, OBJECT_WEIGHT, push, type Queue } from './queue.ts';

/**
 * The event types, indexed by their numeric code. Every type except `action` calls the protocol handler of the same
 * name.
 */
export const EVENTS = [
  'receive',
  'timeout',
  'start',
  'publish',
  'unreachable',
  'reachable',
  'end',
  'action',
  // These are never queued, so their codes need not fit into the 3 bits of a queued event.
  'leave',
  'readItems',
];
export const [RECEIVE, TIMEOUT, START, PUBLISH, UNREACHABLE, REACHABLE, END, ACTION, LEAVE, READ] =
  EVENTS.keys();

/** The scheduler of a run. Times are microseconds since the nodes started. */
export interface Scheduler {
  /**
   * The event queue. `queue.event` is the event being processed, and `queue.event.time` is the current time. An event's
   * `first` field holds the event type in its low 3 bits and the node index in the higher bits. Its `second` field
   * holds the handler's argument.
   */
  readonly queue: Queue;
  /** The end of the run. */
  readonly end: number;
  /**
   * `atOnce` counts the events that were added at the time `instant` and were either due immediately or due after the
   * end of the run. It must not exceed `MAX_EVENTS_PER_INSTANT`.
   */
  atOnce: number;
  instant: number;
}

/**
 * Maximum number of events that may be added at one instant of simulated time, counting only those due immediately or
 * after the end of the run. This stops protocols that loop without advancing time.
 */
const MAX_EVENTS_PER_INSTANT = 2 ** 25;

/** Creates the scheduler of a run that ends at the time `end`. */
export function createScheduler(end: number): Scheduler {
  return { queue: createQueue(), end, atOnce: 0, instant: 0 };
}

/** Adds an event. An event at or after the end of the run is dropped. Throws if a limit is exceeded. */
export function schedule(
  scheduler: Scheduler,
  time: number,
  type: number,
  node: number,
  argument: number,
  payload: unknown,
): void {
  const { queue, end } = scheduler;
  if (time === queue.event.time || time >= end) countAtOnce(scheduler);
  if (time >= end) return;
  push(queue, time, (node << 3) | type, argument, payload);
  if (queue.weight > MAX_PENDING_WEIGHT) throwTooManyWaiting();
}

/** Schedules `action(argument)` at `time`, which must not be in the past. `argument` must be a 32-bit integer. */
export function scheduleAction(
  scheduler: Scheduler,
  time: number,
  action: (argument: number) => void,
  argument: number,
): void {
  schedule(scheduler, time, ACTION, 0, argument, action);
}

/**
 * Counts objects that are waiting outside the queue, such as unsent messages, toward the limit on pending events. Pass
 * a negative number to subtract them again. Throws if the limit is exceeded.
 */
export function hold({ queue }: Scheduler, objects: number): void {
  queue.weight += objects * OBJECT_WEIGHT;
  if (queue.weight > MAX_PENDING_WEIGHT) throwTooManyWaiting();
}

function throwTooManyWaiting(): never {
  throw new Error(
    `more than ${MAX_PENDING_WEIGHT} messages and timers are waiting (a message or timer that carries an object counts as ${OBJECT_WEIGHT} toward this limit): make sure that nodes stop sending, or use fewer nodes or items at a time`,
  );
}

/**
 * Counts an event that is due immediately, or that is dropped because it is due after the end of the run. Such events
 * never pile up in the queue, so the limit on pending events would not stop a protocol that creates them endlessly.
 */
function countAtOnce(scheduler: Scheduler): void {
  const now = scheduler.queue.event.time;
  if (scheduler.instant !== now) scheduler.atOnce = 0;
  scheduler.instant = now;
  if (++scheduler.atOnce <= MAX_EVENTS_PER_INSTANT) return;
  throw new Error(
    `more than ${MAX_EVENTS_PER_INSTANT} events were added at the same simulated time, so the simulation cannot advance: give timers and messages a delay above 0, and make sure that nodes stop sending`,
  );
}
