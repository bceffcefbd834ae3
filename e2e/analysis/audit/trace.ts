/** Reads a trace file, by the definitions of the manual and without the code of checks or outcomes. */
import { readFileSync } from 'node:fs';
import type { Run } from './answer.ts';
import type { Request } from './request.ts';

/** A published item, and a node other than its source. */
export interface Pair {
  readonly item: number;
  /** Whether the node counts for `delivered`. */
  readonly isExpected: boolean;
  /** Whether the node is a member at the end. */
  readonly isOwed: boolean;
  readonly isDelivered: boolean;
  /** Whether the node has the item, or one that supersedes it. */
  readonly isCurrent: boolean;
  /** Whether the source is gone or has lost its state, and no member has received the item since its last reset. */
  readonly mayHaveVanished: boolean;
}

interface ItemEvent {
  readonly time_ms: number;
  readonly node: number;
  readonly item: number;
}

interface FaultEvent {
  readonly kind: string;
  readonly from_ms: number;
  readonly until_ms: number | null;
  readonly nodes: readonly number[];
  readonly amnesia?: boolean;
}

interface BeliefEvent {
  readonly time_ms: number;
  readonly node: number;
  readonly peer: number;
  readonly belief: string;
}

/** A time in which a node is down, through one fault or several that overlap. */
export interface Absence {
  readonly from: number;
  /** Infinite if the node never comes back. */
  until: number;
  /** Whether the node is without its state afterward. */
  isReset: boolean;
  readonly isJoin: boolean;
}

/** The events of a run, its length in milliseconds, and the absences of each node. */
export type Trace = ReturnType<typeof readTrace>;

const LEAVES_NODES_UP = ['loss', 'partition', 'pause', 'slow'];
const DEFAULT_GRACE_MS = 1000;

function readEvents(file: string) {
  const lines = readFileSync(file, 'utf8').split('\n');
  const read = <Event>(name: string): Event[] =>
    lines.filter((line) => line.startsWith(`{"event":"${name}"`)).map((line) => JSON.parse(line));
  const faults = read<FaultEvent>('fault');
  return {
    faults,
    outages: faults.filter(({ kind }) => !LEAVES_NODES_UP.includes(kind)),
    publications: read<ItemEvent>('publish'),
    deliveries: read<ItemEvent>('deliver'),
    beliefs: read<BeliefEvent>('believe'),
  };
}

export function readTrace(file: string, run: Run) {
  const events = readEvents(file);
  const nodes = [...Array(run.nodes).keys()];
  const absences = nodes.map((node) =>
    mergeOutages(events.outages.filter((outage) => outage.nodes.includes(node))),
  );
  const isUp = (node: number, time: number) =>
    !absences[node].some(({ from, until }) => from <= time && time < until);
  return { ...events, nodes, absences, isUp, end: run.duration_ms };
}

function mergeOutages(outages: readonly FaultEvent[]): Absence[] {
  const absences: Absence[] = [];
  for (const outage of outages.toSorted((a, b) => a.from_ms - b.from_ms)) {
    const { kind, from_ms: from, until_ms, amnesia: isReset = false } = outage;
    const until = until_ms ?? Infinity;
    const last = absences.at(-1);
    if (last === undefined || last.until < from) {
      absences.push({ from, until, isReset, isJoin: kind === 'join' });
    } else {
      last.until = Math.max(last.until, until);
      last.isReset ||= isReset;
    }
  }
  return absences;
}

/**
 * Returns the kind of a temporary fault in which the run ends. The request, which has at most one fault of each kind,
 * supplies what a trace lacks: whether a fault repeats without end, and the grace period of a leave.
 */
export function findOpenFault({ faults, nodes, end }: Trace, request: Request): string | undefined {
  return request.faults.find(({ kind, value, from }) => {
    if (from === undefined || kind === 'join') return false;
    const begun = faults.filter((fault) => fault.kind === kind && fault.from_ms < end);
    const restarted = begun.flatMap((fault) => fault.nodes).length;
    if (kind === 'rollingRestart' && restarted > 0 && restarted < nodes.length) return true;
    const grace = Number(/grace=(\d+)ms/.exec(value)?.[1] ?? DEFAULT_GRACE_MS);
    // What is due at the very end of a run no longer happens.
    return begun.some(
      ({ from_ms, until_ms }) => end <= (until_ms ?? from_ms + (kind === 'leave' ? grace : 0)),
    );
  })?.kind;
}

/** Lists the pairs of a traced run, which lasted `duration` milliseconds. */
export function readPairs(
  file: string,
  nodeCount: number,
  duration: number,
  supersedes: boolean,
): Pair[] {
  const { publications, deliveries, outages } = readEvents(file);
  const copies = Map.groupBy(deliveries, ({ item }) => item);
  const nodes = Array.from({ length: nodeCount }, (_, node) =>
    describeNode(
      outages.filter((outage) => outage.nodes.includes(node)),
      duration,
    ),
  );
  const isKept = ({ node, time_ms }: ItemEvent) => nodes[node].keepsStateFrom(time_ms);

  const hasNewer = nodes.map(() => new Set<number>());
  return publications.reverse().flatMap((publication) => {
    const { item, node: source, time_ms } = publication;
    const received = copies.get(item) ?? [];
    for (const { node } of received) hasNewer[source].add(node);
    return nodes.flatMap(({ isMember, isGone, isDownAt }, node) => {
      if (node === source) return [];
      const isDelivered = received.some((copy) => copy.node === node);
      return {
        item,
        isExpected: !isGone && !isDownAt(time_ms),
        isOwed: isMember,
        isDelivered,
        isCurrent: supersedes ? hasNewer[source].has(node) : isDelivered,
        mayHaveVanished: !isKept(publication) && !received.some(isKept),
      };
    });
  });
}

function describeNode(outages: readonly FaultEvent[], duration: number) {
  const endOf = ({ until_ms }: FaultEvent) => until_ms ?? Infinity;
  const isDownAt = (time: number) =>
    outages.some((outage) => outage.from_ms <= time && time < endOf(outage));
  const open = outages.filter((outage) => outage.from_ms < duration && endOf(outage) >= duration);
  const isMember = open.length === 0;
  return {
    isDownAt,
    isMember,
    isGone: open.some(({ kind, until_ms }) => kind === 'join' || until_ms === null),
    keepsStateFrom: (time: number) =>
      isMember && !outages.some((outage) => outage.amnesia && endOf(outage) > time),
  };
}
