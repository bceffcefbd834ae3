/** Counts deliveries from a trace file, by the definitions of the manual and without the code of checks or outcomes. */
import { readFileSync } from 'node:fs';
import type { Row } from './answer.ts';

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

const LEAVES_NODES_UP = ['loss', 'partition', 'pause', 'slow'];

/** Lists the pairs of the traced run of a row. */
export function readPairs(file: string, row: Row, supersedes: boolean): Pair[] {
  const lines = readFileSync(file, 'utf8').split('\n');
  const read = <Event>(name: string): Event[] =>
    lines.filter((line) => line.startsWith(`{"event":"${name}"`)).map((line) => JSON.parse(line));
  const publications = read<ItemEvent>('publish');
  const copies = Map.groupBy(read<ItemEvent>('deliver'), ({ item }) => item);
  const outages = read<FaultEvent>('fault').filter(({ kind }) => !LEAVES_NODES_UP.includes(kind));
  const nodes = Array.from({ length: row.nodes }, (_, node) =>
    describeNode(
      outages.filter((outage) => outage.nodes.includes(node)),
      row.settings!.max_duration_ms,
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
