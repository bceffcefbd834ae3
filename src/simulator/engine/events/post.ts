/**
 * Carries each message from the sending handler through its connection, the sender's uplink and the network into the
 * event queue.
 */
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import type { TimedProtocol } from '../../model/protocols/timed-protocol.ts';
import { copyMessage } from '../../model/time/copy-message.ts';
import { createNetwork, TIMED_OUT, type Transport } from '../../model/time/network.ts';
import { MAX_DATAGRAM_BYTES } from '../../model/time/settings.ts';
import type { Traffic } from './measurements.ts';
import type { RunContext } from './run-context.ts';
import { RECEIVE, type Scheduler, schedule, UNREACHABLE } from './scheduler.ts';
import { createConnections } from './streams/connections.ts';
import { createMessageTracer } from './tracing/message-tracer.ts';
import { createTrafficMeter } from './traffic.ts';
import { createUplinks, type Outgoing } from './uplinks.ts';
import type { Wait } from './waits.ts';

/** Sends the messages of a run, and counts them. */
export interface Post {
  /** Sends a message now. Throws if the arguments, which come from a protocol, are invalid. */
  send(
    from: number,
    to: number,
    transport: Transport,
    message: unknown,
    bytes: number,
    isUrgent: boolean,
  ): void;
  /** Returns the number of messages on the persistent stream to a peer that have not been completely sent. */
  backlog(from: number, to: number): number;
  /** Returns how many messages handlers have sent so far. */
  countSent(): number;
  /** Returns the size of the messages that wait for an uplink or a congestion window. */
  backlogBytes(): number;
  /** Drops the messages that a node has queued but not sent yet. */
  discard(node: number): void;
  /** Returns the traffic of a run that ends at `time`. Messages sent afterward are ignored. */
  end(time: number): Traffic;
}

/** Maximum size of a message, in bytes. The limit keeps floating-point sums of message sizes exact. */
const MAX_MESSAGE_BYTES = 2 ** 40;

/**
 * Creates the `Post` that sends a run's messages.
 *
 * @param incarnations how many times each node has lost its state. Each `unreachable` event carries the sender's
 * current count, so that the driver can ignore events from before a restart.
 */
export function createPost(
  run: RunContext,
  protocol: TimedProtocol,
  scheduler: Scheduler,
  incarnations: Uint32Array,
): Post {
  const { configuration, time, repetition, faults, onWaits, hosting } = run;
  const { kinds = [], immutableMessages = false } = protocol;
  const { event } = scheduler.queue;
  const { nodeCount } = configuration.graph;
  const { warmUp } = time;
  const { streamTimeout, limitsDatagrams } = time.network;
  const network = createNetwork(configuration, time, faults, repetition, hosting !== undefined);
  const { travel, complete } = network;
  const { add: count, end } = createTrafficMeter(faults, time, kinds);
  const uplinks = createUplinks(time.network, scheduler, (outgoing) =>
    onSent(
      outgoing,
      travel(outgoing.from, outgoing.to, outgoing.transport, event.time, outgoing.bytes),
    ),
  );
  const connections = createConnections(nodeCount, {
    settings: time.network,
    scheduler,
    network,
    uplinks,
    measuresWaits: onWaits !== undefined,
    onSent,
    onTimeout(outgoing, when) {
      onTimeout(outgoing.from, outgoing.to, when);
      tracer?.timeOut(outgoing);
    },
  });
  const sendAtOnce = connections?.sendAtOnce;
  const tracer = createMessageTracer(run, network, kinds);
  const backlogBytes = () => (connections?.backlogBytes() ?? 0) + (uplinks?.backlogBytes() ?? 0);
  let isOver = false;
  let sentCount = 0;

  function onSent(outgoing: Outgoing, arrival: number, waits?: readonly Wait[]): void {
    const { from, to, transport, message, bytes, kind } = outgoing;
    leave(arrival, from, to, transport, message, bytes, kind);
    tracer?.leave(outgoing, event.time, arrival, waits);
  }

  function onTimeout(from: number, to: number, when: number): void {
    schedule(scheduler, when, UNREACHABLE, from, to, incarnations[from]);
  }

  /**
   * Handles a message that has left its node. The fields of `Outgoing` are passed as separate arguments, so that no
   * object has to be allocated for a message that is sent without queuing.
   */
  function leave(
    arrival: number,
    from: number,
    to: number,
    transport: Transport,
    message: unknown,
    bytes: number,
    kind: number,
  ): void {
    const now = event.time;
    if (now >= warmUp) count(from, to, transport, kind, bytes, now);
    if (hosting !== undefined) hosting.carry(arrival, from, to, transport, message, bytes, kind);
    else if (arrival >= 0) schedule(scheduler, arrival, RECEIVE, to, from, message);
    if (arrival === TIMED_OUT) onTimeout(from, to, now + streamTimeout);
  }

  function throwInvalidSend(from: number, to: number, bytes: number): never {
    throw new Error(
      isSize(bytes)
        ? `the receiver of a message is ${to === from ? 'its sender' : to}, but must be another node, from 0 to ${nodeCount - 1}`
        : `the size of a message is ${bytes}, but must be a number of bytes from 0 to 2^40`,
    );
  }

  return {
    send(from, to, transport, original, bytes, isUrgent) {
      if (to >>> 0 !== to || to >= nodeCount || to === from || !isSize(bytes))
        throwInvalidSend(from, to, bytes);
      if (bytes > MAX_DATAGRAM_BYTES && transport === 'datagram' && limitsDatagrams)
        throwOversized(bytes);
      const message = immutableMessages ? original : copyMessage(original);
      const kind = typeof original === 'number' ? 0 : findKindIndex(original, kinds);
      if (isOver) return;
      sentCount++;
      const sent = event.time;
      if (transport === 'stream' && sendAtOnce?.(from, to, bytes)) {
        const arrival = complete(from, to, transport, sent);
        leave(arrival, from, to, transport, message, bytes, kind);
        return tracer?.leave({ from, to, transport, message, bytes, kind, sent }, sent, arrival);
      }
      const isWindowed = connections?.carries(from, to, transport, bytes);
      if (!isWindowed && uplinks === null) {
        const arrival = travel(from, to, transport, sent, bytes);
        leave(arrival, from, to, transport, message, bytes, kind);
        return tracer?.leave({ from, to, transport, message, bytes, kind, sent }, sent, arrival);
      }
      const outgoing = { from, to, transport, message, bytes, kind, sent, isUrgent };
      tracer?.queue(outgoing);
      if (isWindowed) connections!.write(outgoing);
      else uplinks!.add(outgoing);
    },
    backlog: (from, to) =>
      (connections?.backlog(from, to) ?? 0) + (uplinks?.backlog(from, to) ?? 0),
    countSent: () => sentCount,
    backlogBytes,
    discard(node) {
      connections?.discard(node);
      uplinks?.discard(node);
      tracer?.discard(node);
    },
    end(when) {
      isOver = true;
      tracer?.end();
      const backlog = backlogBytes();
      return { ...end(when), ...(backlog > 0 && { backlogBytes: backlog }) };
    },
  };
}

function findKindIndex(message: unknown, kinds: readonly string[]): number {
  const kind = (message as { readonly kind?: string } | null)?.kind;
  const index = kind === undefined || kinds.length === 0 ? 0 : kinds.indexOf(kind);
  if (index !== -1) return index;
  throw new Error(
    `a message has the kind ${kind}, which is not listed in the "kinds" field of the protocol`,
  );
}

function isSize(bytes: number): boolean {
  return typeof bytes === 'number' && bytes >= 0 && bytes <= MAX_MESSAGE_BYTES;
}

function throwOversized(bytes: number): never {
  throw inputError(
    msg`a datagram has ${bytes} bytes, but UDP carries at most ${MAX_DATAGRAM_BYTES}: split the message, send it on a stream, or simulate datagrams of any size with ${setting({ mtu: 'none' })}`,
  );
}
