/**
 * The driver of a timed protocol. It calls the protocol's handlers event by event, either in virtual time or, in a live
 * run, by a real clock. Events with the same time are processed in the order in which they were added. During setup,
 * the outage events are added first, then the start events of all nodes, and then the workload's events.
 */
import type { PolledProtocol } from '../../model/protocols/polled-protocol.ts';
import type { Agreement } from './agreement.ts';
import type { Deliveries } from './deliveries.ts';
import { createLateErrors, type LateErrors, locateError } from './handler-errors.ts';
import type { TimedMeasurements } from './measurements.ts';
import type { Views } from './membership/views.ts';
import { createNodeView, type Program } from './node.ts';
import { createPost, type Post } from './post.ts';
import { earliest, pop, popDue } from './queue.ts';
import type { RunContext } from './run-context.ts';
import {
  ACTION,
  createScheduler,
  END,
  hold,
  LEAVE,
  PUBLISH,
  REACHABLE,
  READ,
  RECEIVE,
  type Scheduler,
  START,
  schedule,
  scheduleAction,
  TIMEOUT,
  UNREACHABLE,
} from './scheduler.ts';

/** Processes the events of one run. Times are microseconds since the nodes started. */
export interface Driver extends Pick<Post, 'countSent' | 'backlogBytes'> {
  /** Returns the current simulation time, in microseconds. */
  now(): number;
  /** Schedules `action(argument)` at `time`, which must not be in the past. `argument` must be a 32-bit integer. */
  at(time: number, action: (argument: number) => void, argument: number): void;
  /**
   * Calls a node's `publish` handler: immediately if the node is running, at the end of its pause if it is paused, and
   * never if it has crashed.
   */
  publish(node: number, item: number): void;
  /** Calls the `readItems` handler of a running node. Only for a polled protocol. */
  read(node: number): void;
  /** Ends the run after the current event. */
  stop(): void;
  /**
   * Processes at most `events` events, and returns whether the run is still in progress. Throws like
   * `TimedRun.advance`.
   */
  advance(events: number): boolean;
  /** For live runs: returns a lower bound on the time of the next event, or Infinity if there is no event. */
  next(): number;
  /**
   * For live runs: sets the current time to `now`, and processes the next event if it is scheduled at or before `due`.
   * `due` must not be later than `now`. Returns false if there is no such event. Throws like `advance`.
   */
  processDue(due: number, now: number): boolean;
  /** For live runs: schedules a node's `receive` handler at `time`, which must not be in the past. */
  receive(time: number, node: number, from: number, message: unknown): void;
  isStopped(): boolean;
  /** Calls the `end` handler of each surviving node, and returns the driver's measurements. Throws like `advance`. */
  end(): Pick<
    TimedMeasurements,
    'liveNodes' | 'duration' | 'traffic' | 'counters' | 'events' | 'warnings'
  >;
  /** See `TimedRun.checkLate`. */
  checkLate(): void;
  /** See `TimedRun.fail`. */
  fail(error: Error): never;
  /** Disposes of the nodes' states. `end` and every error do this too. Never throws. */
  close(): void;
}

/** Gives the nodes of a run their task (spreading items or agreeing on a value), and measures the results. */
export interface Workload {
  readonly driver: Driver;
  readonly views?: Views;
  readonly deliveries?: Deliveries;
  readonly agreement?: Agreement;
  end(): Pick<TimedMeasurements, 'spread' | 'value' | 'meanError' | 'isInFault' | 'membership'>;
}

/**
 * A hook for observing a run. It returns wrappers that the driver uses in place of the run and its program. The
 * wrappers must not change what happens in the run.
 */
export type Instrument = (run: RunContext, program: Program) => readonly [RunContext, Program];

const UP = 0;
const PAUSED = 1;
const CRASHED = 2;

type Call = readonly [type: number, node: number, argument: number, payload: unknown];

/** Creates the driver of a run, before its first event. */
export function createDriver(
  ...given: [run: RunContext & { readonly instrument?: Instrument }, program: Program]
): Driver {
  const [run, program] = given[0].instrument?.(...given) ?? given;
  const { time, faults, hosting } = run;
  const scheduler = createScheduler(time.warmUp + time.duration);
  // In a live run, outages (crashes, pauses and recoveries) have their own queue, so that they are processed before any
  // overdue events. Otherwise, a node could handle an overdue event at a time when it should be down.
  const outages = hosting === undefined ? scheduler : createScheduler(scheduler.end);
  const { event } = scheduler.queue;
  const late = createLateErrors(run, program.file);
  const { call, publish, onChange, end, close, exit, latest, post } = createNodes(
    run,
    program,
    scheduler,
    late,
  );
  let isStopped = false;

  function processEvent(): void {
    const { first, second, payload } = event;
    latest.type = ACTION;
    if (first === ACTION) (payload as (argument: number) => void)(second);
    else call(first & 7, first >> 3, second, payload);
  }

  function processEvents(maxEvents: number): boolean {
    for (let processed = 0; processed < maxEvents; processed++) {
      if (isStopped || !pop(scheduler.queue)) return false;
      processEvent();
    }
    return true;
  }

  function processDue(due: number, now: number): boolean {
    // Process the nodes' initial start events at time 0, even if the host is running late. Protocols check for time 0
    // to distinguish a first start from a restart.
    if (starts > 0) due = now = 0;
    if (popDue(outages.queue, now)) Object.assign(event, outages.queue.event);
    else {
      const isDue = popDue(scheduler.queue, due);
      if (isDue && (event.first & 7) !== RECEIVE) hosting!.onTimer(event.time, now);
      if (isDue && (event.first & 7) === START) starts--;
      event.time = now;
      if (!isDue) return false;
    }
    processEvent();
    return true;
  }

  function withErrorLocation<Result>(work: () => Result): Result {
    late.check();
    try {
      return work();
    } catch (error) {
      close();
      const when = latest.type === END ? scheduler.end : event.time;
      if (latest.type !== ACTION)
        run.onEvent?.({ event: 'fail', time: (when - time.warmUp) / 1000, node: latest.id });
      throw locateError(error, run, program.file, { ...latest, when });
    } finally {
      exit();
    }
  }

  faults.forEachChange((id, when, forgets, leaves) =>
    scheduleAction(outages, when, onChange, (id << 2) | (+leaves << 1) | +forgets),
  );
  let starts = program.protocol.start ? scheduleStarts(run, scheduler) : 0;
  return {
    now: () => event.time,
    at: (when, action, argument) => scheduleAction(scheduler, when, action, argument),
    countSent: post.countSent,
    backlogBytes: post.backlogBytes,
    publish,
    read: (id) => call(READ, id, 0, 0),
    stop() {
      isStopped = true;
    },
    advance: (maxEvents) => withErrorLocation(() => processEvents(maxEvents)),
    next: () => Math.min(earliest(scheduler.queue), earliest(outages.queue)),
    processDue: (due, now) => !isStopped && withErrorLocation(() => processDue(due, now)),
    receive: (when, id, from, message) => schedule(scheduler, when, RECEIVE, id, from, message),
    isStopped: () => isStopped,
    checkLate: late.check,
    fail: (error) =>
      withErrorLocation(() => {
        throw error;
      }),
    close() {
      late.close();
      close();
    },
    end: () =>
      withErrorLocation(() => {
        // First start any nodes that have not started yet. A stalled host may have missed its whole run, and the `end`
        // handler cannot be called on a node that has no state.
        while (hosting && starts > 0 && processDue(0, 0));
        // The last reads happen at the end, which may be long after the last event.
        if (program.flush && !time.hasFormerPrograms) event.time = scheduler.end;
        return end(isStopped ? Math.max(0, event.time - time.warmUp) : time.duration);
      }),
  };
}

/**
 * Creates the functions that call the nodes' handlers, deferring or dropping calls while a node is paused or crashed.
 */
function createNodes(run: RunContext, program: Program, scheduler: Scheduler, late: LateErrors) {
  const { time, faults } = run;
  const { protocol } = program;
  const { nodeCount } = run.configuration.graph;
  const { event } = scheduler.queue;
  const holds = run.hosting?.holds ?? (() => true);
  const states: unknown[] = Array.from({ length: protocol.start ? nodeCount : 0 });
  const statuses = new Uint8Array(nodeCount);
  /**
   * The incarnation number of each node: how many times it has lost its state. Timers and `unreachable` and `reachable`
   * events of an earlier incarnation are ignored.
   */
  const incarnations = new Uint32Array(nodeCount);
  /** 1 for each node whose current incarnation has been told to leave. */
  const hasLeft = new Uint8Array(nodeCount);
  /** The deferred calls of each paused or crashed node. */
  const waiting = new Map<number, Call[]>();
  /** The type and node of the latest event, and the number of handler calls so far. */
  const latest = { type: ACTION, id: 0, events: 0 };

  const post = createPost(run, protocol, scheduler, incarnations);
  const setTimer = (when: number, id: number, timer: unknown) =>
    schedule(scheduler, when, TIMEOUT, id, incarnations[id], timer);
  const { node, enter, exit, report } = createNodeView(run, program, post, late.add, setTimer);

  function call(type: number, id: number, argument: number, payload: unknown): void {
    if (faults.hasOutages && !isDue(type, id, argument, payload)) return;
    latest.type = type;
    latest.id = id;
    latest.events++;
    enter(id, event.time, states.length > 0 && type !== START ? states[id] : undefined);
    const result: unknown =
      type === RECEIVE
        ? protocol.receive(node, argument, payload)
        : callOther(type, id, argument, payload);
    if (result instanceof Promise) late.watch(result, { type, id, when: event.time });
  }

  /**
   * Dispatches all events other than messages. It is separate from `call` so that the message path is small enough to
   * be inlined.
   */
  function callOther(type: number, id: number, argument: number, payload: unknown): unknown {
    if (type === TIMEOUT) return protocol.timeout!(node, payload);
    if (type === PUBLISH) return protocol.publish(node, argument);
    if (type === REACHABLE) return protocol.reachable!(node, argument);
    if (type === LEAVE) return protocol.leave!(node);
    if (type === READ) return (protocol as PolledProtocol).readItems(node);
    if (type === START) {
      states[id] = protocol.start!(node);
      return states[id];
    }
    const result = protocol.unreachable?.(node, argument);
    const joined = protocol.reachable ? faults.joinedAt(id, argument, event.time) : Infinity;
    if (joined < Infinity) schedule(scheduler, joined, REACHABLE, id, argument, incarnations[id]);
    return result;
  }

  /**
   * Returns whether a handler call should be made now. If not, the call is dropped or deferred. For a crashed node,
   * incoming messages and requests to publish an item are dropped, while other calls, such as timers, are deferred. For
   * a paused node, all calls are deferred.
   */
  function isDue(type: number, id: number, argument: number, payload: unknown): boolean {
    if (type === TIMEOUT && argument !== incarnations[id]) return false;
    if ((type === UNREACHABLE || type === REACHABLE) && payload !== incarnations[id]) return false;
    if (statuses[id] === UP) return true;
    if (statuses[id] === CRASHED && (type === RECEIVE || type === PUBLISH)) return false;
    if (!waiting.has(id)) waiting.set(id, []);
    waiting.get(id)!.push([type, id, argument, payload]);
    hold(scheduler, 1);
    return false;
  }

  /**
   * Stops or resumes a node, or tells it to leave. `change` packs three values: bit 0 is set if the node loses its
   * state, bit 1 is set if it begins to leave, and the higher bits are the node index.
   */
  function onChange(change: number): void {
    const id = change >> 2;
    const forgets = (change & 1) !== 0;
    const leaves = (change & 2) !== 0;
    program.flush?.();
    const isCrashed = faults.isCrashed(id, event.time);
    statuses[id] = isCrashed ? CRASHED : faults.isPaused(id, event.time) ? PAUSED : UP;
    if (isCrashed) post.discard(id);
    program.change?.(id, event.time, forgets);
    if (statuses[id] === UP || forgets) resume(id, forgets);
    if (!leaves || isCrashed || hasLeft[id] === 1) return;
    hasLeft[id] = 1;
    if (!protocol.leave || !holds(id)) return;
    // At time 0, the node's start is still in the queue.
    if (event.time === 0) scheduleAction(scheduler, 0, () => call(LEAVE, id, 0, 0), 0);
    else call(LEAVE, id, 0, 0);
  }

  /** Makes a node's deferred calls or, if it has lost its state, drops them and starts it again. */
  function resume(id: number, forgets: boolean): void {
    const calls = waiting.get(id) ?? [];
    waiting.delete(id);
    hold(scheduler, -calls.length);
    if (!forgets) {
      for (const deferred of calls) call(...deferred);
      return;
    }
    incarnations[id]++;
    hasLeft[id] = 0;
    disposeState(protocol, states, id);
    if (protocol.start && holds(id)) call(START, id, 0, 0);
  }

  function end(duration: number): ReturnType<Driver['end']> {
    program.flush?.();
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
    latest.type = ACTION;
    for (const id of states.keys()) disposeState(protocol, states, id);
    const { events } = latest;
    return { liveNodes, duration: duration / 1000, traffic, ...report(), events };
  }

  return {
    call,
    onChange,
    end,
    close: () => abandonStates(protocol, states),
    exit,
    latest,
    post,
    publish: (id: number, item: number) => void (holds(id) && call(PUBLISH, id, item, 0)),
  };
}

/** Schedules the initial start event of each local node, and returns the number of these events. */
function scheduleStarts({ configuration, hosting }: RunContext, scheduler: Scheduler): number {
  let count = 0;
  for (let id = 0; id < configuration.graph.nodeCount; id++) {
    if (hosting?.holds(id) === false) continue;
    schedule(scheduler, 0, START, id, 0, 0);
    count++;
  }
  return count;
}

/** Lets the protocol free a node's state, unless the node has none. */
function disposeState(protocol: Program['protocol'], states: unknown[], id: number): void {
  const state = states[id];
  if (protocol.disposeState === undefined || state === undefined) return;
  states[id] = undefined;
  try {
    protocol.disposeState(state);
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : String(cause);
    throw new Error(`disposeState of node ${id} failed: ${message}`, { cause });
  }
}

/** Disposes of the remaining states of a run that has failed or is abandoned. */
function abandonStates(protocol: Program['protocol'], states: unknown[]): void {
  for (const id of states.keys()) {
    try {
      disposeState(protocol, states, id);
    } catch {
      // This error would hide why the run has stopped, and keep the other states from being freed.
    }
  }
}
