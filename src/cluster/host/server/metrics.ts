import type { Metric } from '../../telemetry/metrics.ts';
import type { Transport } from '../../transport/index.ts';

const COUNTERS = {
  sentBytes: ['gossip_sent_bytes_total', 'Bytes sent to peers, including answers.'],
  receivedBytes: ['gossip_received_bytes_total', 'Bytes received from peers.'],
  connections: ['gossip_connections_total', 'Connections opened to peers.'],
  retries: ['gossip_retries_total', 'Exchanges that were retried after a failure.'],
} as const;

/** Returns the metrics of a host: the traffic of its transport. */
export function hostMetrics(transport: Pick<Transport, 'traffic'>): Metric[] {
  return Object.entries(COUNTERS).map(([field, [name, help]]) => ({
    name,
    type: 'counter',
    help,
    read: () => transport.traffic[field as keyof typeof COUNTERS],
  }));
}
