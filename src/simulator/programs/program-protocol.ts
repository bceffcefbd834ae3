/** Turns a program into a timed protocol, with one instance of the program per node. */
import { setTimeout as sleep } from 'node:timers/promises';
import { toRecord } from '../../base/schema/record.ts';
import type { Caveat, ProtocolDescription } from '../model/protocols/description.ts';
import { REPLY_TIMEOUT_MS } from '../model/protocols/polled-protocol.ts';
import type { TimedProtocol } from '../model/protocols/timed-protocol.ts';
import { createLogTail } from './log-tail.ts';
import {
  BROADCAST_ONLY,
  type Declaration,
  declarationSchema,
  findItems,
  formatRequest,
  formatTopology,
  isClient,
  type Message,
  nodeAddress,
  parseField,
  parseMessage,
} from './messages.ts';
import type { Launch } from './program.ts';
import {
  broadcasts,
  checkReply,
  createProgramNode,
  NO_INIT_OK,
  needsReads,
  type ProgramNode,
} from './program-node.ts';
import type { Node, Packet, Timer } from './route.ts';

/** The default warm-up, in milliseconds. */
const WARM_UP_MS = 2000;
/** The size of the cluster that a program is told of when it is asked for its declaration. */
const PROBE_NODES = 5;

const NO_READ_OK = `the program did not answer read with read_ok within ${REPLY_TIMEOUT_MS / 1000} s, so its deliveries would be unknown: answer from the node's own state, without asking other nodes`;

/**
 * Starts one instance to learn how the program describes itself. Returns undefined for a plain Maelstrom program.
 *
 * @throws Error if the program fails, or does not answer `init` or `read`
 */
export function readDeclaration(launch: Launch): Declaration | undefined {
  for (const steps = probe(launch); ; ) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/** Does the same for a program that follows the real clock. */
export async function awaitDeclaration(launch: Launch): Promise<Declaration | undefined> {
  const start = performance.now();
  for (const steps = probe(launch); ; ) {
    const { done, value } = steps.next();
    if (done) return value;
    await sleep(Math.max(0, start + value / 1000 - performance.now()));
  }
}

/** Returns the random numbers of an instance that is discarded. Any sequence will do, as long as it is not constant. */
export function createProbeRandom(): () => number {
  let draws = 0;
  return () => (++draws * Math.SQRT2) % 1;
}

/**
 * Steps an instance until it has answered `init` and, if it must, `read`. Yields the time of the next step, in
 * microseconds since the start.
 */
function* probe(launch: Launch): Generator<number, Declaration | undefined> {
  const log = createLogTail();
  const instance = launch({ random: createProbeRandom(), onLog: log.onLog });
  let now = 0;
  let requests = 0;
  let advice = '';
  const step = (body?: object | string) =>
    instance.step(now, body === undefined ? undefined : formatRequest(0, ++requests, body));

  function* ask(body: Message['body'], unanswered: string): Generator<number, Message['body']> {
    const limit = now + REPLY_TIMEOUT_MS * 1000;
    for (let { lines, deadline } = step(body); ; { lines, deadline } = step()) {
      for (const line of lines.filter((text) => text.trim())) {
        const { dest, body: reply } = parseMessage(line);
        if (!isClient(dest)) continue;
        if (reply.type === `${body.type}_ok`) return reply;
        checkReply(reply, body.type !== 'init');
      }
      if (now >= limit) throw new Error(unanswered);
      now = Math.min(deadline, limit);
      yield now;
    }
  }

  try {
    const nodes = Array.from({ length: PROBE_NODES }, (_, node) => node);
    const init = { type: 'init', node_id: nodeAddress(0), node_ids: nodes.map(nodeAddress) };
    const { gossip } = yield* ask(init, NO_INIT_OK);
    const declaration = parseField(declarationSchema.optional(), gossip, 'body.gossip');
    if (!needsReads(declaration)) return declaration;
    advice = `\n${BROADCAST_ONLY}`;
    if (declaration?.membership === undefined)
      step(formatTopology(nodes.map((node) => nodes.filter((peer) => peer !== node))));
    yield* ask({ type: 'read' }, NO_READ_OK);
    return declaration;
  } catch (error) {
    const { message } = log.explain(error);
    throw new Error(`node n0 failed ${now / 1e6} s after its start: ${message}${advice}`, {
      cause: error,
    });
  } finally {
    instance.close();
  }
}

/** Returns the protocol of a program. Validate the result like any custom protocol, because it has declared fields. */
export function createProgramProtocol(
  launch: Launch,
  declaration: Declaration | undefined,
): TimedProtocol {
  const {
    reports = [],
    receives = [],
    defaults,
    description,
    broadcasts: _,
    ...declared
  } = declaration ?? {};
  const { caveats = [] }: ProtocolDescription = description ?? {};
  // A protocol on top of a membership program has its own sizes and payloads.
  const jsonSizes: Caveat = {
    text: broadcasts(declaration)
      ? 'a message counts as the size of its line of JSON, and items have no payload'
      : 'a membership message counts as the size of its line of JSON',
  };
  const notifyOf = (type: 'unreachable' | 'reachable') =>
    receives.includes(type)
      ? (node: { state: ProgramNode }, peer: number) =>
          node.state.notify(node as Node, { type, peer: nodeAddress(peer) })
      : undefined;
  const protocol: Omit<TimedProtocol<ProgramNode, Packet, Timer>, 'publish'> = {
    summary: "a program that follows Maelstrom's node protocol",
    warmUp: WARM_UP_MS,
    description: {
      // A program may probe and suspect members without reporting it, so silence does not mean that there were none.
      ...(declaration?.membership !== undefined && { probes: null, suspects: null }),
      ...(!reports.includes('bytes') && { payloads: false }),
      ...description,
      caveats: reports.includes('bytes') ? caveats : [caveats, jsonSizes].flat(),
    },
    drawing: { timerName: (timer) => (typeof timer === 'object' ? 'message to itself' : 'timer') },
    start: (node) => createProgramNode(node as unknown as Node, launch, declaration),
    receive: (node, _from, { line }) => node.state.receive(node as unknown as Node, line),
    timeout: (node, timer) => node.state.timeout(node as unknown as Node, timer),
    ...(receives.includes('leave') && {
      leave: (node) => node.state.notify(node as unknown as Node, { type: 'leave' }),
    }),
    unreachable: notifyOf('unreachable'),
    reachable: notifyOf('reachable'),
    end: (node) => node.state.end(node as unknown as Node),
    disposeState: (state) => state.close(),
  };
  const publish = (node: Node & { state: ProgramNode }, item: number) =>
    node.state.publish(node, item);
  const polling = {
    reportsDuplicates: false,
    readItems: (node: Node & { state: ProgramNode }) => node.state.readItems(node),
    listItems: (state: ProgramNode) => state.listItems(),
    findUnanswered: (state: ProgramNode) => state.findUnanswered(),
    findItems: (payload: unknown) => findItems(`${toRecord(payload).line ?? ''}`),
  };
  return {
    ...protocol,
    ...declared,
    runsProgram: true,
    keepsItems: false,
    ...(needsReads(declaration) && polling),
    ...(defaults && { defaults: () => defaults }),
    ...(broadcasts(declaration) && { publish }),
  } as unknown as TimedProtocol;
}
