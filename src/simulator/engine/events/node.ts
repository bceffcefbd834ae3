/**
 * The node object that handlers receive. A single object is reused for all nodes, so that an event need not load a
 * separate object from memory for each node.
 */
import { deriveStreamKey, Purpose, pairWord, unit } from '../../../base/random/index.ts';
import type { ProgramContext, WithProgramContext } from '../../model/protocols/program-context.ts';
import {
  type MembershipNode,
  resolveVariant,
  type TimedProtocol,
  type TimedValues,
  type Variant,
} from '../../model/protocols/timed-protocol.ts';
import { createDraws } from '../../model/time/network.ts';
import type { TimedMeasurements } from './measurements.ts';
import type { Views } from './membership/views.ts';
import type { Post } from './post.ts';
import type { RunContext } from './run-context.ts';

/** The protocol that the nodes run, and the methods of `TimedNode` that depend on the workload. */
export interface Program {
  readonly protocol: TimedProtocol;
  readonly parameters: TimedValues;
  /** The protocol's file or name, for error messages. */
  readonly file: string;
  /** Only with a membership protocol. */
  readonly views?: Views;
  has(node: number, item: number): boolean;
  deliver(node: number, item: number, from: number | null, time: number): boolean;
  /** Only with a timed protocol. */
  merge?(node: number, item: number, from: number | null, time: number): void;
  pick(node: number): number | undefined;
  /** Called when a node may have stopped or started, before its handlers. */
  change?(node: number, time: number, forgets: boolean): void;
  /** Records the deliveries that are still unknown. Called before any node stops or resumes, and before the run ends. */
  flush?(): void;
}

type Node = MembershipNode<undefined, unknown, unknown, TimedValues> & WithProgramContext;

/** The shared node object, and the method that selects which node it represents. */
export interface NodeView {
  readonly node: Node;
  /** Makes `node` represent the node `id` at `time`, in microseconds since the nodes started. */
  enter(id: number, time: number, state: unknown): void;
  /** Notes that no handler is running, until the next `enter`. */
  exit(): void;
  /** Returns the totals of the protocol's counters, and its warnings. */
  report(): Pick<TimedMeasurements, 'counters' | 'warnings'>;
}

/**
 * Creates the shared node object for a run.
 *
 * @param onLate called instead of a method that would act while no handler is running
 * @param addTimer schedules a node's `timeout` handler at a given time
 */
export function createNodeView(
  run: RunContext,
  { protocol, parameters, views, has, deliver, merge, pick }: Program,
  { send, backlog }: Post,
  onLate: (error: Error) => void,
  addTimer: (time: number, node: number, timer: unknown) => void,
): NodeView {
  const { configuration, time, repetition, faults, onLog } = run;
  const { nodeCount, offsets, neighbors } = configuration.graph;
  const random = createDraws(
    deriveStreamKey(configuration, Purpose.protocol, repetition),
    nodeCount,
  );
  const dialers = deriveStreamKey(configuration, Purpose.dialer, repetition);
  const counters = createCounters(resolveVariant(protocol, parameters));
  const warnings = new Set<string>();
  // Keep a private copy of the id and time, because a protocol could overwrite the fields of `node`.
  const current = { id: 0, time: 0, isInHandler: false };
  let topology: ReturnType<Node['topology']> | undefined;

  /** Checks that a handler is still running. Afterward, `node` represents some other node at some other time. */
  function mayAct(method: string): boolean {
    if (!current.isInHandler) onLate(createLateError(method));
    return current.isInHandler;
  }

  function viewsFor(method: string): Views {
    if (views !== undefined) return views;
    throw new Error(
      `${method} requires the "membership" field in the protocol, such as { views: 'full' }`,
    );
  }

  const node: { -readonly [Name in keyof Node]: Node[Name] } = {
    id: 0,
    nodeCount,
    now: 0,
    state: undefined,
    parameters: Object.freeze({ ...parameters }),
    itemBytes: time.itemBytes,
    streamTimeout: time.network.streamTimeout / 1000,
    warmUp: time.warmUp / 1000,
    programContext: createProgramContext(run, warnings),
    neighbors() {
      if (views !== undefined) return views.neighbors(current.id);
      const first = offsets[current.id];
      const peers = new Array<number>(offsets[current.id + 1] - first);
      for (let index = 0; index < peers.length; index++) peers[index] = neighbors[first + index];
      return peers;
    },
    topology() {
      if (views !== undefined) {
        throw new Error(
          'the protocol needs the edges of the graph, so it cannot run with a membership protocol',
        );
      }
      topology ??= Object.freeze(
        Array.from({ length: nodeCount }, (_, id) =>
          Object.freeze(Array.from(neighbors.subarray(offsets[id], offsets[id + 1]))),
        ),
      );
      return topology;
    },
    hasDialed(peer) {
      const { id } = current;
      return pairWord(dialers.k0, dialers.k1, id, peer) < 0 ? id < peer : id > peer;
    },
    random: () => random(current.id),
    sample(entries, count) {
      const list = [...entries];
      const size = Math.max(0, Math.min(list.length, Math.floor(count)));
      for (let place = 0; place < size; place++) {
        const other = place + Math.floor(random(current.id) * (list.length - place));
        const held = list[place];
        list[place] = list[other];
        list[other] = held;
      }
      return list.slice(0, size);
    },
    pick: () => pick(current.id),
    send(peer, message, bytes) {
      if (mayAct('send')) send(current.id, peer, 'stream', message, bytes, false);
    },
    sendUrgent(peer, message, bytes) {
      if (mayAct('sendUrgent')) send(current.id, peer, 'stream', message, bytes, true);
    },
    backlog: (peer) => backlog(current.id, peer),
    dial(peer, message, bytes) {
      if (mayAct('dial')) send(current.id, peer, 'dialed', message, bytes, false);
    },
    sendDatagram(peer, message, bytes) {
      if (mayAct('sendDatagram')) send(current.id, peer, 'datagram', message, bytes, false);
    },
    setTimer(delay, timer) {
      if (!mayAct('setTimer')) return;
      if (protocol.timeout === undefined)
        throw new Error('setTimer requires a "timeout" handler in the protocol');
      if (typeof delay !== 'number' || !(delay >= 0)) {
        throw new Error(
          `the delay of a timer is ${delay}, but must be a non-negative number of milliseconds`,
        );
      }
      addTimer(current.time + Math.round(delay * 1000), current.id, timer);
    },
    has: (item) => has(current.id, item),
    deliver: (item, from) => mayAct('deliver') && deliver(current.id, item, from, current.time),
    merge(item, from) {
      if (mayAct('merge')) merge!(current.id, item, from, current.time);
    },
    count(counter, amount = 1) {
      if (!mayAct('count')) return;
      const isMeasured = current.time >= time.warmUp && faults.goneAt[current.id] === Infinity;
      counters.add(counter, amount, isMeasured);
    },
    log(text) {
      // Check this without a listener too, so that a run fails in the same way with and without a log.
      if (typeof text !== 'string') throw new Error(`log needs a string, not ${typeof text}`);
      onLog?.({ time: (current.time - time.warmUp) / 1000, node: current.id, text });
    },
    addressOf: (peer) => faults.addressOf(peer, current.time),
    believe(peer, belief, address) {
      if (mayAct('believe'))
        viewsFor('believe').believe(current.id, peer, belief, current.time, address);
    },
    beliefOf: (peer) => viewsFor('beliefOf').beliefOf(current.id, peer),
    accuse(peer) {
      if (mayAct('accuse')) viewsFor('accuse').accuse(current.id, peer, current.time);
    },
    contact: () => viewsFor('contact').contact(current.id, current.time),
  };

  return {
    node,
    enter(id, now, state) {
      current.id = id;
      current.time = now;
      current.isInHandler = true;
      node.id = id;
      node.now = now / 1000;
      node.state = state as undefined;
    },
    exit() {
      current.isInHandler = false;
    },
    report: () => ({
      counters: Object.fromEntries(counters.totals),
      ...(warnings.size > 0 && { warnings: [...warnings] }),
    }),
  };
}

function createCounters({ counters, peakCounters }: Required<Variant>) {
  const totals = new Map(Object.keys(counters).map((name) => [name, 0]));
  function add(counter: string, amount: number, isMeasured: boolean): void {
    const total = totals.get(counter);
    if (total === undefined)
      throw new Error(
        `the counter "${counter}" is not declared in the "counters" field of the protocol`,
      );
    if (!Number.isFinite(amount)) throw new Error(`count needs a finite number, not ${amount}`);
    if (!isMeasured) return;
    totals.set(counter, peakCounters.includes(counter) ? Math.max(total, amount) : total + amount);
  }
  return { totals, add };
}

function createProgramContext(
  { configuration, time, repetition, limitShare = 1 }: RunContext,
  warnings: Set<string>,
): ProgramContext {
  const { k0, k1 } = deriveStreamKey(configuration, Purpose.protocol, repetition);
  // No node has this index, so the draw is independent of theirs.
  const draw = unit(k0, k1, configuration.graph.nodeCount, 0);
  const half = time.warmUp / 1000 / 2;
  return {
    isFormer: time.hasFormerPrograms === true,
    // All nodes have started by the second half. At a fixed time, their timers would be in step with the items.
    topologyTime: half + draw * half,
    limitShare,
    warn: (text) => void warnings.add(text),
  };
}

function createLateError(method: string): Error {
  return new Error(
    `node.${method} was called after its handler had returned, such as after an await or in setTimeout: keep handlers synchronous, and wait with node.setTimer`,
  );
}
