/** One node of a program: it translates between a protocol's handlers and the lines of the program's instance. */
import { Buffer } from 'node:buffer';
import {
  errorText,
  formatCount,
  msg,
  quoted,
  setting,
  visibleLine,
} from '../../base/errors/index.ts';
import { NodeFailure } from '../../model/protocols/node-failure.ts';
import type { MembershipNode, TimedValues } from '../../model/protocols/timed-protocol.ts';
import {
  type Declaration,
  findNode,
  formatRequest,
  formatTopology,
  isClient,
  type Message,
  nodeAddress,
  parseField,
  parseMessage,
  REPORT_ADDRESS,
  reportSchema,
  sendOptionsSchema,
  withId,
} from './messages.ts';
import type { Environment, Instance, Launch } from './program.ts';

/** A line on its way to another node. It is exactly what the program wrote. */
export interface Packet {
  readonly line: string;
  readonly kind?: string;
}

/**
 * Why a node wakes up: to start, to check that it has started, for a message to itself, or for the program's deadline,
 * in microseconds since the nodes started.
 */
export type Timer = 'start' | 'check' | Packet | number;

/** The node object of a program's handlers. */
export type Node = MembershipNode<unknown, Packet, Timer, TimedValues>;

/** The state of a node. Its methods take the node object of the current handler, and throw if the program fails. */
export interface ProgramNode {
  publish(node: Node, item: number): void;
  receive(node: Node, line: string): void;
  timeout(node: Node, timer: Timer): void;
  leave(node: Node): void;
  end(node: Node): void;
  close(): void;
}

/** How long a program may take to answer `init` or `read`, in milliseconds, as in Maelstrom. */
export const INIT_TIMEOUT_MS = 10_000;
/** The error for a program that has not answered `init`. */
export const NO_INIT_OK = `the program did not answer init with init_ok within ${INIT_TIMEOUT_MS / 1000} s: write the reply as one line to stdout, and flush it`;
/** How many lines of stderr an error shows, and how many characters of each. */
const [LOG_LINES, LOG_LINE_LENGTH] = [10, 200];
/** Limits the messages that a node sends to itself at one instant. They take no time, so a loop would never end. */
const MAX_SELF_MESSAGES = 100_000;
/** Maelstrom's error code for a request that the node does not support. */
const NOT_SUPPORTED = 10;

/** Keeps the last lines of an instance's stderr, for error messages. */
export function createLogTail(): Pick<Environment, 'onLog'> & { explain(cause: unknown): Error } {
  const lines: string[] = [];
  return {
    onLog(line) {
      const shown = line.length > LOG_LINE_LENGTH ? `${line.slice(0, LOG_LINE_LENGTH)}…` : line;
      if (lines.push(shown) > LOG_LINES) lines.shift();
    },
    explain(cause) {
      const tail = lines.map((line) => `\n  ${visibleLine(line)}`).join('');
      const log = tail === '' ? 'It wrote nothing to stderr.' : `Its last lines on stderr:${tail}`;
      return new NodeFailure(msg`${errorText(cause)}\n${log}`, { cause });
    },
  };
}

/** Checks whether a program handles the broadcast workload. */
export function broadcasts({ broadcasts, membership }: Declaration = {}): boolean {
  return broadcasts ?? membership === undefined;
}

/** Checks whether the only way to see a program's deliveries is to send `read` after every message and timer. */
export function needsReads(declaration: Declaration | undefined): boolean {
  return broadcasts(declaration) && !declaration?.reports?.includes('deliveries');
}

/** Throws if a reply to a client says that the program cannot start, or lacks a kind of request. */
export function checkReply({ type, code, text }: Message['body'], isInitialized: boolean): void {
  if (type === 'error' && (!isInitialized || code === NOT_SUPPORTED))
    throw new Error(`the program answered a request with the error ${quoted(`${text ?? code}`)}`);
}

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
  const log = createLogTail();
  const route = createRouter(declaration);
  const { arm, isDue } = createAlarm();
  let instance: Instance | undefined;
  /** The lines that wait for `init_ok`; null afterward. */
  let held: string[] | null = [];
  let inputs = 0;
  const request = (body: object | string) => formatRequest(node.id, ++inputs, body);
  const receive = (line: string) => handle(withId(line, ++inputs));

  function onLog(line: string): void {
    log.onLog(line);
    node.log(line);
  }

  function step(input?: string): void {
    const { lines, deadline } = instance!.step(Math.round(node.now * 1000), input);
    arm(node, deadline);
    let isInitialized = held === null;
    for (const line of lines) {
      if (line.trim() === '') continue;
      const message = parseMessage(line);
      const { dest, body } = message;
      if (!isClient(dest)) route(node, message, line);
      else if (body.type === 'init_ok') isInitialized = true;
      else if (body.type === 'read_ok' && isPolled) recordItems(node, body.messages);
      else checkReply(body, isInitialized);
    }
    if (isInitialized && held !== null) release(held);
  }

  function handle(line?: string): void {
    if (held !== null && line !== undefined) return void held.push(line);
    step(line);
    if (!isPolled || held !== null) return;
    if (instance!.isReadDue?.(Math.round(node.now * 1000), line !== undefined) ?? true)
      step(request({ type: 'read' }));
  }

  function release(lines: readonly string[]): void {
    held = null;
    if (declaration?.membership === undefined) handle(request(formatTopology(node.topology())));
    for (const line of lines) handle(line);
  }

  function timeout(timer: Timer): void {
    if (typeof timer === 'object') receive(timer.line);
    else if (typeof timer === 'number') {
      if (isDue(node, timer)) handle();
    } else if (timer === 'check') {
      if (held !== null) throw new Error(NO_INIT_OK);
    } else {
      instance = launch({ random: () => node.random(), onLog });
      node.setTimer(INIT_TIMEOUT_MS, 'check');
      step(request(createInit(node, declaration, contact)));
    }
  }

  /** A short run ends before the timer `check`. A node that restarts or joins may have had no time to answer. */
  function end(): void {
    if (!isInitial || instance === undefined || held === null) return;
    throw new NodeFailure(
      msg`the program had not answered init with init_ok when the run ended: if it starts slowly, use a longer ${setting('warmUp')}`,
    );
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
    leave: enter(() => handle(request({ type: 'leave' }))),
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
      warmUp: declaration.receives?.includes('warmUp')
        ? Math.max(0, node.warmUp - node.now)
        : undefined,
    },
  };
}

/** Records the items of a `read_ok` that are new to the node. */
function recordItems(node: Node, messages: unknown): void {
  // Go encodes an empty list as null.
  if (messages === null) return;
  if (!Array.isArray(messages))
    throw new Error('the program wrote a read_ok without a list named "messages"');
  for (const item of messages) if (!hasItem(node, item)) node.deliver(item, null);
}

/** Checks whether a node has an item that its program has named. Throws if there is no such item. */
function hasItem(node: Node, item: unknown): boolean {
  try {
    if (typeof item === 'number' && item >>> 0 === item) return node.has(item);
  } catch {
    // The error below speaks in the program's terms.
  }
  throw new Error(
    `the program reported the item ${visibleLine(JSON.stringify(item).slice(0, 60))}, which was never broadcast: report the "message" of a broadcast request unchanged, as a number`,
  );
}

/**
 * Wakes a node at its program's deadline. Timers cannot be canceled, and most steps change the deadline, so a new timer
 * is set only if the deadline moves before the pending timer.
 */
function createAlarm(): {
  arm(node: Node, deadline: number): void;
  isDue(node: Node, timer: number): boolean;
} {
  let [wanted, pending] = [Infinity, Infinity];

  function arm(node: Node, deadline: number): void {
    wanted = deadline;
    if (deadline >= pending) return;
    pending = deadline;
    node.setTimer(Math.max(0, deadline / 1000 - node.now), deadline);
  }

  return {
    arm,
    isDue(node, timer) {
      if (timer !== pending) return false;
      pending = Infinity;
      if (wanted <= Math.round(node.now * 1000)) return true;
      arm(node, wanted);
      return false;
    },
  };
}

/** Returns a function that sends a program's message to another node, or records the report that it contains. */
function createRouter({
  kinds,
  reports,
}: Declaration = {}): (node: Node, message: Message, line: string) => void {
  const statesBytes = reports?.includes('bytes');
  const toSelf = { instant: 0, count: 0 };

  function sendToSelf(node: Node, line: string): void {
    toSelf.count = toSelf.instant === node.now ? toSelf.count + 1 : 1;
    toSelf.instant = node.now;
    node.setTimer(0, { line });
    if (toSelf.count <= MAX_SELF_MESSAGES) return;
    throw new Error(
      `the program sent more than ${formatCount(MAX_SELF_MESSAGES, 'message')} to itself at one instant: sleep between them`,
    );
  }

  return (node, { dest, body }, line) => {
    if (dest === REPORT_ADDRESS) return recordReport(node, body);
    const peer = requireNode(node, dest);
    if (peer === node.id) return sendToSelf(node, line);
    const options =
      body.gossip === undefined ? {} : parseField(sendOptionsSchema, body.gossip, 'body.gossip');
    if (statesBytes && options.bytes === undefined) {
      throw new Error(
        `the program wrote ${quoted(line)} without body.gossip.bytes: state the size of every message, or remove "bytes" from gossip.reports`,
      );
    }
    const packet = kinds ? { line, kind: options.kind ?? String(body.type) } : { line };
    const bytes = options.bytes ?? Buffer.byteLength(line);
    if (options.transport === 'stream') node.send(peer, packet, bytes);
    else if (options.transport === 'dialed') node.dial(peer, packet, bytes);
    // Datagrams are the default, because Maelstrom may also drop and reorder messages.
    else node.sendDatagram(peer, packet, bytes);
  };
}

function recordReport(node: Node, body: Message['body']): void {
  const report = parseField(reportSchema, body, 'body');
  if (report.type === 'believe') node.believe(requireNode(node, report.peer), report.belief);
  else if (report.type === 'accuse') node.accuse(requireNode(node, report.peer));
  else if (report.type === 'count') node.count(report.counter, report.amount);
  // The source of an item gets it from a client, which is not a copy.
  else if (!hasItem(node, report.message) || !isClient(report.from))
    node.deliver(report.message, requireNode(node, report.from));
}

function requireNode({ nodeCount }: Node, address: string): number {
  const found = findNode(address, nodeCount);
  if (found !== null) return found;
  const hint = /^(lin|seq|lww)-/.test(address) ? "; Gossip has none of Maelstrom's services" : '';
  throw new Error(
    `the program used the unknown address ${quoted(address)}: the nodes are n0 to ${nodeAddress(nodeCount - 1)}${hint}`,
  );
}
