import type { Metric } from '../../telemetry/metrics/index.ts';
import type { PublishedHost } from './host.ts';

/** Returns the metrics of a published node. */
export function nodeMetrics({ node, counters }: PublishedHost): Metric[] {
  return [
    {
      name: 'gossip_exchanges_total',
      type: 'counter',
      help: 'Number of exchanges by outcome: initiated and complete, answered as the partner, unreachable (nothing changed), lost (the partner may have taken part), refused (invalid message).',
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
      help: 'Number of exchanges of the node in the current run.',
      read: () => node.history().length - 1,
    },
  ];
}
