import type { Metric } from '../../server/telemetry/metrics.ts';
import type { NodeClock } from '../clock/clock.ts';
import type { NodeController } from './controller.ts';

/** Returns the metrics of a node. */
export function nodeMetrics({ node, counters, failures, clock }: NodeController): Metric[] {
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
    ...(clock === null ? [] : clockMetrics(clock, failures)),
  ];
}

function clockMetrics({ turns }: NodeClock, failures: NodeController['failures']): Metric[] {
  return [
    {
      name: 'gossip_turns_total',
      type: 'counter',
      help: 'Number of turns of a node with a period, by outcome: taken, or missed (dropped because its process was busy or suspended).',
      labels: ['outcome'],
      read: () => Object.entries(turns).map(([outcome, count]) => [{ outcome }, count]),
    },
    {
      name: 'gossip_silent_neighbors',
      type: 'gauge',
      help: 'Number of neighbors that did not answer the latest call of a node with a period.',
      read: () => failures.size,
    },
  ];
}
