/** Adds the faults of a run to its recording. Times are microseconds since the nodes started. */
import type { MessageInitShape } from '@bufbuild/protobuf';
import type { RecordedFaultSchema } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import type { DrawnFault, TimedFaults } from '../../../../simulator/model/time/faults.ts';
import { createChanges } from './lists.ts';
import { CRASHED, LEAVING, LEFT, PAUSED, UP } from './statuses.ts';

type FaultFields = MessageInitShape<typeof RecordedFaultSchema>;

/** The maximum number of recorded faults of one kind. A schedule has fewer entries, so no partition is left out. */
const MAX_OF_KIND = 10_000;
const MAX_NAMED_NODES = 3;

/** Lists the changes of the nodes' statuses. */
export function listOutages(
  faults: TimedFaults,
  joiners: readonly number[],
): ReturnType<typeof createChanges> {
  const all = joiners.map((node) => [0, node]);
  faults.forEachChange((node, time) => all.push([time, node]));
  const changes = createChanges();
  const statuses = new Uint8Array(faults.goneAt.length);
  function findStatus(node: number, time: number): number {
    if (faults.isCrashed(node, time)) return statuses[node] >= LEAVING ? LEFT : CRASHED;
    if (faults.isAbsent(node, time)) return LEAVING;
    return faults.isPaused(node, time) ? PAUSED : UP;
  }
  for (const [time, node] of all.sort(([timeA], [timeB]) => timeA - timeB)) {
    const status = findStatus(node, time);
    // Faults that overlap do not stop a node twice.
    if (status !== statuses[node]) changes.add(time, node, 0, status);
    statuses[node] = status;
  }
  return changes;
}

/** Returns the fields of a Recording for the faults that are active at some time from `begin` to `end`. */
export function recordFaults(
  faults: TimedFaults,
  begin: number,
  end: number,
): { faults: FaultFields[]; faultsCutAt?: number } {
  const recorded = [];
  for (const fault of faults.list()) {
    if (fault.until > begin && fault.from <= end)
      recorded.push(toRecordedFault(fault, begin, faults.goneAt.length));
  }
  recorded.sort((a, b) => a.from - b.from);
  const byKind = Map.groupBy(recorded, ({ kind }) => kind);
  const omitted = new Set([...byKind.values()].flatMap((some) => some.slice(MAX_OF_KIND)));
  return {
    faults: recorded.filter((fault) => !omitted.has(fault)),
    faultsCutAt: recorded.find((fault) => omitted.has(fault))?.from,
  };
}

function toRecordedFault(fault: DrawnFault, begin: number, nodeCount: number) {
  const { kind, from, until, nodes, peers, isOneWay, isInbound, isOfDatagrams } = fault;
  return {
    kind,
    from: (from - begin) / 1000,
    until: until < Infinity ? (until - begin) / 1000 : undefined,
    nodeCount: nodes.length,
    firstNodes: nodes.slice(0, MAX_NAMED_NODES),
    delay: (fault.delay ?? 0) / 1000,
    probability: fault.probability,
    ...(kind === 'partition' && {
      side: toBitset(nodes, nodeCount),
      peers: peers && toBitset(peers, nodeCount),
      isOneWay,
      isInbound,
      isOfDatagrams,
    }),
  };
}

function toBitset(nodes: readonly number[], nodeCount: number): Uint8Array {
  const set = new Uint8Array(Math.ceil(nodeCount / 8));
  for (const node of nodes) set[node >> 3] |= 1 << (node & 7);
  return set;
}

/**
 * Returns the time up to which faults may explain why some nodes never got an item, or 0 if none may. These are the
 * faults during the item's spread or, failing that, the next one. Faults that involve those nodes take precedence.
 *
 * @param times when the item was published, when its spread ended, and when the run ended
 */
export function findExplainingTime(
  faults: TimedFaults,
  missed: ReadonlySet<number>,
  { published, spread, end }: Readonly<Record<'published' | 'spread' | 'end', number>>,
): number {
  if (missed.size === 0) return 0;
  const all = [];
  for (const { kind, from, until, nodes } of faults.list()) {
    // These two act on links, so they can keep an item from any node.
    const isRelated =
      kind === 'partition' || kind === 'loss' || nodes.some((node) => missed.has(node));
    if (until > published && from < end) all.push({ from, until, isRelated });
  }
  const related = all.filter(({ isRelated }) => isRelated);
  const candidates = related.length > 0 ? related : all;
  const next = candidates.reduce((first, { from }) => Math.min(first, from), Infinity);
  return candidates
    .filter(({ from }) => from <= Math.max(spread, next))
    .reduce((last, { from, until }) => Math.max(last, until < end ? until : from), 0);
}
