import type { Metric } from '../../server/telemetry/metrics.ts';
import type { NodeClock } from '../clock/clock.ts';
import type { NodeController } from './controller.ts';

/** Returns the metrics of a node. */
export function nodeMetrics(controller: NodeController): Metric[] {
  const { node, counters, clock } = controller;
  return [
    {
      name: 'gossip_exchanges_total',
      type: 'counter',
      help: 'Number of exchanges by outcome: initiated (started by this node and completed), answered (started by another node), unreachable (the partner did not read the message), lost (no reply, but the partner may have taken part), refused (invalid message).',
      labels: ['outcome'],
      read: () => Object.entries(counters).map(([outcome, count]) => [{ outcome }, count]),
    },
    {
      name: 'gossip_value',
      type: 'gauge',
      help: 'Current value of the node.',
      read: () => node.value(),
    },
    {
      name: 'gossip_participations',
      type: 'gauge',
      help: 'Number of exchanges that the node has taken part in during the current run.',
      read: () => node.participations(),
    },
    ...(clock === null ? [] : clockMetrics(clock, controller)),
  ];
}

function clockMetrics({ turns, entries }: NodeClock, { node, failures }: NodeController): Metric[] {
  return [
    {
      name: 'gossip_turns_total',
      type: 'counter',
      help: 'Number of turns of a node with a period, by outcome: taken, missed (dropped because its process was busy or suspended), or extra (taken between periods to pass on new entries).',
      labels: ['outcome'],
      read: () => Object.entries(turns).map(([outcome, count]) => [{ outcome }, count]),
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
