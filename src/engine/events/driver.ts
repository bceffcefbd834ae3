/**
 * The driver of a timed protocol. It calls the handlers, event by event: in virtual time, or in a live run by a clock.
 * Events at one time happen in the order in which they were added: first those of outages, then the starts of all
 * nodes, then the workload's.
 */
import { inputError } from '../../base/errors/index.ts';
import { amountText } from '../../base/schema/units.ts';
import type { Agreement } from './agreement.ts';
import type { Deliveries } from './deliveries.ts';
import type { TimedMeasurements } from './measurements.ts';
import { createNodeView, type Program } from './node.ts';
import { createPost, type RunContext } from './post.ts';
import { earliest, pop, popDue } from './queue.ts';
import {
  ACTION,
  createScheduler,
  END,
  EVENTS,
  hold,
  PUBLISH,
  REACHABLE,
  RECEIVE,
  type Scheduler,
  START,
  schedule,
  scheduleAction,
  TIMEOUT,
  UNREACHABLE,
} from './scheduler.ts';
import type { Views } from './views.ts';

/** Plays the events of one run. Times are microseconds since the nodes started. */
export interface Driver {
  /** Returns the present. */
  now(): number;
  /** Has `action` called with a 32-bit integer at a time that is not in the past. */
  at(time: number, action: (argument: number) => void, argument: number): void;
  /** Calls `publish` at a node: now, or at the end of its pause, or never if it has crashed. */
  publish(node: number, item: number): void;
  /** Ends the run after the current event. */
  stop(): void;
  /** Plays at most this many events, and returns whether the run goes on. Throws as TimedRun.advance does. */
  advance(events: number): boolean;
  /** In a live run, returns a time that is not after that of the next event; Infinity if there is none. */
  next(): number;
  /**
   * In a live run, makes `now` the present, and plays the next event that is due by `due`, which is not later. Returns
   * false if there is none. Throws like `advance`.
   */
  playDue(due: number, now: number): boolean;
  /** In a live run, has `receive` called at a time that is not in the past. */
  receive(time: number, node: number, from: number, message: unknown): void;
  isStopped(): boolean;
  /** Calls `end` at the live nodes, and returns what the driver has measured. Throws like `advance`. */
  end(): Pick<TimedMeasurements, 'liveNodes' | 'duration' | 'traffic' | 'counters' | 'events'>;
}

/** What makes the nodes of a run act, and judges what they achieve. */
export interface Workload {
  readonly driver: Driver;
  readonly views?: Views;
  readonly deliveries?: Deliveries;
  readonly agreement?: Agreement;
  end(): Pick<TimedMeasurements, 'spread' | 'value' | 'meanError' | 'membership'>;
}

/** Returns what a driver plays in place of a run and its program, to look into it. The same must happen in both. */
export type Instrument = (run: RunContext, program: Program) => readonly [RunContext, Program];

const [UP, PAUSED, CRASHED] = [0, 1, 2];

type Call = readonly [type: number, node: number, argument: number, payload: unknown];

/** Creates the driver of a run, before its first event. */
export function createDriver(
  ...given: [run: RunContext & { readonly instrument?: Instrument }, program: Program]
): Driver {
  const [run, program] = given[0].instrument?.(...given) ?? given;
  const { time, faults, hosting } = run;
  const scheduler = createScheduler(time.warmUp + time.duration);
  // Live, outages overtake the events that are late, so that no node acts at a time at which it is down.
  const outages = hosting === undefined ? scheduler : createScheduler(scheduler.end);
  const { event } = scheduler.queue;
  const { call, publish, onChange, start, end, latest } = createNodes(run, program, scheduler);
  let isStopped = false;

  function playEvent(): void {
    const { first, second, payload } = event;
    latest.type = ACTION;
    if (first === ACTION) (payload as (argument: number) => void)(second);
    else call(first & 7, first >> 3, second, payload);
  }

  function play(most: number): boolean {
    for (let played = 0; played < most; played++) {
      if (isStopped || !pop(scheduler.queue)) return false;
      playEvent();
    }
    return true;
  }

  function playDue(due: number, now: number): boolean {
    // However late a host is, its nodes start at 0, by which protocols tell a first start from a later one.
    if (starts > 0) due = now = 0;
    if (popDue(outages.queue, now)) Object.assign(event, outages.queue.event);
    else {
      const isDue = popDue(scheduler.queue, due);
      if (isDue && (event.first & 7) !== RECEIVE) hosting!.onTimer(event.time, now);
      if (isDue && (event.first & 7) === START) starts--;
      event.time = now;
      if (!isDue) return false;
    }
    playEvent();
    return true;
  }

  function located<Result>(work: () => Result): Result {
    try {
      return work();
    } catch (error) {
      const when = latest.type === END ? scheduler.end : event.time;
      throw locate(error, run, program.file, { ...latest, when });
    }
  }

  faults.forEachChange((id, when, forgets) =>
    scheduleAction(outages, when, onChange, (id << 1) | +forgets),
  );
  let starts = start();
  return {
    now: () => event.time,
    at: (when, action, argument) => scheduleAction(scheduler, when, action, argument),
    publish,
    stop() {
      isStopped = true;
    },
    advance: (most) => located(() => play(most)),
    next: () => Math.min(earliest(scheduler.queue), earliest(outages.queue)),
    playDue: (due, now) => !isStopped && located(() => playDue(due, now)),
    receive: (when, id, from, message) => schedule(scheduler, when, RECEIVE, id, from, message),
    isStopped: () => isStopped,
    end: () =>
      located(() => {
        // A host may have slept through its whole run, and nodes without a state cannot end.
        while (hosting && starts > 0 && playDue(0, 0));
        return end(isStopped ? Math.max(0, event.time - time.warmUp) : time.duration);
      }),
  };
}

/** Returns the calls of the handlers of a run's nodes, which keep to their outages. */
function createNodes(run: RunContext, program: Program, scheduler: Scheduler) {
  const { time, faults } = run;
  const { protocol } = program;
  const { nodeCount } = run.configuration.graph;
  const { event } = scheduler.queue;
  const holds = run.hosting?.holds ?? (() => true);
  const states: unknown[] = Array.from({ length: protocol.start ? nodeCount : 0 });
  const statuses = new Uint8Array(nodeCount);
  /** By node, how often it has lost its state. Timers and writes of an earlier life call no handler. */
  const lives = new Uint32Array(nodeCount);
  /** The calls that wait for nodes that are not up. */
  const waiting = new Map<number, Call[]>();
  /** The type and the node of the latest event, and the number of handlers so far. */
  const latest = { type: ACTION, id: 0, events: 0 };

  const post = createPost(run, protocol.kinds ?? [], scheduler, lives);
  const { node, enter, counters } = createNodeView(run, program, post, (when, id, timer) =>
    schedule(scheduler, when, TIMEOUT, id, lives[id], timer),
  );

  function call(type: number, id: number, argument: number, payload: unknown): void {
    if (faults.hasOutages && !isDue([type, id, argument, payload])) return;
    latest.type = type;
    latest.id = id;
    latest.events++;
    enter(id, event.time, states.length > 0 && type !== START ? states[id] : undefined);
    if (type === RECEIVE) protocol.receive(node, argument, payload);
    else callOther(type, id, argument, payload);
  }

  /** Apart from `call`, so that the code for messages is small enough to be inlined. */
  function callOther(type: number, id: number, argument: number, payload: unknown): void {
    if (type === TIMEOUT) protocol.timeout!(node, payload);
    else if (type === START) states[id] = protocol.start!(node);
    else if (type === PUBLISH) protocol.publish(node, argument);
    else if (type === REACHABLE) protocol.reachable!(node, argument);
    else {
      protocol.unreachable?.(node, argument);
      const joined = protocol.reachable ? faults.joinedAt(id, argument, event.time) : Infinity;
      if (joined < Infinity) schedule(scheduler, joined, REACHABLE, id, argument, lives[id]);
    }
  }

  /** A crashed node misses messages and items. Its timers wait, as everything does in a pause. */
  function isDue(wanted: Call): boolean {
    const [type, id, argument, payload] = wanted;
    if (type === TIMEOUT && argument !== lives[id]) return false;
    if ((type === UNREACHABLE || type === REACHABLE) && payload !== lives[id]) return false;
    if (statuses[id] === UP) return true;
    if (statuses[id] === CRASHED && (type === RECEIVE || type === PUBLISH)) return false;
    if (!waiting.has(id)) waiting.set(id, []);
    waiting.get(id)!.push(wanted);
    hold(scheduler, 1);
    return false;
  }

  /** Stops a node or lets it go on. The lowest bit of `change` says whether it forgets its state. */
  function onChange(change: number): void {
    const [id, forgets] = [change >> 1, (change & 1) === 1];
    const isCrashed = faults.isCrashed(id, event.time);
    statuses[id] = isCrashed ? CRASHED : faults.isPaused(id, event.time) ? PAUSED : UP;
    if (isCrashed) post.discard(id);
    program.views?.change(id, event.time, forgets);
    if (statuses[id] !== UP && !forgets) return;
    const calls = waiting.get(id) ?? [];
    waiting.delete(id);
    hold(scheduler, -calls.length);
    if (forgets) lives[id]++;
    if (forgets && protocol.start && holds(id)) call(START, id, 0, 0);
    if (!forgets) for (const one of calls) call(...one);
  }

  function end(duration: number): ReturnType<Driver['end']> {
    const traffic = post.end(time.warmUp + duration);
    let liveNodes = 0;
    for (let id = 0; id < nodeCount; id++) {
      if (faults.goneAt[id] <= time.warmUp + duration) continue;
      liveNodes++;
      if (!protocol.end || !holds(id)) continue;
      // A node that is still waiting for its start has no state.
      if (waiting.get(id)?.some(([type]) => type === START)) continue;
      Object.assign(latest, { type: END, id });
      enter(id, time.warmUp + duration, states[id]);
      protocol.end(node);
    }
    const { events } = latest;
    return { liveNodes, duration: duration / 1000, traffic, counters: counters(), events };
  }

  return {
    ...{ call, onChange, end, latest },
    publish: (id: number, item: number) => void (holds(id) && call(PUBLISH, id, item, 0)),
    /** Schedules the first starts, and returns their number. */
    start(): number {
      let count = 0;
      for (let id = 0; id < states.length; id++) {
        if (!holds(id)) continue;
        schedule(scheduler, 0, START, id, 0, 0);
        count++;
      }
      return count;
    },
  };
}

/** Returns an error that says in which file, at which node and when another one was thrown. */
function locate(
  error: unknown,
  { time, repetition }: RunContext,
  file: string,
  { type, id, when }: Readonly<Record<'type' | 'id' | 'when', number>>,
): Error {
  const what = type === ACTION ? 'stopped' : `${EVENTS[type]} of node ${id} failed`;
  const instant =
    when < time.warmUp
      ? `${amountText(when, 'duration')} of the warm-up`
      : amountText(when - time.warmUp, 'duration');
  const { message = String(error), stack = '' } = error instanceof Error ? error : {};
  // The first frame in the protocol's file has thrown, or has called what threw.
  const name = file.replace(/^.*[/\\]/s, '');
  const frame = stack.split('\n').find((one) => /^\s+at /.test(one) && one.includes(`/${name}`));
  const line = name.includes('.') ? /:(\d+):\d+\)?$/.exec(frame ?? '')?.[1] : undefined;
  return inputError(`${what} at ${instant} in run ${repetition}: ${message}`, {
    place: { file, ...(line !== undefined && { line: Number(line) }) },
    cause: error,
  });
}
