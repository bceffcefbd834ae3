/**
 * What happens to a message after it has left its node. Faults are known in advance, so its fate is computed at once,
 * with all its retransmissions. Times are microseconds since the nodes started.
 */
import { type Key, keyOf, log, Purpose, unit } from '../../base/random/index.ts';
import { slotOf } from '../../graph/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { hasFullViews } from '../protocols/timed-protocol.ts';
import type { TimedFaults } from './faults.ts';
import { createDelay, type Delay } from './latency.ts';
import type { TimeSettings } from './settings.ts';

/** How a message travels: on the lasting stream to its peer, on a stream that is opened for it, or as a datagram. */
export type Transport = 'stream' | 'dialed' | 'datagram';

/** The message never arrives, and its sender does not notice. */
const LOST = -1;
/** The write is not delivered within the stream timeout. */
export const TIMED_OUT = -2;

/**
 * Returns when a message that leaves at `time` arrives; a negative number, such as TIMED_OUT, if it never does. At a slow
 * node, it arrives when its wait there is over. Calls must be in the order of time.
 */
export type Network = (from: number, to: number, transport: Transport, time: number) => number;

/** The first waits of TCP in Linux: for a write, in addition to a round trip, and for a handshake. Both then double. */
const FIRST_WAIT = 200_000;
const FIRST_HANDSHAKE_WAIT = 1_000_000;

/** Creates the network of a repetition (from 1). */
export function createNetwork(...given: Parameters<typeof createLinks>): Network {
  const travel = createLinks(...given);
  const [, , faults] = given;
  if (!faults.hasSlowNodes) return travel;
  return (from, to, transport, time) => {
    const arrival = travel(from, to, transport, time);
    return arrival < 0 ? arrival : (faults.handledAt(to, arrival) ?? LOST);
  };
}

/** Returns the network up to the receiver, without the wait at a slow one. */
function createLinks(
  configuration: Pick<
    HostConfiguration,
    'graph' | 'graphWords' | 'seed' | 'faults' | 'timedProtocol'
  >,
  { network, warmUp }: TimeSettings,
  faults: TimedFaults,
  repetition: number,
): Network {
  const { graph } = configuration;
  const { jitter, streamTimeout } = network;
  const modeled = createDelay(configuration, network.latency, repetition);
  const real = network.measured && createDelay(configuration, network.measured, repetition);
  const delay: Delay = real ? (from, to) => modeled(from, to) + real(from, to) : modeled;
  const loss = configuration.faults?.loss ?? 0;
  if (loss === 0 && jitter === 0 && !faults.hasOutages && !faults.hasPartitions) {
    return (from, to, transport, time) =>
      time + delay(from, to) + (transport === 'dialed' ? delay(from, to) + delay(to, from) : 0);
  }
  const streamLoss = network.streams === 'reliable' ? 0 : loss;
  const lossFrom = hasFullViews(configuration.timedProtocol) ? 0 : warmUp;
  const drawLoss = createDraws(keyOf(configuration, Purpose.loss, repetition), graph.nodeCount);
  const drawJitter = createDraws(keyOf(configuration, Purpose.jitter, repetition), graph.nodeCount);
  /** When the last write on a stream arrives or times out: by slot for neighbors, and by pair for others. */
  const lastBySlot = new Float64Array(graph.neighbors.length);
  const lastByPair = new Map<number, number>();

  /** Returns when one packet arrives, or LOST. */
  function cross(from: number, to: number, time: number, probability: number): number {
    const extra = jitter === 0 ? 0 : Math.round(-jitter * log(1 - drawJitter(from)));
    const arrival = time + delay(from, to) + extra;
    if (probability > 0 && time >= lossFrom && drawLoss(from) < probability) return LOST;
    return faults.isCut(from, to, time) || faults.isCrashed(to, arrival) ? LOST : arrival;
  }

  /** Returns when the first attempt that gets through arrives, or, for a handshake, is answered. */
  function insist(from: number, to: number, time: number, deadline: number, isHandshake: boolean) {
    let wait = isHandshake ? FIRST_HANDSHAKE_WAIT : FIRST_WAIT + delay(from, to) + delay(to, from);
    let attempt = time;
    do {
      if (faults.isCrashed(from, attempt)) return LOST;
      let arrival = cross(from, to, attempt, streamLoss);
      if (isHandshake && arrival !== LOST) arrival = cross(to, from, arrival, streamLoss);
      if (arrival !== LOST) return arrival;
      attempt += wait;
      wait *= 2;
    } while (attempt < deadline);
    return TIMED_OUT;
  }

  /** Returns the later one of a time and that of the last write on a stream, and keeps it for the next write. */
  function inOrder(from: number, to: number, time: number): number {
    const slot = slotOf(graph, from, to);
    const pair = from * graph.nodeCount + to;
    const last = Math.max(time, slot === -1 ? (lastByPair.get(pair) ?? 0) : lastBySlot[slot]);
    if (slot === -1) lastByPair.set(pair, last);
    else lastBySlot[slot] = last;
    return last;
  }

  return (from, to, transport, time) => {
    if (transport === 'datagram') return cross(from, to, time, loss);
    const deadline = time + streamTimeout;
    if (transport === 'dialed') {
      const opened = insist(from, to, time, deadline, true);
      return opened < 0 ? opened : insist(from, to, opened, deadline, false);
    }
    const arrival = insist(from, to, time, deadline, false);
    if (arrival === TIMED_OUT) inOrder(from, to, deadline);
    return arrival < 0 ? arrival : inOrder(from, to, arrival);
  };
}

/** Returns a function that gives the next random number, in [0, 1), of a node. Each node has a sequence of its own. */
export function createDraws({ k0, k1 }: Key, nodeCount: number): (node: number) => number {
  const drawn = new Uint32Array(nodeCount);
  return (node) => unit(k0, k1, node, drawn[node]++);
}
