import { msg, setting } from '../../base/errors/index.ts';
import { toRecord } from '../../base/schema/record.ts';
import { formatCount, quoted } from '../../base/text/index.ts';
import { NodeFailure, StuckHandler } from '../model/protocols/node-failure.ts';
import { REPLY_TIMEOUT_MS } from '../model/protocols/polled-protocol.ts';
import { createAlarm } from './alarm.ts';
import { createLogTail } from './log-tail.ts';
import {
  type Declaration,
  formatRequest,
  formatTopology,
  isClient,
  type Message,
  nodeAddress,
  parseMessage,
  withId,
} from './messages.ts';
import { type Instance, type Launch, PROGRAM_LIMITS } from './program.ts';
import { type Node, recordItems, route, type Timer } from './route.ts';

/** The state of a node. Its methods take the node object of the current handler, and throw if the program fails. */
export interface ProgramNode {
  publish(node: Node, item: number): void;
  receive(node: Node, line: string): void;
  timeout(node: Node, timer: Timer): void;
  /** Sends the program one of the optional requests that it has asked for. */
  notify(node: Node, body: Message['body']): void;
  readItems(node: Node): void;
  listItems(): readonly number[];
  findUnanswered(): number | undefined;
  end(node: Node): void;
  close(): void;
}

/** The error for a program that has not answered `init`. */
export const NO_INIT_OK = `the program did not answer init with init_ok within ${REPLY_TIMEOUT_MS / 1000} s: write the reply as one line to stdout, and flush it`;
/** Maelstrom's error code for a request that the node does not support. */
const NOT_SUPPORTED = 10;

/** Checks whether a program handles the broadcast workload. */
export function broadcasts({ broadcasts, membership }: Declaration = {}): boolean {
  return broadcasts ?? membership === undefined;
}

/** Checks whether the only way to see a program's deliveries is to send it `read`. */
export function needsReads(declaration: Declaration | undefined): boolean {
  return broadcasts(declaration) && !declaration?.reports?.includes('deliveries');
}

/** Throws if a reply to a client says that the program cannot start, or lacks a kind of request. */
export function checkReply({ type, code, text }: Message['body'], isInitialized: boolean): void {
  if (type === 'error' && (!isInitialized || code === NOT_SUPPORTED))
    throw new Error(`the program answered a request with the error ${quoted(`${text ?? code}`)}`);
}

const NO_INIT_OK_AT_END = msg`the program had not answered init with init_ok when the run ended: if it starts slowly, use a longer ${setting('warmUp')}`;

/**
 * Creates the state of a node, and schedules the start of its program.
 *
 * @param node the node object of `start`. A program outlives it, so each later handler replaces it
 * @param declaration undefined for a plain Maelstrom program, which then receives none of Gossip's additions
 */
export function createProgramNode(
  node: Node,
  launch: Launch,
  declaration: Declaration | undefined,
): ProgramNode {
  const isPolled = needsReads(declaration);
  const isInitial = node.now === 0;
  // Only at time 0 do the contacts of the initial nodes form one tree.
  const contact = declaration?.membership === undefined ? undefined : node.contact();
  const { isFormer, topologyTime, limitShare, warn } = node.programContext;
  const log = createLogTail();
  const { arm, isDue } = createAlarm();
  let instance: Instance | undefined;
  /** The lines that wait for `init_ok`; null afterward. */
  let held: string[] | null = [];
  let lacksTopology = declaration?.membership === undefined;
  let inputs = 0;
  /** The time of the program's latest step, in microseconds. */
  let clock = 0;
  /** Whether the program may have new items since it was last read. */
  let isUnread = false;
  let selfMessages = 0;
  let items: readonly number[] = [];
  let unansweredSince: number | undefined;
  const request = (body: object | string) => formatRequest(node.id, ++inputs, body);
  const receive = (line: string) => handle(withId(line, ++inputs));

  function onLog(line: string): void {
    log.onLog(line);
    node.log(line);
  }

  function step(input?: string, now = Math.round(node.now * 1000)): void {
    if (now > clock) selfMessages = 0;
    clock = now;
    const { lines, deadline } = instance!.step(now, input);
    arm(node, deadline);
    let isInitialized = held === null;
    for (const line of lines) {
      if (line.trim() === '') continue;
      const message = parseMessage(line);
      const { dest, body } = message;
      if (!isClient(dest)) route(node, message, line, declaration);
      else if (body.type === 'init_ok') isInitialized = true;
      else if (body.type === 'read_ok' && isPolled) {
        items = recordItems(node, body.messages);
        unansweredSince = undefined;
      } else checkReply(body, isInitialized);
    }
    if (isInitialized && held !== null) release(held, deadline);
  }

  function handle(line?: string): void {
    if (held !== null && line !== undefined) return void held.push(line);
    if (line !== undefined) sendTopology();
    step(line);
    if (!isPolled || held !== null || lacksTopology) return;
    if (instance!.isReadDue?.(clock, line !== undefined) ?? true) isUnread = true;
  }

  /** The program's clock stands still during a read, so that a late read does not fire its timers. */
  function readItems(): void {
    if (!isUnread) return;
    isUnread = false;
    unansweredSince ??= node.now;
    step(request({ type: 'read' }), clock);
  }

  /**
   * Maelstrom sends all nodes their topology at once, which aligns the timers that they start then. But it does so soon
   * after `init`, so programs rely on having it before their first timer or message, and get it sooner if need be.
   */
  function release(lines: readonly string[], deadline: number): void {
    held = null;
    // A program that declares a warm-up may need it to connect to its neighbors.
    const needsWarmUp = declaration?.warmUp !== undefined;
    const canWait = topologyTime > node.now && deadline / 1000 > topologyTime;
    if (isFormer || needsWarmUp || !canWait) sendTopology();
    else if (lacksTopology) node.setTimer(topologyTime - node.now, 'topology');
    for (const line of lines) {
      handle(line);
      if (isFormer) readItems();
    }
  }

  function sendTopology(): void {
    if (!lacksTopology) return;
    lacksTopology = false;
    handle(request(formatTopology(node.topology())));
    if (isFormer) readItems();
  }

  function receiveOwn(line: string): void {
    receive(line);
    if (++selfMessages <= limitShare * PROGRAM_LIMITS.selfMessages) return;
    throw new StuckHandler(
      `the program sent more than ${formatCount(PROGRAM_LIMITS.selfMessages, 'message')} to itself at one instant: sleep between them`,
    );
  }

  function timeout(timer: Timer): void {
    if (typeof timer === 'object') receiveOwn(timer.line);
    else if (timer === 'topology') sendTopology();
    else if (typeof timer === 'number') {
      if (isDue(node, timer)) handle();
    } else if (timer === 'check') {
      if (held !== null) throw new Error(NO_INIT_OK);
    } else {
      instance = launch({ random: () => node.random(), onLog, warn, limitShare });
      node.setTimer(REPLY_TIMEOUT_MS, 'check');
      step(request(createInit(node, declaration, contact)));
    }
  }

  /** A short run ends before the timer `check`. A node that restarts or joins may have had no time to answer. */
  function end(): void {
    // A program that has dropped one read may still answer the next.
    isUnread ||= unansweredSince !== undefined && !isFormer;
    readItems();
    if (!isInitial || instance === undefined || held === null) return;
    throw new NodeFailure(NO_INIT_OK_AT_END);
  }

  const enter =
    <Argument = void>(handler: (argument: Argument) => void) =>
    (current: Node, argument: Argument) => {
      node = current;
      try {
        handler(argument);
      } catch (error) {
        throw log.explain(error);
      }
    };
  // Start at a random time in the first half of the warm-up. If all nodes started at once, their periodic timers would
  // stay aligned, which changes delivery times.
  node.setTimer(isInitial ? (node.random() * node.warmUp) / 2 : 0, 'start');
  return {
    publish: enter((item: number) => handle(request({ type: 'broadcast', message: item }))),
    receive: enter(receive),
    timeout: enter(timeout),
    notify: enter((body: Message['body']) => handle(request(body))),
    readItems: enter(readItems),
    listItems: () => items,
    findUnanswered: () => unansweredSince,
    end: enter(end),
    close: () => instance?.close(),
  };
}

function createInit(node: Node, declaration: Declaration | undefined, contact?: number): object {
  return {
    type: 'init',
    node_id: nodeAddress(node.id),
    node_ids: Array.from({ length: node.nodeCount }, (_, id) => nodeAddress(id)),
    gossip: declaration && {
      parameters: node.parameters,
      itemBytes: node.itemBytes,
      contact: contact === undefined ? undefined : nodeAddress(contact),
      address: toRecord(declaration.membership).addresses ? node.addressOf(node.id) : undefined,
      warmUp: declaration.receives?.includes('warmUp')
        ? Math.max(0, node.warmUp - node.now)
        : undefined,
    },
  };
}
