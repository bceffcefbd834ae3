import { deriveStreamKey, type Key, Purpose } from '../../../base/random/index.ts';
import { firstAbove } from '../../../graph/index.ts';
import type { FaultKind } from '../faults/fault-list.ts';
import type { FaultsConfiguration } from '../faults/faults.ts';
import { select } from '../faults/outages.ts';
import type { Partition, Selection, SlowNodes } from '../faults/settings.ts';
import { type Downtime, hasStops, mergeDowntime, stopsAt, upAt } from './downtime.ts';
import { findOutageEnd, listStillHit } from './fault-ends.ts';
import type { TimeSettings } from './settings.ts';
import { afterGrace, drawJoins, drawOutages, groupStops, type Stops } from './stops.ts';

/**
 * All faults of a timed run except steady message loss. They are drawn in advance, so they can be queried for any point
 * in time, at a cost that does not grow with the faults that are inactive at that time. Times are in microseconds since
 * the nodes started. A fault's interval includes its start and excludes its end.
 */
export interface TimedFaults {
  /** Whether any nodes crash, leave, pause or join late. */
  readonly hasOutages: boolean;
  readonly hasPartitions: boolean;
  readonly hasSlowNodes: boolean;
  readonly hasBursts: boolean;
  /**
   * For each node, the time at which it crashes or leaves permanently. The value is 0 if the node would only join after
   * the run ends, and Infinity for surviving nodes.
   */
  readonly goneAt: Float64Array;
  /** Like `goneAt`, but for a node that leaves, this is the end of its grace period. */
  readonly stoppedAt: Float64Array;
  /**
   * The time of the last recovery in the run, that is, when a node comes back, or a partition, a slowdown or a burst
   * of loss ends. null if nothing recovers during the run.
   */
  readonly lastRecovery: number | null;
  /** The last time in the run at which a node joins; 0 if no node joins. */
  readonly lastJoin: number;
  /**
   * When the temporary faults that begin during the run are over, and the last node has joined. This may be after the
   * run. It is -Infinity without such faults.
   */
  readonly temporaryUntil: number;
  /** Returns the nodes that a fault without an end, such as churn, has stopped or slowed after this time. */
  findStillHit(since: number): ReadonlySet<number>;
  /** The node through which other nodes join; null means any running node. */
  readonly contact: number | null;
  /** Whether a node is present from the start. A node that joins later counts as crashed until it joins. */
  isFounder(node: number): boolean;
  /**
   * Whether a node is unaffected by faults for the whole run. Random message loss does not count as a fault here. A
   * partition counts only for the nodes that it selects, not for the nodes on the other side (`peers`).
   */
  isHealthy(node: number): boolean;
  /** Whether a node's process is not running. This includes a node that has left, once its grace period is over. */
  isCrashed(node: number, time: number): boolean;
  /** Whether a node is no member of the network, because it is crashed or has begun to leave. */
  isAbsent(node: number, time: number): boolean;
  isPaused(node: number, time: number): boolean;
  /** Returns how many times a node has started with a new address, up to and including this time. */
  addressOf(node: number, time: number): number;
  /**
   * Returns the time at which a node handles a message that arrives at time `arrival`. This is `arrival` itself unless
   * the node is slow. Returns null if a slow node crashes before it handles the message.
   */
  handledAt(node: number, arrival: number): number | null;
  /** Returns the highest probability among the bursts of loss at this time, or 0 if there is none. */
  burstLoss(time: number): number;
  /** Whether a partition drops a datagram or stream message that `from` sends to `to` at this time. */
  isCut(from: number, to: number, time: number, isDatagram: boolean): boolean;
  /**
   * Returns when two nodes can next communicate over streams: the first time, at or after `time`, at which neither node
   * is crashed and no partition separates them. Returns Infinity if there is no such time before the run ends.
   */
  joinedAt(node: number, other: number, time: number): number;
  /**
   * Calls `visit` once for each time that a node begins to leave, goes down or comes back during the run. The calls
   * are sorted by outage, then by node, then by time. If a node loses its state, `forgets` is set in its first call for
   * that time. Otherwise its former process would run once more at the end of a pause.
   */
  forEachChange(
    visit: (node: number, time: number, forgets: boolean, leaves: boolean) => void,
  ): void;
  /** Yields the faults that begin during the run, in no particular order. Nothing is computed before the call. */
  list(): Iterable<DrawnFault>;
}

/**
 * One interval of a fault. Nodes that stop at different times, as under churn, have separate ones. A leave includes
 * its grace period, and a join lasts from 0 until its nodes start. `until` may be after the run, or Infinity.
 */
export interface DrawnFault
  extends Span,
    Partial<Pick<Partition, 'isOneWay' | 'isInbound' | 'isOfDatagrams'>> {
  readonly kind: FaultKind;
  /** The selected nodes in ascending order. A burst of loss has none. */
  readonly nodes: readonly number[];
  /** The index among the run's outages, which its joins follow. Only for those. */
  readonly outage?: number;
  /** The other side of a partition, unless that is all other nodes. It may overlap `nodes`. */
  readonly peers?: readonly number[];
  /** Whether nodes that stop come back without their state, and whether they leave gracefully. */
  readonly forgets?: boolean;
  readonly leaves?: boolean;
  /** How long messages wait at slow nodes. */
  readonly delay?: number;
  /** The probability of loss in a burst. */
  readonly probability?: number;
}

/** A fault that is active during a single interval. */
interface Span {
  readonly from: number;
  readonly until: number;
}

/** A set of nodes, with one bit per node: a schedule may have thousands of them. */
type NodeSet = Uint8Array;

const has = (set: NodeSet, node: number): boolean => ((set[node >> 3] >> (node & 7)) & 1) === 1;

/**
 * Draws the faults of a repetition (counted from 1). A single fault that selects nodes at random picks the same nodes in
 * a timed simulation as in a round-based simulation.
 *
 * @throws GossipError `input` if nodes go down and come back too often
 */
export function createTimedFaults(
  configuration: FaultsConfiguration,
  { warmUp, duration, hasLateResets }: TimeSettings,
  repetition: number,
): TimedFaults {
  const { nodeCount } = configuration.graph;
  const { faults } = configuration;
  const end = warmUp + duration;
  const keyFor = (purpose: number, words: readonly number[] = []) =>
    deriveStreamKey(configuration, purpose, repetition, ...words);
  const inRun = <Fault extends Span>(fault: Fault) => ({
    ...fault,
    from: warmUp + fault.from,
    until: warmUp + fault.until,
  });
  const run = { nodeCount, begin: warmUp, end };
  const joins = (faults?.join ?? []).map((join) =>
    drawJoins(join, keyFor(Purpose.join, join.drawKey), run),
  );
  const outages = [
    ...drawOutages(faults?.outages ?? [], (words) => keyFor(Purpose.outage, words), run),
    ...joins,
  ];
  const partitions = (faults?.partitions ?? []).map((partition, index) => {
    const { nodes, peers, drawKey = [index] } = partition;
    const key = keyFor(Purpose.partition, drawKey);
    const side = drawNodeSet(nodes, nodeCount, key);
    const otherSide = peers ? drawNodeSet(peers, nodeCount, key) : side.map((bits) => ~bits);
    return { ...inRun(partition), side, otherSide };
  });
  const slowdowns = (faults?.slow ?? [])
    .filter(({ delay }) => delay > 0)
    .map((slow) => ({
      ...inRun(slow),
      side: drawNodeSet(slow.nodes, nodeCount, keyFor(Purpose.slow, slow.drawKey)),
    }));
  const bursts = (faults?.bursts ?? []).map(inRun);
  const burstsAt = indexByTime(bursts);
  const crashes = outages.filter(({ isPause }) => !isPause);
  const absent = mergeDowntime(crashes, nodeCount);
  const exits = crashes.map(afterGrace);
  const crashed = crashes.some(({ grace }) => grace) ? mergeDowntime(exits, nodeCount) : absent;
  const paused = mergeDowntime(
    outages.filter(({ isPause }) => isPause),
    nodeCount,
  );
  const unjoined = mergeDowntime(joins, nodeCount);
  const spans = [...partitions, ...slowdowns].filter(({ from }) => from < end);
  const openAt = createOpenAt(partitions);
  const lastJoin = findLastRecovery(joins, [], end);
  const given = faults?.outages ?? [];
  const ends = [
    ...given.map((outage, index) => findOutageEnd(outage, outages[index], warmUp)),
    ...[...spans, ...bursts]
      .filter(({ from, until }) => from < end && until < Infinity)
      .map(({ until }) => until),
  ];

  return {
    hasOutages: outages.length > 0,
    hasPartitions: partitions.length > 0,
    hasSlowNodes: slowdowns.length > 0,
    hasBursts: bursts.length > 0,
    goneAt: findPermanentStops(crashes, nodeCount),
    stoppedAt: findPermanentStops(exits, nodeCount),
    lastRecovery: findLastRecovery(outages, [...spans, ...bursts], end),
    lastJoin: lastJoin ?? 0,
    temporaryUntil: Math.max(lastJoin ?? -Infinity, ...ends),
    findStillHit: (since) =>
      new Set([
        ...given.flatMap((outage, index) => [...listStillHit(outage, outages[index], since)]),
        ...spans.flatMap(({ until, side }) => (until === Infinity ? listNodes(side) : [])),
      ]),
    contact: faults?.join?.find(({ contact }) => contact !== null)?.contact ?? null,
    isFounder: (node) => upAt(unjoined, node, 0) === 0,
    isHealthy: (node) =>
      !hasStops(absent, node) &&
      !hasStops(paused, node) &&
      !spans.some(({ side }) => has(side, node)),
    isCrashed: (node, time) => upAt(crashed, node, time) > time,
    isAbsent: (node, time) => upAt(absent, node, time) > time,
    isPaused: (node, time) => upAt(paused, node, time) > time,
    addressOf: createAddressOf(outages, crashed),
    handledAt: createHandledAt(slowdowns, crashed),
    burstLoss(time) {
      let loss = 0;
      for (const { probability } of burstsAt(time)) loss = Math.max(loss, probability);
      return loss;
    },
    isCut: (from, to, time, isDatagram) => openAt(from, to, time, isDatagram) > time,
    joinedAt(node, other, time) {
      for (let at = time; at < end; ) {
        const open = Math.max(openAt(node, other, at, false), openAt(other, node, at, false));
        const next = Math.max(open, upAt(crashed, node, at), upAt(crashed, other, at));
        if (next === at) return at;
        at = next;
      }
      return Infinity;
    },
    forEachChange(visit) {
      if (outages.length < 2 || hasLateResets) return visitChanges(outages, end, visit);
      const resets = new Set<string>();
      visitChanges(outages, end, (node, time, forgets) => forgets && resets.add(`${node} ${time}`));
      visitChanges(outages, end, (node, time, _, leaves) =>
        visit(node, time, resets.delete(`${node} ${time}`), leaves),
      );
    },
    *list() {
      for (const [outage, stops] of outages.entries()) {
        const { forgets, grace } = stops;
        for (const group of groupStops(stops))
          yield { ...group, outage, forgets, leaves: grace !== undefined };
      }
      const begins = ({ from }: Span) => from < end;
      for (const { side, otherSide, peers, ...partition } of partitions.filter(begins)) {
        const sides = { nodes: listNodes(side), peers: peers && listNodes(otherSide) };
        yield { ...partition, ...sides, kind: 'partition' };
      }
      for (const { side, ...slow } of slowdowns.filter(begins))
        yield { ...slow, kind: 'slow', nodes: listNodes(side) };
      for (const burst of bursts.filter(begins)) yield { ...burst, kind: 'loss', nodes: [] };
    },
  };
}

function listNodes(set: NodeSet): number[] {
  const nodes: number[] = [];
  for (let node = 0; node < 8 * set.length; node++) if (has(set, node)) nodes.push(node);
  return nodes;
}

function drawNodeSet(nodes: Selection, nodeCount: number, key: Key): NodeSet {
  const set = new Uint8Array((nodeCount + 7) >> 3);
  for (const node of select(nodes, nodeCount, key)) set[node >> 3] |= 1 << (node & 7);
  return set;
}

/**
 * Returns a function that lists the faults that are active at a time. Consecutive calls mostly fall between the same
 * two changes, and then need no search.
 */
function indexByTime<Fault extends Span>(faults: Fault[]): (time: number) => readonly Fault[] {
  const changes = Float64Array.from(faults.flatMap(({ from, until }) => [from, until])).sort();
  const bounds = Float64Array.of(-Infinity, ...changes, Infinity);
  const active = new Array<readonly Fault[] | undefined>(bounds.length).fill(undefined);
  let period = 0;
  const list = (time: number) => faults.filter(({ from, until }) => from <= time && time < until);
  return (time) => {
    if (time < bounds[period] || time >= bounds[period + 1])
      period = firstAbove(bounds, time, 0, bounds.length - 1) - 1;
    active[period] ??= list(time);
    return active[period]!;
  };
}

/**
 * Creates the function that returns when the link from `from` to `to` works again: the latest end of any partition that
 * blocks it at `time`, or `time` if no partition does.
 */
function createOpenAt(partitions: (Partition & Record<'side' | 'otherSide', NodeSet>)[]) {
  const partitionsAt = indexByTime(partitions);
  return (from: number, to: number, time: number, isDatagram: boolean): number => {
    let open = time;
    for (const partition of partitionsAt(time)) {
      const { side, otherSide, until } = partition;
      if (until <= open || (partition.isOfDatagrams && !isDatagram)) continue;
      const isOutbound = !partition.isInbound && has(side, from) && has(otherSide, to);
      const isInbound = !partition.isOneWay && has(otherSide, from) && has(side, to);
      if (isOutbound || isInbound) open = until;
    }
    return open;
  };
}

function createAddressOf(outages: readonly Stops[], crashed: Downtime): TimedFaults['addressOf'] {
  const starts = new Map<number, Set<number>>();
  for (const { nodes, times } of outages.filter(({ hasNewAddress }) => hasNewAddress)) {
    for (const [stop, node] of nodes.entries()) {
      // Under overlapping faults, a node starts only once, when the last of them ends.
      const start = upAt(crashed, node, times[2 * stop + 1]);
      starts.set(node, (starts.get(node) ?? new Set<number>()).add(start));
    }
  }
  if (starts.size === 0) return () => 0;
  const sorted = new Map([...starts].map(([node, all]) => [node, Float64Array.from(all).sort()]));
  return (node, time) => {
    const times = sorted.get(node);
    return times === undefined ? 0 : firstAbove(times, time, 0, times.length);
  };
}

function createHandledAt(
  slowdowns: (SlowNodes & { readonly side: NodeSet })[],
  crashed: Downtime,
): TimedFaults['handledAt'] {
  const slowdownsAt = indexByTime(slowdowns);
  return (node, arrival) => {
    let handled = arrival;
    for (const { side, delay, until } of slowdownsAt(arrival)) {
      if (has(side, node)) handled = Math.max(handled, Math.min(arrival + delay, until));
    }
    return handled > arrival && stopsAt(crashed, node, arrival) <= handled ? null : handled;
  };
}

function findPermanentStops(crashes: readonly Stops[], nodeCount: number): Float64Array {
  const goneAt = new Float64Array(nodeCount).fill(Infinity);
  for (const { nodes, times } of crashes) {
    for (const [stop, node] of nodes.entries()) {
      if (times[2 * stop + 1] === Infinity) goneAt[node] = Math.min(goneAt[node], times[2 * stop]);
    }
  }
  return goneAt;
}

function findLastRecovery(
  outages: readonly Stops[],
  spans: readonly Span[],
  end: number,
): number | null {
  let last = -1;
  for (const { until } of spans) if (until < end) last = Math.max(last, until);
  for (const { times } of outages) {
    for (let at = 1; at < times.length; at += 2)
      if (times[at] < end) last = Math.max(last, times[at]);
  }
  return last < 0 ? null : last;
}

function visitChanges(
  outages: readonly Stops[],
  end: number,
  visit: Parameters<TimedFaults['forEachChange']>[0],
): void {
  for (const { nodes, times, forgets, grace } of outages) {
    for (const [stop, node] of nodes.entries()) {
      const from = times[2 * stop];
      const until = times[2 * stop + 1];
      visit(node, from, false, grace !== undefined);
      if (grace !== undefined && from + grace < end) visit(node, from + grace, false, false);
      if (until < end) visit(node, until, forgets, false);
    }
  }
}
