/**
 * Intercepts the calls between the event engine and a timed protocol, and reports the rules that the protocol's
 * handlers break during one run.
 */

import { inspect, isDeepStrictEqual } from 'node:util';
import { isObject } from '../../base/schema/record.ts';
import { isPolled } from '../model/protocols/polled-protocol.ts';
import type { WithProgramContext } from '../model/protocols/program-context.ts';
import {
  isMembership,
  type MembershipNode,
  type TimedProtocol,
} from '../model/protocols/timed-protocol.ts';
import { createMessageGuard, IMMUTABLE_FIX } from './message-guard.ts';

/** The functions of a timed protocol that a run calls. */
export const HANDLERS = [
  'start',
  'publish',
  'receive',
  'timeout',
  'unreachable',
  'reachable',
  'leave',
  'end',
] as const;
type Handler = (typeof HANDLERS)[number] | 'readItems';

/** `EVENTS` lists the methods of `node` that schedule an event. `METHODS` lists all methods of `node`. */
const EVENTS = ['send', 'sendUrgent', 'dial', 'sendDatagram', 'setTimer'];
const METHODS = [
  'neighbors',
  'topology',
  'hasDialed',
  'backlog',
  'random',
  'sample',
  'pick',
  'has',
  'deliver',
  'merge',
  'count',
  'log',
  'addressOf',
  'believe',
  'beliefOf',
  'accuse',
  'contact',
].concat(EVENTS);

/** The rules of timed protocols. */
export type TimedRule =
  | 'runs'
  | 'handlers called'
  | 'own state'
  | 'deterministic'
  | 'message changed'
  | 'immutable messages'
  | 'ends'
  | 'neighbors'
  | 'delivery'
  | 'views';

/** Maximum number of messages and timers per simulated second, across all nodes. */
const MAX_EVENTS_PER_SECOND = 50_000;
/** The number of handler calls to record and replay. Later calls in a run are not recorded. */
const RECORDED_CALLS = 5000;
/** The number of handler calls between two reports of progress. */
const CALLS_PER_PROGRESS = 100;

/** One call of a handler, with every call that it made to `node`. */
interface Call {
  readonly handler: Handler;
  readonly facts: Pick<
    MembershipNode,
    'id' | 'nodeCount' | 'now' | 'parameters' | 'itemBytes' | 'streamTimeout' | 'warmUp'
  >;
  /**
   * The handler's arguments. For `timeout`, the argument is the timer's sequence number on its node instead of the
   * timer's value, because that value may not be cloneable.
   */
  readonly given: unknown[];
  readonly requests: { method: string; given: unknown[]; answer: unknown }[];
}

/** The state and the pending timers of one node. They are stored by the watcher, not by the engine. */
interface NodeRecord {
  state?: unknown;
  readonly timers: Map<unknown, unknown>;
  timersSet: number;
}

/** Receives the watcher's reports. */
export interface Observer {
  report(rule: TimedRule, message: string): void;
  /** Called with the name of each `node` method that the protocol calls. */
  used(method: string): void;
  /** Returns whether to forward the engine's call to the protocol's handler. */
  admits(handler: Handler, now: number): boolean;
  /** Called regularly while handlers keep returning. */
  onProgress?(): void;
  /** The time at which the nodes' clocks stop, in milliseconds. By default, they never do. */
  readonly clocksStopAt?: number;
}

/**
 * Returns a monitored wrapper around a protocol. Call `checkPeers` after a run, to check to whom nodes have sent. Call
 * `finish` after a complete run, to check whether nodes shared any mutable state.
 */
export function watchProtocol(
  protocol: TimedProtocol,
  { report, used, admits, onProgress, clocksStopAt = Infinity }: Observer,
): { readonly watched: TimedProtocol; checkPeers(): void; finish(): void } {
  const nodes: NodeRecord[] = [];
  const calls: Call[] = [];
  const sharing = createSharedStateDetector();
  const guard = protocol.immutableMessages ? createMessageGuard() : null;
  const load = { second: 0, events: 0 };
  let callCount = 0;
  const countCall = () => void (++callCount % CALLS_PER_PROGRESS === 0 && onProgress?.());
  /** The first message to a node that is not a neighbor. It is allowed if the nodes have read the whole topology. */
  let stray: string | undefined;
  let knowsAllNodes = isMembership(protocol);

  function checkRequest(node: MembershipNode, method: string, [peer, message]: unknown[]): void {
    used(method);
    if (method === 'topology') knowsAllNodes = true;
    if (!EVENTS.includes(method)) return;
    const second = Math.floor(node.now / 1000);
    if (second !== load.second) Object.assign(load, { second, events: 0 });
    if (++load.events > MAX_EVENTS_PER_SECOND) {
      const problem = `the nodes create more than ${MAX_EVENTS_PER_SECOND.toLocaleString('en-US')} messages or timers within one simulated second`;
      report(
        'ends',
        `${problem}; forward an item only the first time that it arrives, and do not repeat a timer with a delay of 0`,
      );
      throw new Error(problem);
    }
    if (method !== 'setTimer') guard?.add(message);
    if (method === 'setTimer' || knowsAllNodes || node.neighbors().includes(peer as number)) return;
    stray ??= `node ${node.id} sends to ${inspect(peer)}`;
  }

  function handle(handler: Handler, node: MembershipNode, given: unknown[]): unknown {
    const { id, nodeCount, parameters, itemBytes, streamTimeout, warmUp } = node;
    const { programContext } = node as typeof node & WithProgramContext;
    if (!admits(handler, node.now)) return;
    countCall();
    const now = Math.min(node.now, clocksStopAt);
    const facts = {
      id,
      nodeCount,
      now,
      parameters,
      itemBytes,
      streamTimeout,
      warmUp,
      programContext,
    };
    const isRecorded = calls.length < RECORDED_CALLS;
    const call: Call = { handler, facts, given: isRecorded ? clone(given) : [], requests: [] };
    if (isRecorded) calls.push(call);
    nodes[id] ??= { timers: new Map(), timersSet: 0 };
    callHandler(protocol, { ...call, given }, nodes[id], report, (method, args) => {
      checkRequest(node, method, args);
      const answer = Reflect.apply(Reflect.get(node, method), node, args);
      if (isRecorded) call.requests.push({ method, given: clone(args), answer: clone(answer) });
      return answer;
    });
    if (handler === 'start') sharing.add(id, nodes[id].state);
    if (handler === 'receive' && isRecorded && !guard && !isDeepStrictEqual(call.given, given)) {
      report(
        'message changed',
        'the "receive" handler modifies the message; this is harmless, but each receiver gets its own copy, so the sender and other receivers will not see the change',
      );
    }
    // The engine keeps the state only to pass it to `disposeState`.
    return handler === 'start' ? nodes[id].state : undefined;
  }

  const names: Handler[] = HANDLERS.filter((handler) => protocol[handler] !== undefined);
  if (isPolled(protocol)) names.push('readItems');
  const handlers = names.map((handler) => [
    handler,
    { value: (node: MembershipNode, ...given: unknown[]) => handle(handler, node, given) },
  ]);
  return {
    watched: Object.create(protocol, Object.fromEntries(handlers)),
    checkPeers() {
      if (stray === undefined || knowsAllNodes) return;
      report('neighbors', `${stray}, which is not its neighbor; take peers from node.neighbors()`);
    },
    finish() {
      if (guard?.hasChanged())
        report('immutable messages', `a typed array changes after it was sent; ${IMMUTABLE_FIX}`);
      const changed = sharing.changed();
      if (changed !== null) report('own state', `${changed}; create it in start`);
      const differing = firstDifference(protocol, calls, countCall);
      if (differing === null) return;
      const { handler, facts } = differing;
      report(
        'own state',
        `at ${facts.now} ms, the "${handler}" handler of node ${facts.id} behaves differently when that node's events are replayed without the other nodes; keep all mutable data in the state that the "start" handler returns, not in module variables`,
      );
    },
  };
}

const isScalar = (value: unknown) =>
  typeof value === 'number' || typeof value === 'string' || value === undefined || value === null;

function clone<Value>(value: Value): Value {
  if (!isObject(value)) return value;
  // Most arguments and answers are lists of numbers, for which `structuredClone` is many times slower.
  if (Array.isArray(value) && value.every(isScalar)) return value.slice() as Value;
  return structuredClone(value);
}

/** Checks whether `value` would be recorded as `recorded`. A clone differs from its original only in rare cases. */
const isCloneOf = (recorded: unknown, value: unknown) =>
  isDeepStrictEqual(recorded, value) || isDeepStrictEqual(recorded, clone(value));

/** Calls a handler with a fresh `node` object that forwards all method calls to `ask`. */
function callHandler(
  protocol: TimedProtocol,
  { handler, facts, given }: Call,
  kept: NodeRecord,
  report: Observer['report'],
  ask: (method: string, given: unknown[]) => unknown,
): void {
  const nodeApi: Record<string | symbol, unknown> = { ...facts };
  for (const name of METHODS) nodeApi[name] = (...args: unknown[]) => ask(name, args);
  nodeApi.state = handler === 'start' ? undefined : kept.state;
  // Sample indices instead of the entries themselves, because the result is recorded and entries may not be cloneable.
  nodeApi.sample = (entries: Iterable<unknown>, count: number) => {
    const all = [...entries];
    return (ask('sample', [[...all.keys()], count]) as number[]).map((index) => all[index]);
  };
  nodeApi.setTimer = (delay: number, timer: unknown) => {
    kept.timers.set(++kept.timersSet, timer);
    ask('setTimer', [delay, kept.timersSet]);
  };
  let isOver = false;
  const node = new Proxy(nodeApi, {
    get(target, name) {
      if (!isOver || typeof name === 'symbol') return target[name];
      report(
        'own state',
        `the node object passed to the "${handler}" handler is used after that handler has returned; by then the object represents a different node, so use the node object that each handler receives`,
      );
      throw new Error('node was kept');
    },
    set(_, name) {
      throw new Error(
        `node.${String(name)} cannot be set; keep your data in the state object that the "start" handler returns`,
      );
    },
  });
  const passed = handler === 'timeout' ? [kept.timers.get(given[0])] : given;
  if (handler === 'timeout') kept.timers.delete(given[0]);
  const result = Reflect.apply(Reflect.get(protocol, handler), protocol, [node, ...passed]);
  isOver = true;
  if (handler === 'start') kept.state = result;
  if (result instanceof Promise) {
    result.catch(() => {});
    report(
      'deterministic',
      `the "${handler}" handler is async, but handlers must be synchronous; to wait, use node.setTimer`,
    );
  }
}

/**
 * Replays the recorded handler calls one node at a time, and answers their calls to `node` methods from the recording.
 * If a node depends only on its own events, it makes the same method calls as before. Returns the first handler call
 * that behaves differently, or null.
 */
function firstDifference(
  protocol: TimedProtocol,
  calls: readonly Call[],
  onCall: () => void,
): Call | null {
  for (const nodeCalls of Map.groupBy(calls, ({ facts }) => facts.id).values()) {
    const kept: NodeRecord = { timers: new Map(), timersSet: 0 };
    const differing = nodeCalls.find((call) => {
      onCall();
      if (call.handler === 'start') disposeState(protocol, kept);
      return !behavesAsRecorded(protocol, call, kept);
    });
    disposeState(protocol, kept);
    if (differing !== undefined) return differing;
  }
  return null;
}

function behavesAsRecorded(protocol: TimedProtocol, call: Call, kept: NodeRecord): boolean {
  const open = [...call.requests];
  function answer(method: string, given: unknown[]): unknown {
    const next = open.shift();
    if (next?.method === method && isCloneOf(next.given, given)) return next.answer;
    throw new Error('another request');
  }
  try {
    callHandler(protocol, call, kept, () => {}, answer);
  } catch {
    return false;
  }
  return open.length === 0;
}

function disposeState(protocol: TimedProtocol, kept: NodeRecord): void {
  if (kept.state !== undefined) protocol.disposeState?.(kept.state);
  kept.state = undefined;
}

/**
 * Creates a detector for mutable state that is shared between nodes. It finds objects that appear in the initial state
 * of several nodes, and reports them if they change later. Shared objects that never change are allowed.
 */
function createSharedStateDetector() {
  const owners = new Map<object, number>();
  const shared = new Map<object, { readonly place: string; readonly text: string }>();
  const serialize = (value: object) => inspect(value, { depth: 8, maxArrayLength: null });

  function add(id: number, value: unknown, path = 'node.state'): void {
    if (!isObject(value)) return;
    const owner = owners.get(value);
    if (owner === undefined) {
      owners.set(value, id);
      if (ArrayBuffer.isView(value)) return;
      for (const [name, part] of Object.entries(value)) add(id, part, `${path}.${name}`);
    } else if (owner !== id && !shared.has(value)) {
      const place = `${path} is shared by the nodes ${owner} and ${id}`;
      shared.set(value, { place, text: serialize(value) });
    }
  }
  return {
    add,
    changed: () =>
      [...shared].find(([value, { text }]) => serialize(value) !== text)?.[1].place ?? null,
  };
}
