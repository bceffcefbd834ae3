/**
 * The adapter that runs an exchange protocol in a timed simulation. On its turn, a node picks partners just as in a
 * simulation in rounds, and sends each partner a request. Requests and replies are datagrams. A node does not wait for
 * replies, so its exchanges can overlap.
 */
import {
  deriveKey,
  deriveStreamKey,
  integer,
  type Key,
  log,
  Purpose,
} from '../../../base/random/index.ts';
import { degreeOf, reverseEdges, slotOf } from '../../../graph/index.ts';
import { createChoice } from '../../../strategies/partners/choice.ts';
import { forget, remember } from '../../../strategies/partners/memory.ts';
import { createPartners, type Partners } from '../../../strategies/partners/partners.ts';
import { createBehavior } from '../../model/node/behavior.ts';
import { EMPTY, type Message } from '../../model/node/message.ts';
import { computeRunStart } from '../../model/node/progress.ts';
import type { TimedNode, TimedProtocol } from '../../model/protocols/timed-protocol.ts';
import type { Exchanges } from '../../model/time/settings.ts';
import { createAgreement } from './agreement.ts';
import { createDriver, type Workload } from './driver.ts';
import type { RunContext } from './run-context.ts';

/**
 * A request or a reply. Its simulated size is always the configured item size (`itemBytes`), regardless of its content.
 */
export interface Datagram {
  readonly kind: 'request' | 'reply';
  /**
   * The numbers that the protocol sends, followed by any numbers that the partner selection strategy adds to the
   * message.
   */
  readonly numbers: readonly number[];
  /**
   * If the datagram carries the true minimum or maximum, the number of hops that this value has traveled. Otherwise 0.
   */
  readonly hops: number;
  /**
   * The time at which the initiator last started or restarted. An initiator that has restarted and lost its state uses
   * this field to ignore replies to requests from before the restart.
   */
  readonly started: number;
  /**
   * In a reply, a copy of the numbers from the request that it answers. A real initiator would remember these numbers
   * itself while it waits for the reply.
   */
  readonly request?: readonly number[];
}

/** The kinds of datagrams. */
export const EXCHANGE_KINDS = ['request', 'reply'] as const;

/** A node whose only state is the time at which it started. */
type Node = TimedNode<number, Datagram, number>;

/**
 * Creates the workload for a run of an exchange protocol. The run ends when the nodes agree. In a live run, each host
 * passes its own `factories`, whose tracker only records events for the runner instead of computing statistics.
 */
export function createExchanges(
  run: RunContext,
  { period, isComplete }: Exchanges,
  factories = { createAgreement },
): Workload {
  const { configuration, time, repetition, faults } = run;
  const { graph, schedule, rates } = configuration;
  const { nodeCount, offsets, neighbors } = graph;
  const choice = createChoice(graph, configuration, () => reverseEdges(graph));
  const { memory } = choice;
  // Omit the faults. With faults, `createBehavior` would track how much of the sum of the values gets lost, which timed
  // simulations do not report.
  const behavior = createBehavior({ ...configuration, faults: undefined }, choice);
  const { values } = behavior;
  const beginning = computeRunStart(configuration, repetition);
  moveToSurvivingSources(run, beginning.values);
  behavior.begin(repetition, beginning.values, beginning.final);
  const partners = isComplete
    ? createCompleteGraphPartners(run, behavior.partners.slots.length)
    : behavior.partners;
  const picks = deriveStreamKey(configuration, Purpose.choice, repetition);
  const turns = new Uint32Array(nodeCount);
  /** The keys of recent turns, which all nodes share. */
  const turnKeys = new Array<{ readonly turn: number; readonly key: Key }>(16);
  // All requests have the same flags, and so do all replies, so datagrams carry only the numbers.
  const request = behavior.createMessage();
  const reply = behavior.createMessage();
  const copyNumbers = createNumbersCopier();

  const round = () => 1 + Math.floor((driver.now() - time.warmUp) / period);
  const hopCount = (id: number, { flags }: Message) => (flags & EMPTY ? 0 : agreement.hopsFrom(id));

  /**
   * Returns the microseconds until a node's next turn: exponentially distributed with the asynchronous schedule, and
   * `fixed` otherwise.
   */
  function wait(node: Pick<Node, 'id' | 'random'>, fixed: number): number {
    if (schedule !== 'asynchronous') return fixed;
    const rate = rates?.[node.id] ?? 1;
    return rate === 0 ? Infinity : Math.max(1, (-log(1 - node.random()) * period) / rate);
  }

  function keyOfTurn(turn: number): Key {
    const place = turn % turnKeys.length;
    if (turnKeys[place]?.turn !== turn) turnKeys[place] = { turn, key: deriveKey([turn], picks) };
    return turnKeys[place].key;
  }

  function takeTurn(node: Node): void {
    const { id, state: started } = node;
    const key = keyOfTurn(turns[id]++);
    const count = partners.choose(isComplete ? 0 : id, values[id], round(), id, key);
    for (let index = 0; index < count; index++) {
      const slot = partners.slots[index];
      behavior.ask(id, slot, round(), request);
      if (memory !== null) remember(memory, id, slot);
      const partner = isComplete ? slot + +(slot >= id) : neighbors[slot];
      const numbers = copyNumbers(request);
      const hops = hopCount(id, request);
      node.sendDatagram(partner, { kind: 'request', numbers, hops, started }, time.itemBytes);
    }
    // Tell the agreement tracker about this node even though it received nothing, because a protocol may change a
    // node's value when the node sends a request.
    agreement.receive(id, 0, false);
    node.setTimer(wait(node, period) / 1000, 0);
  }

  function receive(node: Node, from: number, datagram: Datagram): void {
    const { id } = node;
    const { started } = datagram;
    const isReply = datagram.kind === 'reply';
    if (isReply && started !== node.state) return;
    const slot = isComplete ? 0 : slotOf(graph, id, from);
    fill(request, datagram.request ?? datagram.numbers);
    if (isReply) fill(reply, datagram.numbers);
    else behavior.answer(id, slot, round(), request, reply);
    if (!isReply && behavior.hasReplies) {
      const numbers = copyNumbers(reply);
      const hops = hopCount(id, reply);
      const answer: Datagram = { kind: 'reply', numbers, hops, started, request: datagram.numbers };
      node.sendDatagram(from, answer, time.itemBytes);
    }
    const [received, sent] = isReply ? [reply, request] : [request, reply];
    const hasChanged = behavior.receive(id, slot, round(), isReply, received, sent, 0);
    agreement.receive(id, datagram.hops, hasChanged);
    if (memory === null) return;
    if (hasChanged) forget(memory, offsets[id], offsets[id + 1]);
    // Record the contact in the node's partner memory. An initiator already recorded it when it sent the request. The
    // initiator records it again only if its value has changed, because the change may have reset its memory.
    if (hasChanged || !isReply) remember(memory, id, slot);
  }

  const protocol: TimedProtocol<number, Datagram, number> = {
    summary: 'nodes take turns to start exchanges with their neighbors',
    kinds: EXCHANGE_KINDS,
    immutableMessages: true,
    drawing: { timerName: () => 'turn' },
    start(node) {
      behavior.restart(node.id);
      agreement.restart(node.id);
      if ((isComplete ? nodeCount - 1 : degreeOf(graph, node.id)) === 0) return node.now;
      const phase = Math.floor(node.random() * period);
      node.setTimer((Math.max(0, time.warmUp - driver.now()) + wait(node, phase)) / 1000, 0);
      return node.now;
    },
    publish: unused,
    receive,
    timeout: takeTurn,
  };
  const { name = 'push-pull', file } = configuration.behavior?.origin.protocol ?? {};
  const onMessage: RunContext['onMessage'] = (traced) => {
    const { arrives, message } = traced;
    if (arrives !== null && (message as Datagram).hops > 0) {
      agreement.expect(time.warmUp + Math.round(arrives * 1000));
    }
    run.onMessage?.(traced);
  };
  const driver = createDriver(faults.hasOutages ? { ...run, onMessage } : run, {
    protocol: protocol as TimedProtocol,
    parameters: {},
    file: file ?? name,
    has: unused,
    deliver: unused,
    pick: unused,
  });
  const agreement = factories.createAgreement(run, driver, values, beginning);
  return { driver, agreement, end: agreement.end };
}

/**
 * Replaces randomly drawn sources of a rumor that cannot spread the rumor. This applies only if the sources are drawn
 * anew for each run. A source is replaced if it is down at the start or crashes permanently. Its replacement is a
 * random node that is running and never crashes permanently, if such a node is left. Broadcast items avoid crashed
 * sources in a similar way.
 */
export function moveToSurvivingSources(run: RunContext, values: Float64Array): void {
  const { configuration, time, repetition, faults } = run;
  const { start, redraw, aggregate } = configuration;
  const isDrawn = start.kind === 'source' && start.source === 'random' && redraw === 'run';
  if (!isDrawn || !faults.hasOutages) return;
  const rumor = aggregate === 'minimum' ? 0 : 1;
  const canStart = (node: number) =>
    faults.goneAt[node] === Infinity &&
    !faults.isAbsent(node, time.warmUp) &&
    !faults.isPaused(node, time.warmUp);
  const free = Array.from(values.keys()).filter((node) => values[node] !== rumor && canStart(node));
  const { k0, k1 } = deriveStreamKey(configuration, Purpose.source, repetition, 0);
  for (let node = 0; node < values.length && free.length > 0; node++) {
    if (values[node] !== rumor || canStart(node)) continue;
    const place = integer(k0, k1, node, free.length);
    [values[node], values[free[place]]] = [1 - rumor, rumor];
    free[place] = free.at(-1)!;
    free.pop();
  }
}

/**
 * Creates the partner selection for a complete graph without storing its edges. All nodes pick as if they were a single
 * node 0 with n - 1 neighbors. The picked slot is then an index into the list of all nodes except the picking node.
 */
function createCompleteGraphPartners({ configuration }: RunContext, fanOut: number): Partners {
  const { graph, behavior, weights, memory } = configuration;
  if (
    weights ||
    memory !== 'none' ||
    behavior?.createLearner ||
    behavior?.protocol.numbers.neighbor
  ) {
    throw new Error(
      'an algorithm or protocol that has weights or state for each neighbor requires a graph with an explicit edge list',
    );
  }
  const offsets = Uint32Array.of(0, graph.nodeCount - 1);
  const neighbors = new Uint32Array(graph.nodeCount - 1);
  return createPartners({ offsets, neighbors, tables: null, memory: null }, null, fanOut, null);
}

/**
 * Returns a function that copies the numbers of a message. Most nodes send one of a few values, so it returns a recent
 * copy if that has the same numbers. For so few numbers, plain loops are several times as fast as the typed array
 * methods.
 */
function createNumbersCopier(): (message: Message) => readonly number[] {
  let latest: readonly number[] = [];
  let previous = latest;
  return ({ numbers }) => {
    if (areEqual(latest, numbers)) return latest;
    if (areEqual(previous, numbers)) return previous;
    const list = new Array<number>(numbers.length);
    for (let index = 0; index < list.length; index++) list[index] = numbers[index];
    previous = latest;
    latest = list;
    return list;
  };
}

function areEqual(list: readonly number[], numbers: Message['numbers']): boolean {
  for (let index = 0; index < numbers.length; index++)
    if (!Object.is(list[index], numbers[index])) return false;
  return true;
}

function fill({ numbers }: Message, list: readonly number[]): void {
  for (let index = 0; index < list.length; index++) numbers[index] = list[index];
}

function unused(): never {
  throw new Error('exchanges have no items');
}
