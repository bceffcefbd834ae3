/**
 * The part of a live run that one host executes. The host's nodes follow the host's real clock. The host computes no
 * statistics itself. It only records what its nodes do, as a list of events called facts. Faults are derived from the
 * seed, so each host knows the faults of all nodes.
 *
 * The sender emulates the network: it delays each message by the modeled travel time minus the latency that the real
 * network adds. Times are microseconds since the nodes started.
 */
import type { TimedConfiguration } from '../../model/index.ts';
import { createTimedFaults } from '../../model/time/faults.ts';
import { createDelay } from '../../model/time/latency.ts';
import { MAX_LIVE_MESSAGE_BYTES } from '../../model/time/settings.ts';
import { createAgreement } from '../events/agreement.ts';
import { createBroadcast } from '../events/broadcast.ts';
import { type createDeliveries, invalidSender } from '../events/deliveries.ts';
import { createExchanges } from '../events/exchanges.ts';
import { BELIEFS } from '../events/membership/beliefs.ts';
import { createViews, watchBeliefs } from '../events/membership/views.ts';
import type { Hosting } from '../events/run-context.ts';
import type { NodeRange } from '../rounds/shards/shards.ts';
import { createFactList, FACT, type Lateness, tracedCounters } from './trace.ts';

/** A message between two nodes. */
export interface Envelope {
  readonly from: number;
  readonly to: number;
  /** When the message left its node, by the sender's clock. */
  readonly left: number;
  readonly message: unknown;
}

/** Counters of what a host's nodes have done so far, including the warm-up. */
export interface HostedCounts {
  /**
   * `sent` is the number of messages that have left the host's nodes, including messages that are then lost.
   * `sentBytes` is their total size, as declared by the protocol.
   */
  sent: number;
  sentBytes: number;
  received: number;
  /**
   * How many times a node received an item for the first time. For an exchange protocol, how many times a node's value
   * changed.
   */
  delivered: number;
}

/** The nodes of a host in a live run. */
export interface HostedRun {
  readonly counts: Readonly<HostedCounts>;
  /** Queues a message that has just arrived for one of this host's nodes. `advance` passes it to the node. */
  receive(envelope: Envelope): void;
  /**
   * Processes the events that are due now. Returns the time at which to call this method again, or null if the run's
   * duration is over.
   *
   * @throws GossipError `input` if a handler throws, or the protocol exceeds a limit
   */
  advance(): number | null;
  /**
   * Returns the facts (recorded events) since the last call. All facts that are recorded later will have a time of at
   * least `until`.
   */
  take(): { readonly facts: Float64Array[]; readonly until: number };
  lateness(): Lateness;
  /** Calls the `end` handler of this host's nodes, and records their counters. Throws like `advance`. */
  end(): void;
  /** Frees the nodes' states. Call this if the run is abandoned. */
  close(): void;
}

/** A host's range of nodes, its clock, and its means of sending messages. */
export interface HostLinks {
  readonly nodes: NodeRange;
  /** Returns the current time in whole microseconds. The time must never decrease, and is negative before the start. */
  readonly clock: () => number;
  /** Sends a message to the receiver's host, padded to at least `bytes` bytes. */
  readonly transmit: (envelope: Envelope, bytes: number) => void;
}

/**
 * The interval at which a host checks its clock, in microseconds, so that it detects lateness even while its nodes have
 * no timers.
 */
const TICK = 10_000;

/**
 * Creates this host's part of one repetition (counted from 1). The configuration must include the measured latencies
 * between the hosts. See `withMeasuredLatencies`.
 *
 * @throws GossipError `input` if the run's faults exceed a limit
 */
export function createHostedRun(
  configuration: TimedConfiguration,
  repetition: number,
  { nodes: { first, end }, clock, transmit }: HostLinks,
): HostedRun {
  const { time } = configuration;
  const { warmUp, workload } = time;
  const last = warmUp + time.duration - 1;
  const real = createDelay(configuration, time.network.measured!, repetition);
  const facts = createFactList();
  // Measure lateness separately for the nodes' timers and for the host's periodic clock checks (ticks). In a long run,
  // the many ticks would otherwise hide the few timers that affect the results.
  const timers = createLatenessMeter();
  const ticks = createLatenessMeter();
  const counts = { sent: 0, sentBytes: 0, received: 0, delivered: 0 };
  const record: Recorder['record'] = (type, node, peer, detail, amount) =>
    facts.add(driver.now(), type, node, peer, detail, amount);
  let held = 0;
  let tick = warmUp;
  /** When the messages since the latest `advance` arrived. A socket delivers many at once, and the clock is slow. */
  let arrived: number | undefined;

  const hosting: Hosting = {
    holds: (node) => node >= first && node < end,
    onTimer: (due, now) => void (now >= warmUp && timers.add(now - due)),
    carry(arrival, from, to, transport, message, bytes, kind) {
      if (bytes > MAX_LIVE_MESSAGE_BYTES) {
        throw new Error(
          `a message has ${bytes} bytes, but a live run allows at most ${MAX_LIVE_MESSAGE_BYTES}`,
        );
      }
      const left = driver.now();
      counts.sent++;
      counts.sentBytes += bytes;
      if (left >= warmUp) record(FACT[transport], from, to, kind, bytes);
      if (arrival < 0) return;
      const envelope = { from, to, left, message };
      const due = arrival - real(from, to);
      // Send immediately only if no other message is being delayed. A delayed message may already be overdue, and this
      // message must not overtake it.
      if (due <= left && held === 0) return transmit(envelope, bytes);
      held++;
      const release = () => {
        held--;
        transmit(envelope, bytes);
      };
      driver.at(Math.max(left, due), release, 0);
    },
  };
  const faults = createTimedFaults(configuration, time, repetition);
  const run = { configuration, time, repetition, faults, hosting };
  const recorder = { record, counts, holds: hosting.holds };
  const { driver } =
    workload.kind === 'broadcast'
      ? createBroadcast(run, workload, {
          createDeliveries: recordDeliveries(recorder, workload.items),
          createViews: recordViews(recorder),
        })
      : createExchanges(run, workload, { createAgreement: recordAgreement(recorder) });

  return {
    counts,
    close: driver.close,
    receive({ from, to, left, message }) {
      counts.received++;
      arrived ??= clock();
      // Make the receive time strictly later than the send time. That way, the trace never shows a message as received
      // before it was sent, even if the two hosts' clocks disagree.
      driver.receive(Math.max(arrived, left + 1), to, from, message);
    },
    advance() {
      const due = clock();
      arrived = undefined;
      if (due < 0) return 0;
      for (; tick <= Math.min(due, last); tick += TICK) ticks.add(due - tick);
      let now = due;
      while (now <= last && driver.processDue(due, now)) now = clock();
      return due > last ? null : Math.min(driver.next(), tick, last + 1);
    },
    take: () => ({ facts: facts.take(), until: driver.now() }),
    lateness() {
      const timerLateness = timers.read();
      const tickLateness = ticks.read();
      const p99 = Math.max(timerLateness.p99, tickLateness.p99);
      const max = Math.max(timerLateness.max, tickLateness.max);
      return { timers: timerLateness.timers + tickLateness.timers, p99, max };
    },
    end() {
      const { counters } = driver.end();
      for (const [index, name] of tracedCounters(configuration).entries()) {
        facts.add(last, FACT.count, first, 0, index, counters[name] ?? 0);
      }
    },
  };
}

/** Records what the nodes report. The functions below create trackers that write to this recorder. */
interface Recorder extends Pick<Hosting, 'holds'> {
  readonly counts: HostedCounts;
  record(type: number, node: number, peer: number, detail: number, amount: number): void;
}

function recordDeliveries(
  { record, counts, holds }: Recorder,
  items: number,
): typeof createDeliveries {
  return (nodeCount) => {
    /** For each item that a node has had, the incarnation in which it last got it. */
    const had = new Map<number, number>();
    const incarnations = new Uint32Array(nodeCount);
    let published = 0;

    const isNode = (from: number | null): from is number =>
      from !== null && from >>> 0 === from && from < nodeCount;

    function toDeliveryKey(node: number, item: number): number {
      if (item >>> 0 === item && item < items) return item * nodeCount + node;
      throw new Error(`${String(item)} is not the index of a published item`);
    }

    return {
      publish(sources) {
        for (const source of sources.filter(holds)) {
          had.set(toDeliveryKey(source, published), incarnations[source]);
          record(FACT.publish, source, 0, published, 0);
        }
        published++;
      },
      has: (node, item) => had.has(toDeliveryKey(node, item)),
      deliver(node, item, from) {
        const isFirst = had.size < had.set(toDeliveryKey(node, item), incarnations[node]).size;
        if (isFirst && from !== null && (!isNode(from) || from === node))
          throw invalidSender(item, from, nodeCount);
        if (isFirst) counts.delivered++;
        record(FACT.deliver, node, isNode(from) ? from : node, item, 0);
        return isFirst;
      },
      restore(node, item, from) {
        const key = toDeliveryKey(node, item);
        if (had.get(key) === incarnations[node]) return false;
        had.set(key, incarnations[node]);
        record(FACT.deliver, node, isNode(from) ? from : node, item, 1);
        return true;
      },
      change(node, _, forgets) {
        if (forgets) incarnations[node]++;
      },
      keepOnly() {},
      leave() {},
      postpone: throwJudgeOnly,
      end: throwJudgeOnly,
    };
  };
}

function throwJudgeOnly(): never {
  throw new Error(
    'this operation is not available on a host, because a host sees only the deliveries to its own nodes',
  );
}

function recordViews({ record }: Recorder): typeof createViews {
  return (...given) => {
    const views = createViews(...given);
    return {
      ...watchBeliefs(views, (node, peer, belief, _time, _isChange, address) =>
        record(FACT.believe, node, peer, BELIEFS.indexOf(belief), address),
      ),
      accuse(node, peer, time) {
        views.accuse(node, peer, time);
        record(FACT.accuse, node, peer, 0, 0);
      },
    };
  };
}

/**
 * Returns a factory for an `Agreement` that records the nodes' values in the trace. Unlike the normal `Agreement`, it
 * never stops the run, because no single host can see whether all nodes agree.
 */
function recordAgreement({ record, counts }: Recorder): typeof createAgreement {
  return (run, { now }, values, beginning) => {
    const agreement = createAgreement(run, { now, at() {}, stop() {} }, values, beginning);
    const recorded = values.slice();
    function note(type: number, node: number, hops: number): void {
      recorded[node] = values[node];
      record(type, node, 0, hops, values[node]);
    }
    return {
      ...agreement,
      receive(node, hops, hasChanged) {
        agreement.receive(node, hops, hasChanged);
        if (hasChanged) counts.delivered++;
        if (hasChanged || hops > 0 || recorded[node] !== values[node]) {
          note(hasChanged ? FACT.change : FACT.hear, node, hops);
        }
      },
      restart(node) {
        agreement.restart(node);
        note(FACT.restart, node, 0);
      },
      expect: (when) => record(FACT.expect, 0, 0, 0, when),
    };
  };
}

/** The bucket width of the lateness histogram, in microseconds. */
const BUCKET_WIDTH_US = 100;
/** The buckets cover one second. If the 99th percentile is beyond that, the maximum lateness is reported instead. */
const BUCKET_COUNT = 10_000;

function createLatenessMeter(): { add(lateness: number): void; read(): Lateness } {
  const buckets = new Uint32Array(BUCKET_COUNT + 1);
  let timers = 0;
  let max = 0;
  return {
    add(lateness) {
      timers++;
      max = Math.max(max, lateness);
      buckets[Math.min(BUCKET_COUNT, Math.ceil(lateness / BUCKET_WIDTH_US))]++;
    },
    read() {
      let bucket = 0;
      for (let within = buckets[0]; within < 0.99 * timers; ) within += buckets[++bucket];
      return {
        timers,
        p99: bucket === BUCKET_COUNT ? max : Math.min(max, bucket * BUCKET_WIDTH_US),
        max,
      };
    },
  };
}
