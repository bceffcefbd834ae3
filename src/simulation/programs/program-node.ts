/** One node of a program: it translates between a protocol's handlers and the lines of the program's instance. */
import { Buffer } from 'node:buffer';
import { formatCount, quoted, visibleLine } from '../../base/errors/index.ts';
import { NodeFailure } from '../../model/protocols/node-failure.ts';
import type { MembershipNode, TimedValues } from '../../model/protocols/timed-protocol.ts';
import {
  type Declaration,
  findNode,
  formatRequest,
  isClient,
  type Message,
  nodeAddress,
  parseField,
  parseMessage,
  REPORT_ADDRESS,
  reportSchema,
  sendOptionsSchema,
} from './messages.ts';
import type { Environment, Instance, Launch } from './program.ts';

/** A line on its way to another node. It arrives exactly as the program wrote it. */
export interface Packet {
  readonly line: string;
  readonly kind?: string;
}

/**
 * Why a node wakes up: to start, to check that it has started, for a message to itself, or for the program's deadline,
 * in microseconds since the nodes started.
 */
export type Timer = 'start' | 'check' | Packet | number;

/** The node object of a program's handlers. Its identity and time are those of the current handler. */
export type Node = MembershipNode<unknown, Packet, Timer, TimedValues>;

/** The state of a node. Its methods throw if the program fails. */
export interface ProgramNode {
  publish(item: number): void;
  receive(line: string): void;
  timeout(timer: Timer): void;
  close(): void;
}

/** How long a program may take to answer `init`, in milliseconds, as in Maelstrom. */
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
      return new NodeFailure(`${(cause as Error).message}\n${log}`, { cause });
    },
  };
}

/** Checks whether a program handles the broadcast workload. */
export function broadcasts({ broadcasts, membership }: Declaration = {}): boolean {
  return broadcasts ?? membership === undefined;
}

/**
 * Creates a node whose program starts at the timer `start`.
 *
 * @param declaration undefined for a plain Maelstrom program, which then receives none of Gossip's additions
 */
export function createProgramNode(
  node: Node,
  launch: Launch,
  declaration: Declaration | undefined,
): ProgramNode {
  // Unless the program reports its deliveries, the only way to see them is to ask after every message and timer.
  const isPolled = broadcasts(declaration) && !declaration?.reports?.includes('deliveries');
  const log = createLogTail();
  const route = createRouter(node, declaration?.kinds !== undefined);
  const { arm, isDue } = createAlarm(node);
  let instance: Instance | undefined;
  /** The lines that wait for `init_ok`; null afterward. */
  let held: string[] | null = [];
  let hasAnsweredRead = false;
  let requests = 0;
  const request = (body: object) => formatRequest(node.id, ++requests, body);

  function onLog(line: string): void {
    log.onLog(line);
    node.log(line);
  }

  function step(input?: string): void {
    const { lines, deadline } = instance!.step(Math.round(node.now * 1000), input);
    arm(deadline);
    let isInitialized = false;
    for (const line of lines) {
      if (line.trim() === '') continue;
      const message = parseMessage(line);
      if (!isClient(message.dest)) route(message, line);
      else if (message.body.type === 'init_ok') isInitialized = true;
      else handleReply(message.body);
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
    if (declaration?.membership === undefined) handle(request(createTopology(node)));
    for (const line of lines) handle(line);
  }

  function handleReply({ type, messages, code, text }: Message['body']): void {
    if (type === 'error' && (held !== null || code === NOT_SUPPORTED))
      throw new Error(`the program answered a request with the error ${quoted(`${text ?? code}`)}`);
    if (type !== 'read_ok' || !isPolled) return;
    hasAnsweredRead = true;
    // Go encodes an empty list as null.
    if (messages === null) return;
    if (!Array.isArray(messages)) throw new Error('read_ok must have a list named "messages"');
    for (const item of messages) if (!node.has(item)) node.deliver(item, null);
  }

  function timeout(timer: Timer): void {
    if (typeof timer === 'object') handle(timer.line);
    else if (typeof timer === 'number') {
      if (isDue(timer)) handle();
    } else if (timer === 'start') {
      instance = launch({ random: node.random, onLog });
      node.setTimer(INIT_TIMEOUT_MS, 'check');
      step(request(createInit(node, declaration)));
    } else if (held !== null) throw new Error(NO_INIT_OK);
    else if (isPolled && !hasAnsweredRead)
      throw new Error(
        'the program does not answer read with read_ok, so its deliveries are unknown',
      );
  }

  const explained =
    <Argument>(handler: (argument: Argument) => void) =>
    (argument: Argument) => {
      try {
        handler(argument);
      } catch (error) {
        throw log.explain(error);
      }
    };
  return {
    publish: explained((item) => handle(request({ type: 'broadcast', message: item }))),
    receive: explained(handle),
    timeout: explained(timeout),
    close: () => instance?.close(),
  };
}

function createInit(node: Node, declaration: Declaration | undefined): object {
  const contact = declaration?.membership === undefined ? undefined : node.contact();
  return {
    type: 'init',
    node_id: nodeAddress(node.id),
    node_ids: Array.from({ length: node.nodeCount }, (_, id) => nodeAddress(id)),
    gossip: declaration && {
      parameters: node.parameters,
      itemBytes: node.itemBytes,
      contact: contact === undefined ? undefined : nodeAddress(contact),
    },
  };
}

function createTopology(node: Node): object {
  const entries = node.topology().map((peers, id) => [nodeAddress(id), peers.map(nodeAddress)]);
  return { type: 'topology', topology: Object.fromEntries(entries) };
}

/**
 * Wakes a node at its program's deadline. Timers cannot be canceled, and most steps change the deadline, so a new timer
 * is set only if the deadline moves before the pending timer.
 */
function createAlarm(node: Node): { arm(deadline: number): void; isDue(timer: number): boolean } {
  let [wanted, pending] = [Infinity, Infinity];

  function arm(deadline: number): void {
    wanted = deadline;
    if (deadline >= pending) return;
    pending = deadline;
    node.setTimer(Math.max(0, deadline / 1000 - node.now), deadline);
  }

  return {
    arm,
    isDue(timer) {
      if (timer !== pending) return false;
      pending = Infinity;
      if (wanted <= Math.round(node.now * 1000)) return true;
      arm(wanted);
      return false;
    },
  };
}

/** Returns a function that sends a program's message to another node, or records the report that it contains. */
function createRouter(node: Node, hasKinds: boolean): (message: Message, line: string) => void {
  const toSelf = { instant: 0, count: 0 };

  function requireNode(address: string): number {
    const found = findNode(address, node.nodeCount);
    if (found !== null) return found;
    const hint = /^(lin|seq|lww)-/.test(address) ? "; Gossip has none of Maelstrom's services" : '';
    throw new Error(
      `the program used the unknown address ${quoted(address)}: the nodes are n0 to ${nodeAddress(node.nodeCount - 1)}${hint}`,
    );
  }

  function record(body: Message['body']): void {
    const report = parseField(reportSchema, body, 'body');
    if (report.type === 'deliver') node.deliver(report.message, requireNode(report.from));
    else if (report.type === 'believe') node.believe(requireNode(report.peer), report.belief);
    else if (report.type === 'accuse') node.accuse(requireNode(report.peer));
    else node.count(report.counter, report.amount);
  }

  function sendToSelf(line: string): void {
    toSelf.count = toSelf.instant === node.now ? toSelf.count + 1 : 1;
    toSelf.instant = node.now;
    node.setTimer(0, { line });
    if (toSelf.count <= MAX_SELF_MESSAGES) return;
    throw new Error(
      `the program sent more than ${formatCount(MAX_SELF_MESSAGES, 'message')} to itself at one instant: sleep between them`,
    );
  }

  return ({ dest, body }, line) => {
    if (dest === REPORT_ADDRESS) return record(body);
    const peer = requireNode(dest);
    if (peer === node.id) return sendToSelf(line);
    const options =
      body.gossip === undefined ? {} : parseField(sendOptionsSchema, body.gossip, 'body.gossip');
    const packet = hasKinds ? { line, kind: options.kind ?? String(body.type) } : { line };
    const bytes = options.bytes ?? Buffer.byteLength(line);
    if (options.transport === 'stream') node.send(peer, packet, bytes);
    else if (options.transport === 'dialed') node.dial(peer, packet, bytes);
    // Datagrams are the default, because Maelstrom may also drop and reorder messages.
    else node.sendDatagram(peer, packet, bytes);
  };
}
