import type { Member } from '../../member/index.ts';
import { countPresent } from '../../member/membership/member-list.ts';
import type { Metric } from '../../server/telemetry/metrics.ts';

/** @param turns the periodic ones */
export function memberMetrics(
  { entries, members, failures, countBroadcasts }: Member,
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
      help: 'Number of members that a node with a period takes for alive or suspect, with itself.',
      read: () => countPresent(members.count()),
    },
    {
      name: 'gossip_members_by_status',
      type: 'gauge',
      help: 'Number of members that a node with a period lists, by status: alive, suspect, failed or left.',
      labels: ['status'],
      read: () => Object.entries(members.count()).map(([status, count]) => [{ status }, count]),
    },
    {
      name: 'gossip_entries',
      type: 'gauge',
      help: 'Number of keys that have a value on a node with a period.',
      read: () => entries.count().values,
    },
    {
      name: 'gossip_tombstones',
      type: 'gauge',
      help: 'Number of deleted or expired keys that a node with a period still remembers.',
      read: () => entries.count().tombstones,
    },
    {
      name: 'gossip_entry_bytes',
      type: 'gauge',
      help: 'Size of the entries of a node with a period, as it counts toward their limit.',
      read: () => entries.count().bytes,
    },
  ];
}
