/**
 * Simulates streams with a congestion window. A message is split into segments (packets), which are lost independently
 * of each other. The segments that the window releases together are called a flight. Times are microseconds since the
 * nodes started.
 *
 * A message that is alone on its connection sends one flight per round trip. Overlapping messages share the window:
 * - A flight starts as soon as the window has room and the previous flight has left the uplink. It carries segments of
 *   the earliest message that has any left to send. A queued message first fills the unused space in the last segment
 *   of the preceding message.
 * - When a flight is acknowledged, the sender also learns which segments of earlier flights were lost (RFC 8985).
 * - Flights that began before the window was reduced do not change the window again (RFC 6582).
 * - A message arrives when it and all earlier messages are complete.
 */
import {
  acknowledge,
  type CongestionWindow,
  collapse,
  createWindow,
  HEADER_BYTES,
  restartAfterIdle,
  retransmissionTimeout,
  SEGMENT_BYTES,
} from '../../model/time/congestion.ts';
import { LOST, type Network, TIMED_OUT } from '../../model/time/network.ts';
import type { NetworkSettings } from '../../model/time/settings.ts';
import { hold, type Scheduler, scheduleAction } from './scheduler.ts';
import type { Outgoing, Uplinks } from './uplinks.ts';
import { type ConnectionWait, createStopwatch, type Stopwatch, type Wait } from './waits.ts';

/**
 * Simulates the connections that need a congestion window. A connection is tracked here only once it has carried a
 * message larger than one segment (packet).
 */
export interface Connections {
  /**
   * Whether the persistent stream to a peer still has messages that are not completely delivered. If so, a new message
   * must queue behind them.
   */
  isBusy(from: number, to: number): boolean;
  write(outgoing: Outgoing): void;
  /** Returns the number of messages on the persistent stream to a peer whose last segment has not been sent yet. */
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

/** The parts of a run that connections depend on. */
export interface ConnectionContext {
  readonly settings: NetworkSettings;
  readonly scheduler: Scheduler;
  readonly network: Network;
  /** Null if upload bandwidth is unlimited. */
  readonly uplinks: Uplinks | null;
  /** Whether to measure what messages wait for. */
  readonly measuresWaits?: boolean;
  /**
   * Called when a message has left its node. `arrival` is the arrival time, or negative if the message never arrives.
   * With `measuresWaits`, a message that arrives comes with its waits so far.
   */
  onSent(outgoing: Outgoing, arrival: number, waits?: readonly Wait[]): void;
  /** Reports that a message times out at `time`. */
  onTimeout(from: number, to: number, time: number): void;
}

/** One direction of a connection. */
interface Connection {
  readonly from: number;
  readonly to: number;
  readonly isDialed: boolean;
  readonly roundTrip: number;
  readonly window: CongestionWindow;
  /** The incomplete messages, in the order of the stream. */
  readonly writes: Write[];
  /**
   * The message whose last segment is at the end of the stream, so that the next message can fill that segment's unused
   * space. Null once that segment has been sent.
   */
  tail: Write | null;
  /**
   * The head (`oldest`) and tail (`newest`) of the list of unacknowledged flights (groups of segments sent together).
   * `inFlight` is the total number of segments in these flights. Only the newest flight can still be waiting in the
   * sender's uplink.
   */
  oldest: Flight | null;
  newest: Flight | null;
  inFlight: number;
  lastSent: number;
  /**
   * The time since which every segment sent on this connection has been lost. Null if any segment of the latest flight
   * got through.
   */
  stalledSince: number | null;
  /** The multiplier of the retransmission timeout (RTO), which doubles with each consecutive timeout. */
  backoff: number;
  /** Null unless waits are measured. */
  readonly stopwatch: Stopwatch | null;
  close(): void;
}

interface Write {
  readonly outgoing: Outgoing;
  /**
   * `unsent` counts the segments that still need to be sent or retransmitted. `missing` counts the segments that have
   * not yet gotten through.
   */
  unsent: number;
  missing: number;
  /** The unused bytes in the message's last segment. */
  spare: number;
  hasStarted: boolean;
  hasLeft: boolean;
}

interface Flight {
  readonly write: Write;
  readonly began: number;
  readonly segments: number;
  readonly hasLastSegment: boolean;
  used: number;
  inSequence: number;
  lost: number;
  /**
   * When the sender learns whether the flight's segments arrived. Infinity until the flight has left the sender's
   * uplink.
   */
  due: number;
  /** Whether the window was reduced after this flight began. */
  isStale: boolean;
  next: Flight | null;
}

/** Creates the connections of a run. */
export function createConnections(context: ConnectionContext): Connections {
  const { settings, scheduler, network } = context;
  const { event } = scheduler.queue;
  /**
   * The open connections, keyed by sender and then by receiver. A dialed connection is opened for a single message, so
   * its second key is not the receiver but a unique negative number.
   */
  const open = new Map<number, Map<number, Connection>>();
  let dialed = 0;

  function connect(from: number, to: number, isDialed: boolean): Connection {
    const senderConnections = open.get(from) ?? new Map<number, Connection>();
    const key = isDialed ? -++dialed : to;
    const connection: Connection = {
      from,
      to,
      isDialed,
      roundTrip: network.roundTrip(from, to),
      window: createWindow(),
      writes: [],
      tail: null,
      oldest: null,
      newest: null,
      inFlight: 0,
      lastSent: event.time,
      stalledSince: null,
      backoff: 1,
      stopwatch: context.measuresWaits
        ? createStopwatch(isDialed ? 'handshake' : 'window', event.time)
        : null,
      close() {
        hold(scheduler, -connection.writes.length);
        connection.writes.length = 0;
        connection.oldest = null;
        senderConnections.delete(key);
      },
    };
    open.set(from, senderConnections.set(key, connection));
    return connection;
  }

  function dial(outgoing: Outgoing): void {
    const { from, to } = outgoing;
    const opened = network.handshake(from, to, event.time);
    if (opened === TIMED_OUT) context.onTimeout(from, to, event.time + settings.streamTimeout);
    if (opened < 0) return;
    const connection = connect(from, to, true);
    enqueue(context, connection, outgoing);
    wakeAt(context, connection, opened);
  }

  return {
    isBusy: (from, to) => open.size > 0 && (open.get(from)?.get(to)?.writes.length ?? 0) > 0,
    write(outgoing) {
      const { from, to, transport } = outgoing;
      if (transport === 'dialed') return dial(outgoing);
      const connection = open.get(from)?.get(to) ?? connect(from, to, false);
      if (settings.streams === 'tcp' && connection.oldest === null) {
        restartAfterIdle(connection.window, event.time - connection.lastSent, connection.roundTrip);
      }
      enqueue(context, connection, outgoing);
      startFlights(context, connection);
    },
    backlog(from, to) {
      const connection = open.size > 0 ? open.get(from)?.get(to) : undefined;
      return connection === undefined ? 0 : connection.writes.length - countTransmitted(connection);
    },
    backlogBytes() {
      let bytes = 0;
      for (const connection of open
        .values()
        .flatMap((senderConnections) => senderConnections.values())) {
        const { from, to, isDialed, writes } = connection;
        const isCongested =
          isInUplink(connection) || !(isDialed || network.isBlocked(from, to, scheduler.end - 1));
        if (isCongested) for (const { outgoing } of writes) bytes += outgoing.bytes;
      }
      return bytes;
    },
    discard(node) {
      for (const connection of open.get(node)?.values() ?? []) connection.close();
    },
  };
}

const hasUnsent = (write: Write): boolean => write.unsent > 0;
const isInUplink = ({ newest }: Connection): boolean => newest?.due === Infinity;
const freeWindow = ({ window, inFlight }: Connection): number => Math.floor(window.size) - inFlight;

/**
 * Returns how many of the incomplete messages have been transmitted in full at least once. These messages form a prefix
 * of `writes`.
 */
function countTransmitted({ writes }: Connection): number {
  const first = writes.findIndex(({ hasLeft }) => !hasLeft);
  return first === -1 ? writes.length : first;
}

/** Returns what an open connection waits for, after it has started all flights that it can. */
function findWait(connection: Connection): ConnectionWait {
  if (isInUplink(connection)) return 'uplink';
  const hasNewData = countTransmitted(connection) < connection.writes.length;
  return hasNewData && connection.stalledSince === null ? 'window' : 'retransmission';
}

function enqueue(
  { scheduler }: ConnectionContext,
  connection: Connection,
  outgoing: Outgoing,
): void {
  const { writes } = connection;
  const place = outgoing.isUrgent
    ? writes.findLastIndex((write) => write.hasStarted || write.outgoing.isUrgent) + 1
    : writes.length;
  const isLast = place === writes.length;
  const tail = isLast ? connection.tail : null;
  const shared = Math.min(outgoing.bytes, tail?.spare ?? 0);
  if (tail !== null) tail.spare -= shared;
  const segments = Math.max(
    tail === null ? 1 : 0,
    Math.ceil((outgoing.bytes - shared) / SEGMENT_BYTES),
  );
  const write: Write = {
    outgoing,
    unsent: segments,
    missing: segments,
    spare: segments * SEGMENT_BYTES - (outgoing.bytes - shared),
    hasStarted: false,
    // If this message fits into the unused space of the preceding message's last segment, it needs no segments of its
    // own. It is then sent together with the preceding message.
    hasLeft: segments === 0,
  };
  if (isLast && segments > 0) connection.tail = write;
  if (isLast) writes.push(write);
  else writes.splice(place, 0, write);
  hold(scheduler, 1);
  connection.stopwatch?.start(outgoing, scheduler.queue.event.time);
}

function startFlights(context: ConnectionContext, connection: Connection): void {
  const { event } = context.scheduler.queue;
  const { from, to, writes } = connection;
  while (freeWindow(connection) > 0 && !isInUplink(connection)) {
    const write = writes.find(hasUnsent);
    if (write === undefined) break;
    const segments = Math.min(freeWindow(connection), write.unsent);
    write.unsent -= segments;
    write.hasStarted = true;
    connection.inFlight += segments;
    const flight: Flight = {
      write,
      began: event.time,
      segments,
      hasLastSegment: write.unsent === 0,
      used: connection.inFlight,
      inSequence: segments,
      lost: 0,
      due: Infinity,
      isStale: false,
      next: null,
    };
    if (connection.newest === null) connection.oldest = flight;
    else connection.newest.next = flight;
    connection.newest = flight;
    if (flight.hasLastSegment && connection.tail === write) connection.tail = null;
    if (context.uplinks === null) {
      onFlightSent(context, connection, flight);
      continue;
    }
    const bytes =
      segments * (SEGMENT_BYTES + HEADER_BYTES) - (flight.hasLastSegment ? write.spare : 0);
    context.uplinks.addFlight(from, to, bytes, () => {
      onFlightSent(context, connection, flight);
      connection.stopwatch?.switchTo(findWait(connection), event.time);
      // This callback runs while the uplink is releasing its entries, and nothing may be added to the uplink during
      // that time. So start the next flight in a separate event.
      if (freeWindow(connection) > 0 && writes.some(hasUnsent))
        wakeAt(context, connection, event.time);
    });
  }
  connection.stopwatch?.switchTo(findWait(connection), event.time);
}

/**
 * Handles a flight (a group of segments) that has left the uplink. Decides which of its segments are lost, and when the
 * sender finds out.
 */
function onFlightSent(context: ConnectionContext, connection: Connection, flight: Flight): void {
  const now = context.scheduler.queue.event.time;
  const { from, to, isDialed, roundTrip, writes } = connection;
  const timeout = retransmissionTimeout(roundTrip);
  const isLastLost = drawLosses(context.network, connection, flight, now);
  connection.lastSent = now;
  flight.write.missing -= flight.segments - flight.lost;
  flight.write.hasLeft ||= flight.hasLastSegment;
  if (flight.hasLastSegment) connection.stopwatch?.markSent(flight.write.outgoing, now);

  if (flight.lost === flight.segments) {
    connection.stalledSince ??= now;
    const deadline = connection.stalledSince + context.settings.streamTimeout;
    if (now >= deadline) {
      abort(context, connection, now);
      return;
    }
    // Make one last attempt at the deadline, so that a connection survives any outage shorter than the stream timeout.
    flight.due = Math.min(deadline, now + connection.backoff * timeout);
  } else {
    connection.stalledSince = null;
    connection.backoff = 1;
    const isTailLoss = flight.lost > 0 && !writes.some(hasUnsent);
    flight.due = isTailLoss
      ? now + roundTrip + (isLastLost ? timeout : 0)
      : Math.max(now, flight.began + roundTrip);
  }
  while (writes.length > 0 && writes[0].missing === 0) {
    const { outgoing } = writes.shift()!;
    hold(context.scheduler, -1);
    const arrival = context.network.complete(from, to, outgoing.transport, now);
    context.onSent(outgoing, arrival, connection.stopwatch?.stop(outgoing, now));
  }
  if (isDialed && writes.length === 0) connection.close();
  else wakeAt(context, connection, flight.due);
}

/**
 * Randomly decides which segments of a flight are lost, and stores their number in `flight.lost`. Returns whether the
 * flight's last segment is lost.
 */
function drawLosses(
  network: Network,
  { from, to }: Connection,
  flight: Flight,
  now: number,
): boolean {
  if (network.isBlocked(from, to, now)) {
    flight.inSequence = 0;
    flight.lost = flight.segments;
    return true;
  }
  if (!network.isLossy(now)) return false;
  let isLost = false;
  for (let segment = 0; segment < flight.segments; segment++) {
    isLost = network.losesSegment(from);
    if (isLost && flight.lost++ === 0) flight.inSequence = segment;
  }
  return isLost;
}

function abort(context: ConnectionContext, connection: Connection, now: number): void {
  const left = countTransmitted(connection);
  for (const [index, { outgoing }] of connection.writes.entries()) {
    if (index < left) context.onSent(outgoing, LOST);
    context.onTimeout(connection.from, connection.to, now);
  }
  connection.close();
}

function wakeAt(context: ConnectionContext, connection: Connection, time: number): void {
  const wake = () => {
    settleFlights(connection, context.scheduler.queue.event.time);
    startFlights(context, connection);
  };
  scheduleAction(context.scheduler, time, wake, 0);
}

/**
 * Processes the acknowledgments and losses that the sender has learned about by `now`, and removes the corresponding
 * flights from the unacknowledged list. After a retransmission timeout, every flight that has left the uplink is
 * processed and removed.
 */
function settleFlights(connection: Connection, now: number): void {
  const { window, inFlight, oldest, newest } = connection;
  let latest: Flight | null = null;
  for (let flight = oldest; flight !== null; flight = flight.next)
    if (flight.due <= now) latest = flight;
  if (latest === null) return;
  const isTimeout = latest.lost === latest.segments;
  connection.oldest = isTimeout ? (isInUplink(connection) ? newest : null) : latest.next;
  if (connection.oldest === null) connection.newest = null;
  for (let flight = oldest!; flight !== connection.oldest; flight = flight.next!) {
    connection.inFlight -= flight.segments;
    flight.write.unsent += flight.lost;
    if (flight.isStale) continue;
    flight.used = Math.max(flight.used, inFlight);
    acknowledge(window, flight, connection.roundTrip);
    if (flight.lost === 0) continue;
    for (let later = flight.next; later !== null; later = later.next) later.isStale = true;
  }
  if (!isTimeout) return;
  collapse(window);
  connection.backoff *= 2;
}
