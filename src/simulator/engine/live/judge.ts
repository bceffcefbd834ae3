/**
 * Computes the outcomes of a live run from its trace. The judge runs the event engine in virtual time without any
 * nodes, so the engine simulates only the faults and the workload. The judge feeds the recorded events (facts) of the
 * trace to the same trackers that measure a simulated run. Times are microseconds since the nodes started.
 */
import { errorText, inputError, msg } from '../../../base/errors/index.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { resolveVariant } from '../../model/protocols/timed-protocol.ts';
import { createTimedFaults } from '../../model/time/faults.ts';
import type { Transport } from '../../model/time/network.ts';
import { MAX_LIVE_MESSAGE_BYTES } from '../../model/time/settings.ts';
import { createBroadcast } from '../events/broadcast.ts';
import { createMemoryProbe } from '../events/engine-memory.ts';
import { createExchanges, EXCHANGE_KINDS } from '../events/exchanges.ts';
import type { TimedMeasurements, Timekeeping } from '../events/measurements.ts';
import { BELIEFS } from '../events/membership/beliefs.ts';
import type { Observer } from '../events/run.ts';
import { createTrafficMeter } from '../events/traffic.ts';
import {
  createFactList,
  FACT,
  FACTS,
  isLate,
  type Trace,
  type TraceHead,
  type TraceSoFar,
  tracedCounters,
  WIDTH,
} from './trace.ts';

/** The measurements of a live run, with the trace from which they were computed. */
export interface LiveMeasurements extends TimedMeasurements {
  readonly timekeeping: Timekeeping;
  readonly trace: Trace;
}

/** Merges the facts (recorded events) from all hosts of a run in time order, and computes the outcomes from them. */
export interface Judge {
  /**
   * Adds the next facts (recorded events) from the host with the index `host`.
   *
   * @param until a lower bound on the time of all facts that the host will still send; Infinity if it will send no more
   * @returns whether the run is still in progress. A run of an exchange protocol ends once the nodes agree, and later
   * facts are dropped.
   * @throws GossipError `input` if a fact is impossible, or there are too many facts
   */
  add(host: number, facts: Float64Array, until: number): boolean;
  /** Returns the facts processed so far. Every call returns the same array, which grows over time. */
  soFar(): Omit<TraceSoFar, 'hosts'>;
  /** Returns the outcomes. Call this only after `add` has returned false. */
  end(head: TraceHead): LiveMeasurements;
}

/** Computes the outcomes of a repetition (counted from 1) from its trace. Throws like `Judge.add`. */
export function judgeTrace(
  configuration: HostConfiguration,
  repetition: number,
  { facts, ...head }: Trace,
): LiveMeasurements {
  const judge = createJudge(configuration, repetition, 1);
  for (const piece of facts) judge.add(0, piece, piece.at(-WIDTH) ?? 0);
  judge.add(0, new Float64Array(0), Infinity);
  return judge.end(head);
}

/** Creates the judge for one repetition (counted from 1) that runs on `hostCount` hosts. */
export function createJudge(
  configuration: HostConfiguration,
  repetition: number,
  hostCount: number,
  observer?: Observer,
): Judge {
  const meters = createMeters(configuration, repetition, observer);
  const kept = createFactList();
  const judged: Float64Array[] = [];
  const known = () => Math.min(...hosts.map((host) => host.until));
  /** For each host: its unprocessed chunks of facts, and the read position in the first chunk. */
  const hosts = Array.from({ length: hostCount }, () => ({
    pieces: [] as Float64Array[],
    at: 0,
    until: 0,
  }));

  /**
   * Processes the earliest fact whose time is less than `before`. Returns false if there is no such fact, or if the run
   * ended before that fact.
   */
  function judgeNext(before: number): boolean {
    let next = -1;
    let time = before;
    for (let index = 0; index < hosts.length; index++) {
      const { pieces, at } = hosts[index];
      // Clamp an infinite time, so that the fact is rejected instead of staying in the queue forever.
      const hostTime = pieces.length === 0 ? Infinity : Math.min(pieces[0][at], Number.MAX_VALUE);
      if (hostTime >= time) continue;
      next = index;
      time = hostTime;
    }
    if (next === -1) return false;
    const host = hosts[next];
    const { at } = host;
    const [piece] = host.pieces;
    const fact: Fact = [
      time,
      piece[at + 1],
      piece[at + 2],
      piece[at + 3],
      piece[at + 4],
      piece[at + 5],
    ];
    try {
      if (!meters.add(...fact)) return false;
      kept.add(...fact);
    } catch (cause) {
      const what = `${FACTS[fact[1]] ?? 'a fact'} of node ${fact[2]} at ${time} µs of run ${repetition}`;
      throw inputError(msg`${what}: ${errorText(cause)}`, { cause });
    }
    host.at = (at + WIDTH) % piece.length;
    if (host.at === 0) host.pieces.shift();
    return true;
  }

  return {
    add(index, facts, until) {
      if (facts.length % WIDTH !== 0) throw inputError(`a fact must have ${WIDTH} numbers`);
      if (facts.length > 0) hosts[index].pieces.push(facts);
      hosts[index].until = until;
      const before = known();
      while (judgeNext(before));
      return meters.advanceTo(before - 1) && before < Infinity;
    },
    soFar() {
      judged.push(...kept.take());
      return { facts: judged, until: known() };
    },
    end: (head) => ({
      ...meters.end(),
      timekeeping: computeTimekeeping(head),
      trace: { ...head, facts: [...judged, ...kept.take()] },
    }),
  };
}

type Fact = [
  time: number,
  type: number,
  node: number,
  peer: number,
  detail: number,
  amount: number,
];

/**
 * Creates the trackers that measure a run. The returned `add` and `advanceTo` functions return false if the run has
 * already ended by the given time, because the nodes agreed.
 */
function createMeters(configuration: HostConfiguration, repetition: number, observer?: Observer) {
  const time = configuration.time!;
  const { graph, timedProtocol } = configuration;
  const last = time.warmUp + time.duration - 1;
  const faults = createTimedFaults(configuration, time, repetition);
  const hosting = { holds: () => false, carry() {}, onTimer() {} };
  const keepsItems = createMemoryProbe({ ...configuration, time }, repetition);
  const run = { configuration, time, repetition, faults, keepsItems, hosting };
  const { driver, deliveries, views, agreement, end } =
    time.workload.kind === 'broadcast'
      ? createBroadcast(run, time.workload, observer?.meters)
      : createExchanges(run, time.workload, observer?.meters);
  const kinds = agreement ? EXCHANGE_KINDS : (timedProtocol!.kinds ?? []);
  const traffic = createTrafficMeter(faults, time, kinds);
  const counters = tracedCounters(configuration).map((name): [string, number] => [name, 0]);
  const peaks =
    time.workload.kind === 'broadcast'
      ? resolveVariant(timedProtocol!, time.workload.parameters).peakCounters
      : [];
  const isBelow = (number: number, limit: number) => number >>> 0 === number && number < limit;

  /** Processes the events up to `due`, each at its scheduled time, and then sets the current time to `now`. */
  function advanceTo(now: number, due = now): boolean {
    while (!driver.isStopped() && driver.next() <= due) {
      driver.processDue(driver.next(), Math.max(driver.now(), driver.next()));
    }
    while (now >= driver.now() && driver.processDue(due, now));
    return !driver.isStopped();
  }

  function add(...[now, type, node, peer, detail, amount]: Fact): boolean {
    const isInOrder = Number.isInteger(now) && now >= driver.now() && now <= last;
    if (!isInOrder)
      throw new Error(
        'the time of this recorded event is out of order, or is after the end of the run',
      );
    if (!isBelow(node, graph.nodeCount) || !isBelow(peer, graph.nodeCount)) {
      throw new Error(`the graph has ${graph.nodeCount} nodes`);
    }
    // Process the simulated events up to just before `now`, so that this fact precedes the events scheduled for the
    // same instant. This matches the event engine, where a recovering node acts before the checks at that instant. A
    // fact of the type `publish` is the exception, because the simulated publication at `now` must be processed first.
    if (!advanceTo(now, type === FACT.publish ? now : now - 1)) return false;
    const isSize = amount >= 0 && amount <= MAX_LIVE_MESSAGE_BYTES;
    if (isBelow(type, FACT.publish) && isBelow(detail, kinds.length || 1) && isSize) {
      traffic.add(node, peer, FACTS[type] as Transport, detail, amount, now);
    } else if (deliveries && type === FACT.deliver) {
      const isRestored = amount === 1 && deliveries.has(node, detail);
      deliveries[isRestored ? 'restore' : 'deliver'](
        node,
        detail,
        peer === node ? null : peer,
        now,
      );
    } else if (deliveries && type === FACT.publish) deliveries.postpone(detail, now);
    else if (views && type === FACT.believe)
      views.believe(node, peer, BELIEFS[detail], now, amount);
    else if (views && type === FACT.accuse) views.accuse(node, peer, now);
    else if (type === FACT.count && isBelow(detail, counters.length)) {
      const [name, total] = counters[detail];
      counters[detail][1] = peaks.includes(name) ? Math.max(total, amount) : total + amount;
    } else if (agreement && type === FACT.expect) agreement.expect(amount);
    else if (agreement && type >= FACT.hear && isBelow(type, FACT.expect)) {
      agreement.values[node] = amount;
      if (type === FACT.restart) agreement.restart(node);
      else agreement.receive(node, detail, type === FACT.change);
    } else throw new Error('this kind of recorded event cannot occur in this simulation');
    return true;
  }

  return {
    add,
    advanceTo: (now: number) => advanceTo(Math.min(now, last)),
    end(): TimedMeasurements {
      const ended = driver.isStopped() ? Math.max(time.warmUp, driver.now()) : last + 1;
      const counted = { traffic: traffic.end(ended), counters: Object.fromEntries(counters) };
      return { ...driver.end(), ...end(), ...counted };
    },
  };
}

function computeTimekeeping({ hosts, clockUncertainty }: TraceHead): Timekeeping {
  const [latenessP99, latenessMax] = (['p99', 'max'] as const).map(
    (name) => Math.max(...hosts.map(({ lateness }) => lateness[name])) / 1000,
  );
  return {
    latenessP99,
    latenessMax,
    clockUncertainty: clockUncertainty / 1000,
    isLate: hosts.some(({ lateness }) => isLate(lateness)),
  };
}
