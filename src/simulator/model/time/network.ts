/**
 * Models what happens to a message after it leaves its sender. Faults are known in advance, so a message's arrival time
 * is computed as soon as it is sent, including all retransmissions. Streams with a congestion window are the exception.
 * Times are in microseconds since the nodes started.
 */
import { deriveStreamKey, type Key, log, Purpose, unit } from '../../../base/random/index.ts';
import { slotOf } from '../../../graph/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { hasFullViews } from '../protocols/timed-protocol.ts';
import { retransmissionTimeout } from './congestion.ts';
import type { TimedFaults } from './faults.ts';
import { datagramLoss } from './fragments.ts';
import { createDelay, type Delay, maxDelay } from './latency.ts';
import type { TimeSettings } from './settings.ts';

/**
 * How a message travels: on the persistent stream to the peer, on a new stream opened for this message, or as a
 * datagram.
 */
export type Transport = 'stream' | 'dialed' | 'datagram';

/** Returned instead of an arrival time if the message never arrives and its sender does not notice. */
const LOST = -1;
/** Returned instead of an arrival time if a message on a stream is not delivered within the stream timeout. */
export const TIMED_OUT = -2;
/** Stands for the arrival time of a message whose connection has given up, and reports that timeout itself. */
export const ABORTED = -3;

/** The stages by which a message reached its receiver. All but `latency` are points in time. */
export interface Passage {
  /** When its stream was open. */
  readonly opened: number;
  /** When the packet that got through was sent, and when it arrived. */
  readonly sent: number;
  readonly arrived: number;
  /** The part of that packet's time that is not jitter. */
  readonly latency: number;
  /** When all earlier messages of its stream had arrived too. */
  readonly released: number;
}

/** The links between the nodes. Calls must be made in chronological order. */
export interface Network {
  /**
   * Returns the arrival time of a whole message that is sent at `time`, or a negative number such as `TIMED_OUT` if it
   * never arrives. For a slow receiver, the arrival time includes the receiver's delay.
   *
   * @param bytes the payload, which decides how many fragments a datagram has
   */
  travel(from: number, to: number, transport: Transport, time: number, bytes: number): number;
  /**
   * Like `travel`, but for a message that is sent in segments. Returns the message's arrival time. `time` is when the
   * sender sends the last segment that the receiver still lacks. The caller has already determined that this segment is
   * not lost.
   */
  complete(from: number, to: number, transport: Transport, time: number): number;
  /**
   * Returns when the handshake for a new stream completes, if it starts at `time`. Returns a negative number if it
   * never completes.
   */
  handshake(from: number, to: number, time: number): number;
  /**
   * Returns how the message of the latest call to `travel` or `complete` arrived. It must not have been lost.
   *
   * @param hasHandshake whether that call was `travel` with the transport `dialed`
   */
  retrace(from: number, to: number, time: number, hasHandshake: boolean): Passage;
  /** Returns the round-trip time between two nodes, for use in modeling their congestion window. */
  roundTrip(from: number, to: number): number;
  /** Returns an upper bound on `roundTrip` for all pairs of nodes. This may read the latency of every edge. */
  maxRoundTrip(): number;
  /** Whether a packet sent at `time` is lost because of a partition or a crashed receiver. */
  isBlocked(from: number, to: number, time: number): boolean;
  /** Whether random segment loss applies at `time`. */
  isLossy(time: number): boolean;
  /** Draws whether a node's next segment, which is sent at `time`, is lost. */
  losesSegment(from: number, time: number): boolean;
  /** Whether a segment that is sent now would be blocked or lost. This does not use up the draw of `losesSegment`. */
  isNextLost(from: number, to: number, time: number): boolean;
  /** Uses up the draw that `isNextLost` has looked at. */
  skipDraw(from: number, time: number): void;
}

/** Linux's initial timeout for the reply to a handshake, in microseconds. It doubles with each retry. */
const FIRST_HANDSHAKE_WAIT = 1_000_000;

/** The places of the times that the links keep for `retrace`. */
const OPENED = 0;
const SENT = 1;
const ARRIVED = 2;
const RELEASED = 3;

/** Creates the network for a repetition (counted from 1). */
export function createNetwork(...given: Parameters<typeof createLinks>): Network {
  const links = createLinks(...given);
  const [, , faults] = given;
  if (!faults.hasSlowNodes) return links;
  const withWait = (to: number, arrival: number): number =>
    arrival < 0 ? arrival : (faults.handledAt(to, arrival) ?? LOST);
  return {
    ...links,
    travel: (from, to, transport, time, bytes) =>
      withWait(to, links.travel(from, to, transport, time, bytes)),
    complete: (from, to, transport, time) =>
      withWait(to, links.complete(from, to, transport, time)),
  };
}

/**
 * Creates the network without the processing delay at slow receivers.
 *
 * @param isEmulated whether this network is emulated on top of real connections, in a live run. If so, `roundTrip`
 * leaves out the measured real latency, because the congestion windows of the real connections already account for it.
 */
function createLinks(
  configuration: Pick<
    HostConfiguration,
    'graph' | 'graphWords' | 'seed' | 'faults' | 'timedProtocol'
  >,
  { network, warmUp }: TimeSettings,
  faults: TimedFaults,
  repetition: number,
  isEmulated: boolean,
): Network {
  const { graph } = configuration;
  const { jitter, mtu, streamTimeout } = network;
  const modeled = createDelay(configuration, network.latency, repetition);
  const real = network.measured && createDelay(configuration, network.measured, repetition);
  const delay: Delay = real ? (from, to) => modeled(from, to) + real(from, to) : modeled;
  const loss = configuration.faults?.loss ?? 0;
  const paced = isEmulated ? modeled : delay;
  const roundTrip: Delay = (from, to) => paced(from, to) + paced(to, from);
  const maxRoundTrip = () =>
    2 * (maxDelay(network.latency) + (real ? maxDelay(network.measured!) : 0));
  const hasFaults = faults.hasOutages || faults.hasPartitions;
  if (loss === 0 && jitter === 0 && !hasFaults && !faults.hasBursts)
    return createIdealLinks(delay, roundTrip, maxRoundTrip);
  const areStreamsLossy = network.streams !== 'reliable';
  const lossFrom = hasFullViews(configuration.timedProtocol) ? 0 : warmUp;
  const steadyLossAt = (time: number) => (time >= lossFrom ? loss : 0);
  const lossAt = faults.hasBursts
    ? (time: number) => Math.max(steadyLossAt(time), faults.burstLoss(time))
    : steadyLossAt;
  const lossKey = deriveStreamKey(configuration, Purpose.loss, repetition);
  const lossDraws = new Uint32Array(graph.nodeCount);
  const peekLoss = (node: number) => unit(lossKey.k0, lossKey.k1, node, lossDraws[node]);
  const drawLoss = createDraws(lossKey, graph.nodeCount, lossDraws);
  const drawJitter = createDraws(
    deriveStreamKey(configuration, Purpose.jitter, repetition),
    graph.nodeCount,
  );
  /**
   * For each stream, the time at which its latest message arrives or times out. `lastBySlot` covers streams between
   * graph neighbors, by position in the graph's `neighbors`. `lastByPair` covers all other pairs of nodes.
   */
  const lastBySlot = new Float64Array(graph.neighbors.length);
  const lastByPair = new Map<number, number>();
  const latest = new Float64Array(4);

  function drawArrival(from: number, to: number, time: number): number {
    const extra = jitter === 0 ? 0 : Math.round(-jitter * log(1 - drawJitter(from)));
    const arrival = time + delay(from, to) + extra;
    latest[SENT] = time;
    latest[ARRIVED] = latest[RELEASED] = arrival;
    return arrival;
  }

  /** Returns the arrival time of a stream's packet or of a datagram with `bytes` of payload, or `LOST`. */
  function sendPacket(from: number, to: number, time: number, bytes?: number): number {
    const isDatagram = bytes !== undefined;
    let probability = isDatagram || areStreamsLossy ? lossAt(time) : 0;
    if (isDatagram && mtu !== undefined) probability = datagramLoss(probability, bytes, mtu);
    const arrival = drawArrival(from, to, time);
    if (probability > 0 && drawLoss(from) < probability) return LOST;
    return faults.isCut(from, to, time, isDatagram) || faults.isCrashed(to, arrival)
      ? LOST
      : arrival;
  }

  /**
   * Retransmits with exponential backoff until a packet gets through, and returns its arrival time. For a handshake,
   * returns the arrival time of the reply.
   */
  function sendWithRetries(
    from: number,
    to: number,
    time: number,
    deadline: number,
    isHandshake: boolean,
  ) {
    let wait = isHandshake
      ? FIRST_HANDSHAKE_WAIT
      : retransmissionTimeout(delay(from, to) + delay(to, from));
    let attempt = time;
    do {
      if (faults.isCrashed(from, attempt)) return LOST;
      let arrival = sendPacket(from, to, attempt);
      if (isHandshake && arrival !== LOST) arrival = sendPacket(to, from, arrival);
      if (arrival !== LOST) return arrival;
      attempt += wait;
      wait *= 2;
    } while (attempt < deadline);
    return TIMED_OUT;
  }

  /**
   * Keeps the messages of a stream in order, by delaying a message until the previous message has arrived or timed out.
   * Takes the message's arrival time, and returns the adjusted time. Also records that time for the next message.
   */
  function inOrder(from: number, to: number, time: number): number {
    const slot = slotOf(graph, from, to);
    const pair = from * graph.nodeCount + to;
    const last = Math.max(time, slot === -1 ? (lastByPair.get(pair) ?? 0) : lastBySlot[slot]);
    if (slot === -1) lastByPair.set(pair, last);
    else lastBySlot[slot] = last;
    latest[RELEASED] = last;
    return last;
  }

  const travel: Network['travel'] = (from, to, transport, time, bytes) => {
    if (transport === 'datagram') return sendPacket(from, to, time, bytes);
    const deadline = time + streamTimeout;
    if (transport === 'dialed') {
      const opened = sendWithRetries(from, to, time, deadline, true);
      latest[OPENED] = opened;
      return opened < 0 ? opened : sendWithRetries(from, to, opened, deadline, false);
    }
    const arrival = sendWithRetries(from, to, time, deadline, false);
    if (arrival === TIMED_OUT) inOrder(from, to, deadline);
    return arrival < 0 ? arrival : inOrder(from, to, arrival);
  };

  const isBlocked: Network['isBlocked'] = (from, to, time) =>
    faults.isCut(from, to, time, false) || faults.isCrashed(to, time + delay(from, to));
  const isLossy = (time: number) => lossAt(time) > 0;

  return {
    travel,
    complete(from, to, transport, time) {
      const arrival = drawArrival(from, to, time);
      return transport === 'stream' ? inOrder(from, to, arrival) : arrival;
    },
    handshake: (from, to, time) => sendWithRetries(from, to, time, time + streamTimeout, true),
    retrace: (from, to, time, hasHandshake) => ({
      opened: hasHandshake ? latest[OPENED] : time,
      sent: latest[SENT],
      arrived: latest[ARRIVED],
      latency: delay(from, to),
      released: latest[RELEASED],
    }),
    roundTrip,
    maxRoundTrip,
    isBlocked,
    isLossy,
    losesSegment: (from, time) => drawLoss(from) < lossAt(time),
    isNextLost: (from, to, time) =>
      (hasFaults && isBlocked(from, to, time)) || (isLossy(time) && peekLoss(from) < lossAt(time)),
    skipDraw(from, time) {
      if (isLossy(time)) lossDraws[from]++;
    },
  };
}

/** Creates links without loss, jitter or faults. Their streams stay in order, so they need no per-link state. */
function createIdealLinks(delay: Delay, roundTrip: Delay, maxRoundTrip: () => number): Network {
  const handshake: Network['handshake'] = (from, to, time) =>
    time + delay(from, to) + delay(to, from);
  return {
    travel: (from, to, transport, time) =>
      (transport === 'dialed' ? handshake(from, to, time) : time) + delay(from, to),
    complete: (from, to, _, time) => time + delay(from, to),
    handshake,
    retrace(from, to, time, hasHandshake) {
      const sent = hasHandshake ? handshake(from, to, time) : time;
      const latency = delay(from, to);
      return { opened: sent, sent, latency, arrived: sent + latency, released: sent + latency };
    },
    roundTrip,
    maxRoundTrip,
    isBlocked: () => false,
    isLossy: () => false,
    losesSegment: () => false,
    isNextLost: () => false,
    skipDraw() {},
  };
}

/**
 * Returns a function that draws a node's next random number in [0, 1). Each node has an independent sequence.
 *
 * @param drawn where to count each node's draws, for a caller that looks ahead
 */
export function createDraws(
  { k0, k1 }: Key,
  nodeCount: number,
  drawn = new Uint32Array(nodeCount),
): (node: number) => number {
  return (node) => unit(k0, k1, node, drawn[node]++);
}
