/** Draws when the nodes of a timed run go down and come back. Times are in microseconds since the nodes started. */
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { deriveKey, type Key, unit } from '../../../base/random/index.ts';
import type { FaultKind } from '../faults/fault-list.ts';
import { drawDuration, select } from '../faults/outages.ts';
import type { Duration, LateJoin, Outage, Selection } from '../faults/settings.ts';

/**
 * The stops of one fault that begin during the run, sorted by node and then by time. In stop i, the node `nodes[i]` goes
 * down or begins to leave at `times[2 * i]`. It comes back at `times[2 * i + 1]`, which may be after the run.
 */
export interface Stops extends Pick<Outage, 'forgets' | 'hasNewAddress' | 'isPause' | 'grace'> {
  readonly kind: FaultKind;
  readonly nodes: Uint32Array;
  readonly times: Float64Array;
}

/** The size of a run, and the times at which its warm-up ends (`begin`) and at which it ends. */
type Run = Readonly<Record<'nodeCount' | 'begin' | 'end', number>>;

/** The maximum number of times that nodes can go down or come back in a run. */
const MAX_CHANGES = 2 ** 23;

/**
 * Draws the stops of each outage.
 *
 * @param keyFor returns the key of the draws that some words identify
 * @throws GossipError `input` if nodes go down and come back too often
 */
export function drawOutages(
  outages: readonly Outage[],
  keyFor: (words: readonly number[]) => Key,
  run: Run,
): Stops[] {
  let room = MAX_CHANGES;
  return outages.map((outage, index) => {
    const stops = drawOutage(outage, keyFor(outage.drawKey ?? [index]), run, room);
    room -= stops.times.length;
    return stops;
  });
}

function drawOutage(outage: Outage, key: Key, { nodeCount, begin, end }: Run, room: number): Stops {
  const {
    forgets,
    hasNewAddress,
    isPause,
    grace,
    rollout: { batch, interval, stagger = 0, staggersFirst } = { batch: 1, interval: 0 },
  } = outage;
  const { k0, k1 } = deriveKey([0], key);
  const from = begin + (outage.from ?? 0);
  const until = begin + (outage.until ?? Infinity);
  const places = placeNodes(select(outage.nodes, nodeCount, deriveKey([1], key)));
  const affected = Uint32Array.from(places.keys()).sort();
  const batches = Math.ceil(places.size / batch);
  const delays =
    stagger > 0 ? drawDelays(batches, staggersFirst ? 0 : 1, stagger, deriveKey([2], key)) : null;

  function forEachStop(visit: (node: number, down: number, back: number) => void): void {
    for (const node of affected) {
      let draws = 0;
      const next = (duration: Duration) =>
        Math.round(drawDuration(duration, unit(k0, k1, node, draws++)));
      const turn = Math.floor(places.get(node)! / batch);
      let time = from + turn * interval + (delays?.[turn] ?? 0) + next(outage.first);
      while (time < end && time < until) {
        const back = Math.min(until, time + (grace ?? 0) + Math.max(1, next(outage.down)));
        visit(node, time, back);
        time = back + Math.max(1, next(outage.up));
      }
    }
  }

  // Count first, because lists that grow up to the limit take hundreds of megabytes.
  let count = 0;
  forEachStop(() => {
    if (2 * ++count <= room) return;
    throw inputError(
      msg`nodes stop and come back more than ${MAX_CHANGES} times in a run: make nodes stay up or down for longer, or use a shorter ${setting('duration')}`,
    );
  });
  const nodes = new Uint32Array(count);
  const times = new Float64Array(2 * count);
  let stop = 0;
  forEachStop((node, down, back) => {
    nodes[stop] = node;
    times[2 * stop] = down;
    times[2 * stop++ + 1] = back;
  });
  return { kind: classify(outage), forgets, hasNewAddress, isPause, grace, nodes, times };
}

/**
 * Draws how late each batch of a rollout is. A batch waits for the one before it, so the delays add up.
 *
 * @param first the index of the first batch that has a delay
 */
function drawDelays(
  batches: number,
  first: number,
  stagger: number,
  { k0, k1 }: Key,
): Float64Array {
  const delays = new Float64Array(batches);
  for (let turn = first; turn < batches; turn++)
    delays[turn] = (delays[turn - 1] ?? 0) + Math.round(stagger * unit(k0, k1, turn, 0));
  return delays;
}

/**
 * Names an outage after what it does. So a crash that repeats is churn, and one that loses state and has a fixed end is
 * a restart.
 */
function classify({ isPause, rollout, grace, forgets, down, up }: Outage): FaultKind {
  if (isPause) return 'pause';
  if (rollout) return 'rollingRestart';
  if (grace !== undefined) return 'leave';
  if (down.kind === 'fixed') return forgets && down.rounds < Infinity ? 'restart' : 'crash';
  return up.kind === 'fixed' ? 'crash' : 'churn';
}

/**
 * Models each late joiner as crashed from time 0 until it joins. The nodes join in the order in which they are listed
 * or drawn.
 */
export function drawJoins(
  { nodes: selection, at, over, contact }: LateJoin,
  key: Key,
  { nodeCount, begin, end }: Run,
): Stops {
  const places = placeNodes(selectJoiners(selection, contact, nodeCount, key));
  const nodes = Uint32Array.from(places.keys()).sort();
  const times = new Float64Array(2 * nodes.length);
  for (const [stop, node] of nodes.entries()) {
    const later = Math.round((over * places.get(node)!) / Math.max(1, nodes.length - 1));
    const start = Math.max(1, begin + at + later);
    times[2 * stop + 1] = start < end ? start : Infinity;
  }
  return { kind: 'join', forgets: true, nodes, times };
}

/** Like `select`, but draws among the nodes other than the contact. */
function selectJoiners(selection: Selection, contact: number | null, nodeCount: number, key: Key) {
  if (contact === null || selection.kind === 'nodes') return select(selection, nodeCount, key);
  const spared = selection.spared
    ?.filter((node) => node !== contact)
    .map((node) => (node > contact ? node - 1 : node));
  return select({ ...selection, spared }, nodeCount - 1, key).map((node) =>
    node >= contact ? node + 1 : node,
  );
}

/** Returns stops that begin when their nodes stop running, rather than when they begin to leave. */
export function afterGrace(stops: Stops): Stops {
  const { times, grace } = stops;
  return grace
    ? { ...stops, times: times.map((time, at) => (at % 2 ? time : time + grace)) }
    : stops;
}

/** Yields each interval in which a fault keeps nodes away, with those nodes. */
export function* groupStops({
  kind,
  nodes,
  times,
}: Stops): Iterable<{ kind: FaultKind; from: number; until: number; nodes: number[] }> {
  const groups = Map.groupBy(nodes.keys(), (stop) => `${times[2 * stop]} ${times[2 * stop + 1]}`);
  for (const stops of groups.values()) {
    const [from, until] = times.subarray(2 * stops[0]);
    yield { kind, from, until, nodes: stops.map((stop) => nodes[stop]) };
  }
}

/** Returns the position of each node among the distinct nodes of a list. */
function placeNodes(nodes: Iterable<number>): Map<number, number> {
  const places = new Map<number, number>();
  for (const node of nodes) if (!places.has(node)) places.set(node, places.size);
  return places;
}
