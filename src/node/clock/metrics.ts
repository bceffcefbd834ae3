import type { Member } from '../../member/index.ts';
import type { Metric } from '../../server/telemetry/metrics.ts';
import type { GossipNode } from '../node.ts';

/** @param turns the periodic ones */
export function memberMetrics(
  { entries, failures, countBroadcasts }: Member,
  node: GossipNode,
  turns: Readonly<Record<'taken' | 'missed', number>>,
): Metric[] {
  return [
    {
      name: 'gossip_turns_total',
      type: 'counter',
      help: 'Number of turns of a node with a period, by outcome: taken, missed (dropped because its process was busy or suspended), or extra (taken between periods to pass on new entries).',
      labels: ['outcome'],
      read: () =>
        Object.entries({ ...turns, extra: countBroadcasts() }).map(([outcome, count]) => [
          { outcome },
          count,
        ]),
    },
    {
      name: 'gossip_silent_neighbors',
      type: 'gauge',
      help: 'Number of neighbors that did not answer the latest call of a node with a period.',
      read: () => failures.size,
    },
    {
      name: 'gossip_members',
      type: 'gauge',
      help: 'Number of nodes that a node with a period knows: itself and its current neighbors.',
      read: () => node.neighbors().length + 1,
    },
    {
      name: 'gossip_entries',
      type: 'gauge',
      help: 'Number of keys that have a value on a node with a period.',
      read: () => entries.counts.values,
    },
    {
      name: 'gossip_tombstones',
      type: 'gauge',
      help: 'Number of deleted keys that a node with a period remembers.',
      read: () => entries.counts.tombstones,
    },
    {
      name: 'gossip_entry_bytes',
      type: 'gauge',
      help: 'Size of the entries and tombstones of a node with a period, as it counts toward their limit.',
      read: () => entries.counts.bytes,
    },
  ];
}
