import { inputError, msg, setting } from '../../base/errors/index.ts';
import { deriveKey, deriveStreamKey, type Key, Purpose, unit } from '../../base/random/index.ts';
import { firstAbove } from '../../graph/index.ts';
import type { FaultsConfiguration } from '../faults/faults.ts';
import { drawDuration, select } from '../faults/outages.ts';
import type { Duration, LateJoin, Outage, Selection } from '../faults/settings.ts';
import type { TimeSettings } from './settings.ts';

/**
 * All faults of a timed run except message loss. They are drawn in advance, so they can be queried for any point in
 * time. Times are in microseconds since the nodes started. A fault's interval includes its start and excludes its end.
 */
export interface TimedFaults {
  /** Whether any nodes crash, pause or join late. */
  readonly hasOutages: boolean;
  readonly hasPartitions: boolean;
  readonly hasSlowNodes: boolean;
  /**
   * For each node, the time at which it crashes permanently. The value is 0 if the node would only join after the run
   * ends, and Infinity for surviving nodes.
   */
  readonly goneAt: Float64Array;
  /**
   * The time of the last recovery in the run, that is, when a node comes back or a partition or slowdown ends. null if
   * nothing recovers during the run.
   */
  readonly lastRecovery: number | null;
  /** The last time in the run at which a node joins; 0 if no node joins. */
  readonly lastJoin: number;
  /** The node through which other nodes join; null means any running node. */
  readonly contact: number | null;
  /** Whether a node is present from the start. A node that joins later counts as crashed until it joins. */
  isFounder(node: number): boolean;
  /**
   * Whether a node is unaffected by faults for the whole run. Random message loss does not count as a fault here. A
   * partition counts only for the nodes that it selects, not for the nodes on the other side (`peers`).
   */
  isHealthy(node: number): boolean;
  isCrashed(node: number, time: number): boolean;
  isPaused(node: number, time: number): boolean;
  /**
   * Returns the time at which a node handles a message that arrives at time `arrival`. This is `arrival` itself unless
   * the node is slow. Returns null if a slow node crashes before it handles the message.
   */
  handledAt(node: number, arrival: number): number | null;
  /** Whether a partition drops a datagram or stream message that `from` sends to `to` at this time. */
  isCut(from: number, to: number, time: number, isDatagram: boolean): boolean;
  /**
   * Returns when two nodes can next communicate over streams: the first time, at or after `time`, at which neither node
   * is crashed and no partition separates them. Returns Infinity if there is no such time before the run ends.
   */
  joinedAt(node: number, other: number, time: number): number;
  /**
   * Calls `visit` once for each time that a node goes down or comes back during the run. The calls are sorted by
   * outage, then by node, then by time.
   */
  forEachChange(visit: (node: number, time: number, forgets: boolean) => void): void;
}

/**
 * The times at which the nodes of an outage go down and come back. The entries of node i are
 * times[offsets[i]..offsets[i + 1]). They alternate between going down and coming back, starting with going down.
 */
interface Changes extends Pick<Outage, 'forgets' | 'isPause'> {
  readonly offsets: Uint32Array;
  readonly times: Float64Array;
}

/** A fault that affects some nodes during a single interval. */
interface Span {
  readonly nodes: Selection;
  readonly from: number;
  readonly until: number;
}

/** The maximum number of times that nodes can go down or come back in a run, summed over all nodes of one outage. */
const MAX_CHANGES = 2 ** 23;

/**
 * Draws the faults of a repetition (counted from 1). A fault that selects nodes at random picks the same nodes in a
 * timed simulation as in a round-based simulation.
 *
 * @throws GossipError `input` if nodes go down and come back too often
 */
export function createTimedFaults(
  configuration: FaultsConfiguration,
  { warmUp, duration }: TimeSettings,
  repetition: number,
): TimedFaults {
  const { nodeCount } = configuration.graph;
  const end = warmUp + duration;
  const outages = (configuration.faults?.outages ?? []).map((outage, index) => {
    const key = deriveStreamKey(configuration, Purpose.outage, repetition, index);
    return drawChanges(outage, nodeCount, key, warmUp, end);
  });
  const { slow, join } = configuration.faults ?? {};
  const joinKey = deriveStreamKey(configuration, Purpose.join, repetition);
  const joins = join && createJoinChanges(join, nodeCount, joinKey, warmUp, end);
  if (joins) outages.push(joins);
  const crashes = outages.filter(({ isPause }) => !isPause);
  const pauses = outages.filter(({ isPause }) => isPause);
  const toSpan = <Fault extends Span>(fault: Fault, key: Key) => ({
    ...fault,
    from: warmUp + fault.from,
    until: warmUp + fault.until,
    side: createNodeMask(fault.nodes, nodeCount, key),
  });
  const partitions = (configuration.faults?.partitions ?? []).map((partition, index) => {
    const key = deriveStreamKey(configuration, Purpose.partition, repetition, index);
    const span = toSpan(partition, key);
    const { peers } = partition;
    return {
      ...span,
      otherSide: peers ? createNodeMask(peers, nodeCount, key) : span.side.map((mark) => 1 - mark),
    };
  });
  const slowness = slow?.delay
    ? toSpan(slow, deriveStreamKey(configuration, Purpose.slow, repetition))
    : null;
  const spans = [...partitions, ...(slowness ? [slowness] : [])].filter(({ from }) => from < end);
  const goneAt = new Float64Array(nodeCount).fill(Infinity);
  for (const changes of crashes) {
    for (let node = 0; node < nodeCount; node++) {
      if (upAt(changes, node, end - 1) < Infinity) continue;
      goneAt[node] = Math.min(goneAt[node], changes.times[changes.offsets[node + 1] - 2]);
    }
  }

  /**
   * Returns when the link from `from` to `to` works again: the latest end of any partition that blocks it at `time`.
   * Returns `time` if no partition blocks the link.
   */
  function openAt(from: number, to: number, time: number, isDatagram: boolean): number {
    let open = time;
    for (const partition of partitions) {
      const { side, otherSide, from: begin, until } = partition;
      if (time < begin || until <= open || (partition.isOfDatagrams && !isDatagram)) continue;
      const isOutbound = !partition.isInbound && (side[from] & otherSide[to]) === 1;
      const isInbound = !partition.isOneWay && (otherSide[from] & side[to]) === 1;
      if (isOutbound || isInbound) open = until;
    }
    return open;
  }

  function joinedAt(node: number, other: number, time: number): number {
    let joined = Math.max(openAt(node, other, time, false), openAt(other, node, time, false));
    for (const changes of crashes) {
      joined = Math.max(joined, upAt(changes, node, time), upAt(changes, other, time));
    }
    return joined;
  }

  return {
    hasOutages: outages.length > 0,
    hasPartitions: partitions.length > 0,
    hasSlowNodes: slowness !== null,
    goneAt,
    lastRecovery: lastRecovery(outages, spans, end),
    lastJoin: (joins && lastRecovery([joins], [], end)) ?? 0,
    contact: join?.contact ?? null,
    isFounder: (node) => joins === undefined || upAt(joins, node, 0) === 0,
    isHealthy: (node) =>
      outages.every(({ offsets }) => offsets[node] === offsets[node + 1]) &&
      spans.every(({ side }) => side[node] === 0),
    isCrashed: (node, time) => isDown(crashes, node, time),
    isPaused: (node, time) => isDown(pauses, node, time),
    handledAt(node, arrival) {
      if (!slowness?.side[node] || arrival < slowness.from || arrival >= slowness.until)
        return arrival;
      const handled = Math.min(arrival + slowness.delay, slowness.until);
      return crashes.some((changes) => stopsAt(changes, node, arrival) <= handled) ? null : handled;
    },
    isCut: (from, to, time, isDatagram) => openAt(from, to, time, isDatagram) > time,
    joinedAt(node, other, time) {
      for (let at = time; at < end; ) {
        const next = joinedAt(node, other, at);
        if (next === at) return at;
        at = next;
      }
      return Infinity;
    },
    forEachChange(visit) {
      for (const { offsets, times, forgets } of outages) {
        for (let node = 0; node < nodeCount; node++) {
          for (let at = offsets[node]; at < offsets[node + 1] && times[at] < end; at++) {
            visit(node, times[at], forgets && (at - offsets[node]) % 2 === 1);
          }
        }
      }
    },
  };
}

/** Returns a mask with 1 for each selected node and 0 for all other nodes. */
function createNodeMask(nodes: Selection, nodeCount: number, key: Key): Uint8Array {
  const marks = new Uint8Array(nodeCount);
  for (const node of select(nodes, nodeCount, key)) marks[node] = 1;
  return marks;
}

/** Draws every time before `end` at which a node goes down, with its recovery time, which may be after `end`. */
function drawChanges(
  outage: Outage,
  nodeCount: number,
  key: Key,
  begin: number,
  end: number,
): Changes {
  const { k0, k1 } = deriveKey([0], key);
  const isAffected = createNodeMask(outage.nodes, nodeCount, deriveKey([1], key));
  const [from, until] = [begin + (outage.from ?? 0), begin + (outage.until ?? Infinity)];
  const offsets = new Uint32Array(nodeCount + 1);
  const times: number[] = [];
  for (let node = 0; node < nodeCount; node++) {
    const next = (duration: Duration) =>
      Math.round(drawDuration(duration, unit(k0, k1, node, times.length - offsets[node])));
    let time = isAffected[node] ? from + next(outage.first) : Infinity;
    while (time < end && time < until) {
      times.push(time);
      time = Math.min(until, time + Math.max(1, next(outage.down)));
      times.push(time);
      time += Math.max(1, next(outage.up));
      if (times.length <= MAX_CHANGES) continue;
      throw inputError(
        msg`nodes stop and come back more than ${MAX_CHANGES} times in a run: make nodes stay up or down for longer, or use a shorter ${setting('duration')}`,
      );
    }
    offsets[node + 1] = times.length;
  }
  return { ...outage, offsets, times: Float64Array.from(times) };
}

/**
 * Models each late joiner as crashed from time 0 until it joins. The nodes join in the order in which they are listed
 * or drawn.
 */
function createJoinChanges(
  { nodes, at, over, contact }: LateJoin,
  nodeCount: number,
  key: Key,
  begin: number,
  end: number,
): Changes {
  const isSpared = contact !== null && nodes.kind === 'random';
  const order = Array.from(new Set(select(nodes, nodeCount - +isSpared, key)), (node) =>
    isSpared && node >= contact ? node + 1 : node,
  );
  const starts = new Map(
    order.map((node, place) => [node, Math.round((over * place) / Math.max(1, order.length - 1))]),
  );
  const offsets = new Uint32Array(nodeCount + 1);
  const times: number[] = [];
  for (let node = 0; node < nodeCount; node++) {
    if (starts.has(node)) {
      const start = Math.max(1, begin + at + starts.get(node)!);
      times.push(0, start < end ? start : Infinity);
    }
    offsets[node + 1] = times.length;
  }
  return { forgets: true, offsets, times: Float64Array.from(times) };
}

function lastRecovery(
  outages: readonly Changes[],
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

/** Returns when a node is next up, or `time` if it is already up. */
function upAt({ offsets, times }: Changes, node: number, time: number): number {
  const next = firstAbove(times, time, offsets[node], offsets[node + 1]);
  return (next - offsets[node]) % 2 === 0 ? time : times[next];
}

/** Returns when a node next goes down, or `time` if it is already down. */
function stopsAt({ offsets, times }: Changes, node: number, time: number): number {
  const next = firstAbove(times, time, offsets[node], offsets[node + 1]);
  if ((next - offsets[node]) % 2 === 1) return time;
  return next < offsets[node + 1] ? times[next] : Infinity;
}

function isDown(outages: readonly Changes[], node: number, time: number): boolean {
  for (const changes of outages) if (upAt(changes, node, time) > time) return true;
  return false;
}
