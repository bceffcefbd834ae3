/**
 * Tracks why each protocol handler is called. Every message and timer is wrapped in an envelope that identifies the
 * event in which it was sent or set, so that a delivery can be traced back to its origin. Times are microseconds since
 * the nodes started.
 */

import type { MessageInitShape } from '@bufbuild/protobuf';
import { type RecordedStepSchema, StepKind } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import { toRecord } from '../../../../base/schema/record.ts';
import type { Instrument } from '../../../../simulator/engine/events/driver.ts';
import type { TracedMessage } from '../../../../simulator/engine/events/measurements.ts';
import type { Wait } from '../../../../simulator/engine/events/waits.ts';
import type { PolledProtocol } from '../../../../simulator/model/protocols/polled-protocol.ts';
import type {
  TimedNode,
  TimedProtocol,
  TimedValues,
} from '../../../../simulator/model/protocols/timed-protocol.ts';
import { describeTimer } from '../../../../simulator/model/protocols/timer-name.ts';
import { createDelay } from '../../../../simulator/model/time/latency.ts';
import type { Recorder } from './recorder.ts';

/** The message, timer or other event that triggers a handler call. */
interface Cause {
  /**
   * The previous link in the chain of causes: the event whose handler sent this message or set this timer. That
   * happened at time `begin`. Null if the chain does not need to be recorded.
   */
  readonly before: Cause | null;
  readonly begin: number;
  readonly node: number;
  readonly name: string;
  /** When the message arrives or the timer expires. A node that is down at that time handles the event later. */
  due: number;
  readonly message?: { readonly to: number; index: number; waits: readonly Wait[] };
}

/**
 * A wrapper around a protocol's message that adds the cause of the message. The cause is stored as an id instead of an
 * object reference, because the engine copies messages.
 */
interface Envelope {
  readonly kind: unknown;
  readonly cause: number;
  readonly value: unknown;
}

type Node = TimedNode<unknown, unknown, unknown, TimedValues>;
type Step = MessageInitShape<typeof RecordedStepSchema>;

/** Returns the names under which a protocol's messages are shown. Without declared kinds, their content is unknown. */
export function listKinds({ kinds }: Pick<TimedProtocol, 'kinds'>): readonly string[] {
  return kinds ?? ['message'];
}

/**
 * Returns an instrument that wraps a protocol's handlers in order to record a run. It reports all messages and overlay
 * edges to the recorder, and tells the recorder how each copy of an item reached its node.
 */
export function followCauses(recorder: Recorder): Instrument {
  return (run, program) => {
    const { protocol } = program;
    const { warmUp } = run.time;
    const kinds = listKinds(protocol);
    const delay = createDelay(run.configuration, run.time.network.latency, run.repetition);
    const inFlight = new Map<number, Cause>();
    const states: unknown[] = [];
    let lastCauseId = 0;
    let now = 0;
    let current: Cause;
    let listWaits: () => Wait[];
    let instrumented: { -readonly [Name in keyof Node]: Node[Name] };

    const before = () => (recorder.followsHops(now) ? current : null);

    function nodeFor(node: Node): Node {
      const post = (send: Node['send']) => (to: number, value: unknown, bytes: number) => {
        const { kind }: { kind?: string } = toRecord(value);
        const name = protocol.kinds ? (kind ?? kinds[0]) : kinds[0];
        const message = { to, index: -1, waits: [] };
        inFlight.set(++lastCauseId, {
          before: before(),
          begin: now,
          node: node.id,
          name,
          due: 0,
          message,
        });
        send(to, { kind, cause: lastCauseId, value } satisfies Envelope, bytes);
      };
      return {
        ...node,
        send: post(node.send),
        sendUrgent: post(node.sendUrgent),
        dial: post(node.dial),
        sendDatagram: post(node.sendDatagram),
        setTimer(wait, value) {
          const name = describeTimer(protocol, value);
          const due = now + Math.round(wait * 1000);
          const from = current.message ? current : before();
          const cause: Cause = { before: from, begin: now, node: node.id, name, due };
          node.setTimer(wait, { cause, value });
        },
      };
    }

    /**
     * Calls a protocol handler and tracks the cause of the call. If no message or timer triggered the call, `cause` is
     * the name of the handler.
     */
    function handle<Result>(node: Node, cause: Cause | string, handler: (node: Node) => Result) {
      instrumented ??= nodeFor(node);
      instrumented.id = node.id;
      instrumented.now = node.now;
      instrumented.state = node.state;
      now = Math.round(node.now * 1000);
      current = typeof cause === 'string' ? createRootCause(node.id, cause) : cause;
      recorder.beginEdges(now, peersOf);
      const result = handler(instrumented);
      if (cause === 'start') states[node.id] = result;
      recorder.updateEdges(now, node.id, peersOf);
      return result;
    }

    function peersOf(node: number): Iterable<number> {
      const edges = protocol.drawing?.edges;
      if (edges === undefined) return program.views!.neighbors(node);
      return protocol.start && !(node in states) ? [] : edges.of(states[node]);
    }

    function onMessage(traced: TracedMessage): void {
      const { cause: number, value } = traced.message as Envelope;
      const { from, to, left, arrives } = traced;
      const cause = inFlight.get(number)!;
      const message = cause.message!;
      const departure = warmUp + Math.round(left * 1000);
      const isLost = arrives === null;
      cause.due = isLost ? departure + delay(from, to) : warmUp + Math.round(arrives * 1000);
      const kind = protocol.kinds ? kinds.indexOf(traced.kind) : 0;
      message.index = recorder.messages.add(from, to, kind, departure, cause.due, isLost);
      if (isLost) inFlight.delete(number);
      else if (recorder.followsHops(cause.due)) message.waits = listWaits();
      recordSetback(recorder, cause, kind, isLost);
      run.onMessage?.({ ...traced, message: value });
    }

    /** The index of the most recently received message, keyed by sender, receiver and kind. */
    const received = new Map<string, number>();
    recorder.explainBy({
      sender: () => (current.message ? current.node : null),
      sentAt: () => (current.message ? current.begin : now),
      // Look up the message by its sender, because the current event is not always the message that carried the copy.
      // For example, a protocol may validate an item and then deliver it from a timer handler. That handler may also
      // report the copies that arrived in the meantime.
      message(node, from) {
        const { message, name } = current.message ? current : (current.before ?? current);
        return message && (received.get(`${from} ${node} ${name}`) ?? -1);
      },
      steps: (since) => traceSteps(current, since, now, run.time.network.jitter > 0, delay),
    });

    const follow = (name: 'unreachable' | 'reachable' | 'leave' | 'end') =>
      protocol[name] &&
      ((node: Node, peer?: number) =>
        handle(node, name, (instrumented) => protocol[name]!(instrumented as never, peer!)));
    const { start, timeout } = protocol;
    const handlers: Partial<PolledProtocol> = {
      start:
        start &&
        ((node) => handle(node, 'start', (instrumented) => protocol.start!(instrumented as never))),
      publish: (node, item) =>
        handle(node, 'publish', (instrumented) => protocol.publish(instrumented, item)),
      receive(node, from, envelope) {
        const { cause: number, value } = envelope as Envelope;
        const cause = inFlight.get(number)!;
        inFlight.delete(number);
        const { index } = cause.message!;
        if (index >= 0) received.set(`${from} ${node.id} ${cause.name}`, index);
        else if (received.size > 0) received.delete(`${from} ${node.id} ${cause.name}`);
        handle(node, cause, (instrumented) => protocol.receive(instrumented, from, value));
      },
      timeout:
        timeout &&
        ((node, timer) => {
          const { cause, value } = timer as { cause: Cause; value: unknown };
          handle(node, cause, (instrumented) => protocol.timeout!(instrumented, value));
        }),
      unreachable: follow('unreachable'),
      reachable: follow('reachable'),
      leave: follow('leave'),
      end: follow('end'),
      readItems: (node) => handle(node, 'read', (protocol as PolledProtocol).readItems),
    };
    return [
      { ...run, onMessage, onWaits: (list) => (listWaits = list) },
      { ...program, protocol: Object.setPrototypeOf(handlers, protocol) },
    ];
  };
}

/** Records a message among the setbacks if it is lost or held up. */
function recordSetback(recorder: Recorder, cause: Cause, kind: number, isLost: boolean): void {
  const { to, waits } = cause.message!;
  const isHeldUp = waits.some(([wait]) => wait === 'retransmission' || wait === 'order');
  if ((isLost || isHeldUp) && recorder.followsHops(cause.begin))
    recorder.setbacks.add(cause.node, to, kind, cause.begin, cause.due, isLost);
}

/**
 * Splits the time from `since` to `now` into consecutive steps, such as waiting for a timer or crossing a link. It
 * finds the steps by following the chain of causes backward from the current handler call.
 */
function traceSteps(
  last: Cause,
  since: number,
  now: number,
  hasJitter: boolean,
  delay: (from: number, to: number) => number,
): Step[] {
  const steps: Step[] = [];
  let end = now;
  const add = (begin: number, step: Step) => {
    const from = Math.max(since, begin);
    if (from < end) steps.push({ ...step, duration: (end - from) / 1000 });
    end = Math.min(end, from);
  };
  for (let cause: Cause | null = last; cause !== null && end > since; cause = cause.before) {
    const { node, name, message, begin, due } = cause;
    const handler = begin === -Infinity ? name : '';
    add(due, { kind: StepKind.OUTAGE, node: message?.to ?? node, name: handler });
    if (message === undefined) {
      add(begin, { kind: StepKind.TIMER, node, name });
      continue;
    }
    const link = { node, peer: message.to, name };
    let reached = due;
    for (const [wait, duration] of message.waits.toReversed()) {
      reached -= duration;
      if (wait === 'link') add(reached + delay(node, message.to), { ...link, ...STEPS.measured });
      // Without jitter, an earlier message can be slower only because it was lost.
      add(reached, { ...link, ...STEPS[wait === 'order' && !hasJitter ? 'earlierLoss' : wait] });
    }
  }
  return steps.reverse();
}

/** The step that shows each wait. `measured` is the real latency that the prediction of a live run adds to a link. */
const STEPS: Readonly<Record<Wait[0] | 'measured' | 'earlierLoss', Step>> = {
  link: { kind: StepKind.LINK },
  uplink: { kind: StepKind.UPLINK },
  window: { kind: StepKind.WINDOW },
  retransmission: { kind: StepKind.RETRANSMISSION },
  earlierLoss: { kind: StepKind.RETRANSMISSION, cause: 'an earlier message' },
  handshake: { kind: StepKind.DELAY, cause: 'the handshake' },
  jitter: { kind: StepKind.DELAY, cause: 'jitter' },
  order: { kind: StepKind.DELAY, cause: 'an earlier message of its stream' },
  receiver: { kind: StepKind.DELAY, cause: 'a slow receiver' },
  measured: { kind: StepKind.DELAY, cause: 'the latency measured between the hosts' },
};

/** Returns the cause of a handler call that no message or timer has triggered. */
function createRootCause(node: number, name: string): Cause {
  return { before: null, begin: -Infinity, node, name, due: -Infinity };
}
