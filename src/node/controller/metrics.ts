import type { Metric } from '../../server/telemetry/metrics.ts';
import type { NodeController } from './controller.ts';

export function nodeMetrics({ node, counters, metrics = [] }: NodeController): Metric[] {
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
    ...metrics,
  ];
}
