/**
 * The connections of a run whose streams have a congestion window. Times are microseconds since the nodes started.
 *
 * Most connections carry only a few small messages at a time and lose none. Their window never changes and never delays
 * a message, so they get no state beyond a log of their recent segments. The first write that could matter to the
 * window creates the connection from that log. This shortcut changes no result, which ../naive.test.ts checks.
 */
import {
  CONGESTION_CONTROLS,
  maxQuietSegments,
  SEGMENT_BYTES,
} from '../../../model/time/congestion.ts';
import { TIMED_OUT, type Transport } from '../../../model/time/network.ts';
import { hasWindow } from '../../../model/time/settings.ts';
import { scheduleAction } from '../scheduler.ts';
import type { Outgoing } from '../uplinks.ts';
import {
  type Connection,
  type ConnectionContext,
  close,
  createConnection,
  isInUplink,
  sendSegment,
  write,
} from './connection.ts';
import { createSegmentLog, MAX_LOGGED_ROUND_TRIP, type SegmentLog } from './segment-log.ts';
import { countTransmitted, listMessages } from './send-queue.ts';

/** The connections of all nodes. */
export interface Connections {
  /**
   * Tries the shortcut for a message on the persistent stream to a peer. If this returns true, the message has left in
   * one segment that gets through, and the caller must deliver it. Missing if no message of the run can take it.
   */
  readonly sendAtOnce?: (from: number, to: number, bytes: number) => boolean;
  /** Whether a message uses a congestion window, and must therefore be passed to `write`. */
  carries(from: number, to: number, transport: Transport, bytes: number): boolean;
  write(outgoing: Outgoing): void;
  /**
   * Returns the number of messages on the persistent stream to a peer whose last segment has not been sent yet. A
   * message that fits into the unused space of a waiting segment is not counted.
   */
  backlog(from: number, to: number): number;
  /**
   * Returns the total size of the incomplete messages that are delayed by congestion rather than by a fault. These are
   * the messages that are waiting for an uplink, and the messages on any persistent stream that is not blocked by a
   * fault.
   */
  backlogBytes(): number;
  /** Closes a node's connections, and drops their messages. */
  discard(node: number): void;
}

/** Creates the connections of a run, or returns null if its streams have no congestion window. */
export function createConnections(
  nodeCount: number,
  given: Omit<ConnectionContext, 'control' | 'onClose'>,
): Connections | null {
  const { settings, scheduler, network } = given;
  const { streams, hasFormerWindows = false } = settings;
  if (!hasWindow(streams)) return null;
  const control =
    CONGESTION_CONTROLS[hasFormerWindows && streams === 'quic' ? 'tcp-no-idle-restart' : streams];
  const { event } = scheduler.queue;
  /** Each node's open connections. A persistent one has its receiver as the key, and a dialed one itself. */
  const open: (Map<number | Connection, Connection> | undefined)[] = [];
  const keyOf = (connection: Connection) => (connection.isDialed ? connection : connection.to);
  const context: ConnectionContext = {
    ...given,
    control,
    onClose: (connection) => void open[connection.from]!.delete(keyOf(connection)),
  };
  const log = createShortcutLog(nodeCount, context);
  /** How many times each node has closed all its connections, which also ends its handshakes. */
  const discards = new Int32Array(nodeCount);
  const { isNextLost, skipDraw } = network;

  function connect(outgoing: Outgoing, unacknowledged?: readonly number[]): Connection {
    // The array stays empty in most runs, which spares each message a cache miss.
    open.length = nodeCount;
    const connection = createConnection(context, outgoing, unacknowledged);
    const senderConnections = open[outgoing.from] ?? new Map<number | Connection, Connection>();
    open[outgoing.from] = senderConnections.set(keyOf(connection), connection);
    return connection;
  }

  function dial(outgoing: Outgoing): void {
    const { from, to } = outgoing;
    const opened = network.handshake(from, to, event.time);
    if (opened === TIMED_OUT) context.onTimeout(outgoing, event.time + settings.streamTimeout);
    if (opened < 0) return;
    const send = (earlier: number) => {
      if (earlier === discards[from]) sendDialed(outgoing);
    };
    scheduleAction(scheduler, opened, send, discards[from]);
  }

  function sendDialed(outgoing: Outgoing): void {
    const { from, to, bytes, sent } = outgoing;
    const now = event.time;
    if (log === null || bytes > SEGMENT_BYTES || isNextLost(from, to, now)) {
      write(context, connect(outgoing), outgoing);
      return;
    }
    skipDraw(from, now);
    const arrival = network.complete(from, to, 'dialed', now);
    context.onSent(
      outgoing,
      arrival,
      given.measuresWaits ? [['handshake', now - sent]] : undefined,
    );
  }

  function sendAtOnce(from: number, to: number, bytes: number): boolean {
    const now = event.time;
    if (bytes > SEGMENT_BYTES || isNextLost(from, to, now)) return false;
    const connection = open[from]?.get(to);
    const isSent =
      connection === undefined ? log!.add(from, to, now) : sendSegment(context, connection);
    if (isSent) skipDraw(from, now);
    return isSent;
  }

  return {
    ...(log !== null && { sendAtOnce }),
    carries(from, to, transport, bytes) {
      if (transport === 'datagram') return false;
      if (!hasFormerWindows || bytes > SEGMENT_BYTES) return true;
      return transport === 'stream' && (open[from]?.get(to)?.queue.length ?? 0) > 0;
    },
    write(outgoing) {
      const { from, to, transport } = outgoing;
      if (transport === 'dialed') return dial(outgoing);
      const connection = open[from]?.get(to) ?? connect(outgoing, log?.take(from, to, event.time));
      write(context, connection, outgoing);
    },
    backlog(from, to) {
      const queue = open[from]?.get(to)?.queue;
      if (queue === undefined) return 0;
      return hasFormerWindows ? queue.length - countTransmitted(queue) : queue.waiting;
    },
    backlogBytes() {
      let bytes = 0;
      for (const connection of open
        .values()
        .flatMap((connections) => connections?.values() ?? [])) {
        const { from, to, isDialed, queue } = connection;
        const isCongested =
          isInUplink(connection) || !(isDialed || network.isBlocked(from, to, scheduler.end - 1));
        if (isCongested) for (const outgoing of listMessages(queue)) bytes += outgoing.bytes;
      }
      return bytes;
    },
    discard(node) {
      for (const connection of open[node]?.values() ?? []) close(context, connection);
      log?.forget(node);
      discards[node]++;
    },
  };
}

/** Creates the log that the shortcut needs, or returns null if no message of the run can take the shortcut. */
function createShortcutLog(
  nodeCount: number,
  { settings, control, network, uplinks }: ConnectionContext,
): SegmentLog | null {
  if (uplinks !== null || settings.hasFormerWindows) return null;
  const maxRoundTrip = network.maxRoundTrip();
  if (maxRoundTrip > MAX_LOGGED_ROUND_TRIP) return null;
  const { roundTrip } = network;
  return createSegmentLog(nodeCount, { roundTrip, maxRoundTrip }, maxQuietSegments(control));
}
