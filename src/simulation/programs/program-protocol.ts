/** Turns a program into a timed protocol, with one instance of the program per node. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Caveat, ProtocolDescription } from '../../model/protocols/description.ts';
import type { TimedProtocol } from '../../model/protocols/timed-protocol.ts';
import {
  type Declaration,
  declarationSchema,
  formatRequest,
  nodeAddress,
  parseField,
  parseMessage,
} from './messages.ts';
import type { Launch } from './program.ts';
import {
  broadcasts,
  createLogTail,
  createProgramNode,
  INIT_TIMEOUT_MS,
  NO_INIT_OK,
  type Node,
  type Packet,
  type ProgramNode,
  type Timer,
} from './program-node.ts';

/** The default warm-up, in milliseconds. */
const WARM_UP_MS = 2000;
/** The size of the cluster that a program is told of when it is asked for its declaration. */
const PROBE_NODES = 5;

const JSON_SIZES: Caveat = {
  text: 'a message counts as the size of its line of JSON, and items have no payload',
};

/**
 * Starts one instance to learn how the program describes itself. Returns undefined for a plain Maelstrom program.
 *
 * @throws Error if the program fails, or does not answer `init`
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

/** Steps an instance until it answers `init`. Yields the time of the next step, in microseconds since the start. */
function* probe(launch: Launch): Generator<number, Declaration | undefined> {
  const log = createLogTail();
  let draws = 0;
  // The instance is discarded, so any sequence will do, as long as it is not constant.
  const random = () => (++draws * Math.SQRT2) % 1;
  const instance = launch({ random, onLog: log.onLog });
  const nodes = Array.from({ length: PROBE_NODES }, (_, node) => nodeAddress(node));
  let input: string | undefined = formatRequest(0, 1, {
    type: 'init',
    node_id: nodes[0],
    node_ids: nodes,
  });
  let now = 0;
  try {
    for (;;) {
      const { lines, deadline } = instance.step(now, input);
      const bodies = lines.filter((line) => line.trim()).map((line) => parseMessage(line).body);
      const reply = bodies.find(({ type }) => type === 'init_ok');
      if (reply !== undefined)
        return parseField(declarationSchema.optional(), reply.gossip, 'body.gossip');
      if (now >= INIT_TIMEOUT_MS * 1000) throw new Error(NO_INIT_OK);
      [now, input] = [Math.min(deadline, INIT_TIMEOUT_MS * 1000), undefined];
      yield now;
    }
  } catch (error) {
    const { message } = log.explain(error);
    throw new Error(`node n0 failed ${now / 1e6} s after its start: ${message}`, { cause: error });
  } finally {
    instance.close();
  }
}

/** The state of a node. */
interface State {
  /** Returns the node's program, which from now on acts through this node object. */
  enter(node: object): ProgramNode;
  close(): void;
}

/** A program outlives a handler, but a node object does not. The program therefore gets a proxy for the latest one. */
function createState(first: Node, launch: Launch, declaration: Declaration | undefined): State {
  let latest = first;
  // An instance stores this function, so it must look up the node on each call.
  const random = () => latest.random();
  const proxy = new Proxy({} as Node, {
    get: (_, name: keyof Node) => (name === 'random' ? random : latest[name]),
  });
  const program = createProgramNode(proxy, launch, declaration);
  return {
    enter(node) {
      latest = node as Node;
      return program;
    },
    close: program.close,
  };
}

/** Returns the protocol of a program. Validate the result like any custom protocol, because it has declared fields. */
export function createProgramProtocol(
  launch: Launch,
  declaration: Declaration | undefined,
): TimedProtocol {
  const { reports = [], defaults, description, broadcasts: _, ...declared } = declaration ?? {};
  const { caveats = [] }: ProtocolDescription = description ?? {};
  const protocol: Omit<TimedProtocol<State, Packet, Timer>, 'publish'> = {
    summary: "a program that follows Maelstrom's node protocol",
    warmUp: WARM_UP_MS,
    description: {
      // A program may probe and suspect members without reporting it, so silence does not mean that there were none.
      ...(declaration?.membership !== undefined && { probes: null, suspects: null }),
      ...description,
      caveats: reports.includes('bytes') ? caveats : [caveats, JSON_SIZES].flat(),
    },
    drawing: { timerName: (timer) => (typeof timer === 'object' ? 'message to itself' : 'timer') },
    start(empty) {
      const node = empty as unknown as Node;
      // Start at a random time in the first half of the warm-up. If all nodes started at once, their periodic timers
      // would stay aligned, which changes delivery times.
      node.setTimer(node.now === 0 ? (node.random() * node.warmUp) / 2 : 0, 'start');
      return createState(node, launch, declaration);
    },
    receive: (node, _from, { line }) => node.state.enter(node).receive(line),
    timeout: (node, timer) => node.state.enter(node).timeout(timer),
    disposeState: (state) => state.close(),
  };
  const publish = (node: { state: State }, item: number) => node.state.enter(node).publish(item);
  return {
    ...protocol,
    ...declared,
    ...(defaults && { defaults: () => defaults }),
    ...(broadcasts(declaration) && { publish }),
  } as unknown as TimedProtocol;
}
