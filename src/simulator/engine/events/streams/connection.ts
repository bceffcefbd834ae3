/**
 * One direction of a connection with a congestion window. A message of any size is split into segments (packets), which
 * are lost independently of each other. The segments that the window releases together are called a flight. Times are
 * microseconds since the nodes started.
 *
 * A message that is alone on its connection sends one flight per round trip. Overlapping messages share the window:
 * - A flight starts as soon as the window has room and the previous flight has left the uplink. It carries segments of
 *   the earliest message that has any left to send.
 * - When a flight is acknowledged, the sender also learns which segments of earlier flights were lost (RFC 8985).
 * - Flights that began before the window was reduced do not change the window again (RFC 6582).
 * - A message arrives when it and all earlier messages are complete.
 *
 * A connection has a timer only while a message is incomplete. Otherwise, its acknowledgments wait for the next write.
 */
import {
  acknowledge,
  type CongestionControl,
  type CongestionWindow,
  createWindow,
  HEADER_BYTES,
  restartAfterIdle,
  SEGMENT_BYTES,
} from '../../../model/time/congestion.ts';
import { ABORTED, type Network } from '../../../model/time/network.ts';
import type { NetworkSettings } from '../../../model/time/settings.ts';
import { hold, type Scheduler, scheduleAction } from '../scheduler.ts';
import type { Outgoing, Uplinks } from '../uplinks.ts';
import { type ConnectionWait, createStopwatch, type Stopwatch, type Wait } from '../waits.ts';
import {
  countTransmitted,
  createSendQueue,
  enqueue,
  findUnsent,
  listMessages,
  markSent,
  returnSegments,
  type SendQueue,
  shiftComplete,
  takeSegments,
  type Write,
} from './send-queue.ts';

/** The parts of a run that connections depend on. */
export interface ConnectionContext {
  readonly settings: NetworkSettings;
  readonly control: CongestionControl;
  readonly scheduler: Scheduler;
  readonly network: Network;
  /** Null if upload bandwidth is unlimited. */
  readonly uplinks: Uplinks | null;
  /** Whether to measure what messages wait for. */
  readonly measuresWaits: boolean;
  /**
   * Called when a message has left its node. `arrival` is the arrival time, or negative if the message never arrives.
   * With `measuresWaits`, a message that arrives comes with its waits so far.
   */
  onSent(outgoing: Outgoing, arrival: number, waits?: readonly Wait[]): void;
  /** Reports that a message times out at `time`. */
  onTimeout(outgoing: Outgoing, time: number): void;
  onClose(connection: Connection): void;
}

/** The state of a connection. Only this module changes it. */
export interface Connection {
  readonly from: number;
  readonly to: number;
  /** Whether the connection was opened for a single message. */
  readonly isDialed: boolean;
  readonly roundTrip: number;
  readonly window: CongestionWindow;
  queue: SendQueue;
  /**
   * The ends of the list of unacknowledged flights, which is sorted by `due`. `inFlight` is the total number of
   * segments in these flights. Only the newest flight can still be waiting in the sender's uplink.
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
  /** The multiplier of the timeout, which doubles with each consecutive timeout. */
  backoff: number;
  /** The time for which the timer was last set. */
  timer: number;
  /** Null unless waits are measured. */
  readonly stopwatch: Stopwatch | null;
}

interface Flight {
  /** Null once the flight has left without a loss, so that it does not keep its message in memory. */
  write: Write | null;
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
  previous: Flight | null;
  next: Flight | null;
}

/**
 * Creates an open connection with the initial window, for its first tracked message.
 *
 * @param unacknowledged when each of its earlier, unacknowledged segments left, in ascending order. All of them got through.
 */
export function createConnection(
  { control, network, scheduler, measuresWaits }: ConnectionContext,
  { from, to, transport, sent }: Outgoing,
  unacknowledged: readonly number[] = [],
): Connection {
  const now = scheduler.queue.event.time;
  const isDialed = transport === 'dialed';
  const connection: Connection = {
    from,
    to,
    isDialed,
    roundTrip: network.roundTrip(from, to),
    window: createWindow(control),
    queue: createSendQueue(),
    oldest: null,
    newest: null,
    inFlight: 0,
    lastSent: now,
    stalledSince: null,
    backoff: 1,
    timer: -1,
    stopwatch: measuresWaits ? createStopwatch(isDialed ? 'handshake' : 'window', sent) : null,
  };
  for (const began of unacknowledged)
    addFlight(connection, null, began, 1).due = began + connection.roundTrip;
  return connection;
}

/** Adds a message to the stream, and sends what the window allows. */
export function write(
  context: ConnectionContext,
  connection: Connection,
  outgoing: Outgoing,
): void {
  catchUp(context, connection);
  enqueue(connection.queue, outgoing);
  hold(context.scheduler, 1);
  connection.stopwatch?.start(outgoing, outgoing.sent);
  startFlights(context, connection);
}

/**
 * Does what `write` would do for a message of one segment that gets through, if no message is incomplete and the window
 * has room. Otherwise returns false. The caller delivers the message. Uplinks must be unlimited.
 */
export function sendSegment(context: ConnectionContext, connection: Connection): boolean {
  if (connection.queue.length > 0) return false;
  const now = context.scheduler.queue.event.time;
  catchUp(context, connection);
  if (freeWindow(connection) < 1) return false;
  addFlight(connection, null, now, 1).due = now + connection.roundTrip;
  connection.lastSent = now;
  return true;
}

/** Brings the window up to date for a write. */
function catchUp({ scheduler, settings }: ConnectionContext, connection: Connection): void {
  const now = scheduler.queue.event.time;
  // A real acknowledgment takes a little longer than the latencies, so one that is due right now comes after the write.
  if (!settings.hasFormerWindows) settleFlights(connection, now - 1);
  if (connection.oldest === null)
    restartAfterIdle(connection.window, now - connection.lastSent, connection.roundTrip);
}

/** Closes a connection, and drops its messages. */
export function close(context: ConnectionContext, connection: Connection): void {
  hold(context.scheduler, -connection.queue.length);
  if (connection.queue.length > 0) connection.queue = createSendQueue();
  connection.oldest = null;
  context.onClose(connection);
}

/** Whether a flight of the connection is waiting in the sender's uplink. */
export const isInUplink = ({ newest }: Connection): boolean => newest?.due === Infinity;

const freeWindow = ({ window, inFlight }: Connection): number => Math.floor(window.size) - inFlight;

/** Returns what an open connection waits for, after it has started all flights that it can. */
function findWait(connection: Connection): ConnectionWait {
  if (isInUplink(connection)) return 'uplink';
  const hasNewData = connection.queue.waiting > 0;
  return hasNewData && connection.stalledSince === null ? 'window' : 'retransmission';
}

function addFlight(
  connection: Connection,
  write: Write | null,
  began: number,
  segments: number,
): Flight {
  connection.inFlight += segments;
  const flight: Flight = {
    write,
    began,
    segments,
    hasLastSegment: write?.unsent === 0,
    used: connection.inFlight,
    inSequence: segments,
    lost: 0,
    due: Infinity,
    isStale: false,
    previous: connection.newest,
    next: null,
  };
  if (connection.newest === null) connection.oldest = flight;
  else connection.newest.next = flight;
  connection.newest = flight;
  return flight;
}

function startFlights(context: ConnectionContext, connection: Connection): void {
  const now = context.scheduler.queue.event.time;
  while (freeWindow(connection) > 0 && !isInUplink(connection)) {
    const write = findUnsent(connection.queue);
    if (write === null) break;
    const segments = Math.min(freeWindow(connection), write.unsent);
    takeSegments(connection.queue, write, segments);
    const flight = addFlight(connection, write, now, segments);
    if (context.uplinks === null) onFlightSent(context, connection, flight);
    else upload(context, connection, flight);
  }
  setTimer(context, connection);
  connection.stopwatch?.switchTo(findWait(connection), now);
}

function upload(context: ConnectionContext, connection: Connection, flight: Flight): void {
  const unused = flight.hasLastSegment ? flight.write!.spare : 0;
  const bytes = flight.segments * (SEGMENT_BYTES + HEADER_BYTES) - unused;
  context.uplinks!.addFlight(connection.from, connection.to, bytes, () => {
    const now = context.scheduler.queue.event.time;
    onFlightSent(context, connection, flight);
    setTimer(context, connection);
    connection.stopwatch?.switchTo(findWait(connection), now);
    // This callback runs while the uplink is releasing its entries, and nothing may be added to the uplink during that
    // time. So start the next flight in a separate event.
    if (freeWindow(connection) > 0 && findUnsent(connection.queue) !== null)
      wakeAt(context, connection, now);
  });
}

/**
 * Handles a flight (a group of segments) that has left the uplink. Decides which of its segments are lost, and when the
 * sender finds out.
 */
function onFlightSent(context: ConnectionContext, connection: Connection, flight: Flight): void {
  const { scheduler, network, settings, control } = context;
  const now = scheduler.queue.event.time;
  const { from, to, isDialed, roundTrip, queue } = connection;
  const write = flight.write!;
  const isLastLost = drawLosses(network, connection, flight, now);
  connection.lastSent = now;
  markSent(queue, write, flight.segments - flight.lost, flight.hasLastSegment);
  if (flight.hasLastSegment) connection.stopwatch?.markSent(write.outgoing, now);
  if (flight.lost === 0) flight.write = null;

  if (flight.lost === flight.segments) {
    connection.stalledSince ??= now;
    const deadline = connection.stalledSince + settings.streamTimeout;
    if (now >= deadline) {
      abort(context, connection, now);
      return;
    }
    // Make one last attempt at the deadline, so that a connection survives any outage shorter than the stream timeout.
    setDue(flight, Math.min(deadline, now + connection.backoff * control.timeout(roundTrip)));
  } else {
    connection.stalledSince = null;
    connection.backoff = 1;
    const isTailLoss = flight.lost > 0 && findUnsent(queue) === null;
    const tailWait = isLastLost ? control.tailTimeout(roundTrip) : roundTrip;
    setDue(flight, isTailLoss ? now + tailWait : Math.max(now, flight.began + roundTrip));
  }
  for (let outgoing = shiftComplete(queue); outgoing !== null; outgoing = shiftComplete(queue)) {
    hold(scheduler, -1);
    const arrival = network.complete(from, to, outgoing.transport, now);
    context.onSent(outgoing, arrival, connection.stopwatch?.stop(outgoing, now));
  }
  if (isDialed && queue.length === 0) close(context, connection);
  else if (settings.hasFormerWindows) wakeAt(context, connection, flight.due);
}

/** Sets when the sender learns the fate of a flight. It then knows that of the earlier flights too. */
function setDue(flight: Flight, due: number): void {
  for (let each: Flight | null = flight; each !== null && each.due > due; each = each.previous)
    each.due = due;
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
    isLost = network.losesSegment(from, now);
    if (isLost && flight.lost++ === 0) flight.inSequence = segment;
  }
  return isLost;
}

function abort(context: ConnectionContext, connection: Connection, now: number): void {
  const left = countTransmitted(connection.queue);
  for (const [index, outgoing] of listMessages(connection.queue).entries()) {
    if (index < left) context.onSent(outgoing, ABORTED);
    context.onTimeout(outgoing, now);
  }
  close(context, connection);
}

/** Sets the timer for the next acknowledgment or timeout, if a message is incomplete. */
function setTimer(context: ConnectionContext, connection: Connection): void {
  const { queue, oldest } = connection;
  if (queue.length === 0 || oldest === null || context.settings.hasFormerWindows) return;
  if (oldest.due === connection.timer || oldest.due === Infinity) return;
  connection.timer = oldest.due;
  wakeAt(context, connection, oldest.due);
}

function wakeAt(context: ConnectionContext, connection: Connection, time: number): void {
  const wake = () => {
    if (connection.timer === time) connection.timer = -1;
    settleFlights(connection, context.scheduler.queue.event.time);
    startFlights(context, connection);
  };
  scheduleAction(context.scheduler, time, wake, 0);
}

/** Processes the acknowledgments and timeouts up to `now`, in the order in which they happened. */
function settleFlights(connection: Connection, now: number): void {
  while (connection.oldest !== null && connection.oldest.due <= now) {
    let latest = connection.oldest;
    while (latest.next?.due === latest.due) latest = latest.next;
    settleThrough(connection, latest);
  }
}

/**
 * Removes the flights up to `latest` from the unacknowledged list, and updates the window. If all of `latest` was lost,
 * this is a timeout, which settles every flight that has left the uplink.
 */
function settleThrough(connection: Connection, latest: Flight): void {
  const { window, inFlight, oldest, newest } = connection;
  const isTimeout = latest.lost === latest.segments;
  connection.oldest = isTimeout ? (isInUplink(connection) ? newest : null) : latest.next;
  if (connection.oldest === null) connection.newest = null;
  else connection.oldest.previous = null;
  for (let flight = oldest!; flight !== connection.oldest; flight = flight.next!) {
    connection.inFlight -= flight.segments;
    if (flight.lost > 0) returnSegments(connection.queue, flight.write!, flight.lost);
    if (flight.isStale) continue;
    flight.used = Math.max(flight.used, inFlight);
    acknowledge(window, flight, connection.roundTrip);
    if (flight.lost === 0) continue;
    for (let later = flight.next; later !== null; later = later.next) later.isStale = true;
  }
  if (!isTimeout) return;
  if (window.control.collapsesOnTimeout) window.size = 1;
  connection.backoff *= 2;
}
