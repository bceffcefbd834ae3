/** The Prometheus metrics of a host. */
import type { Metric } from '../../server/telemetry/metrics.ts';
import type { Transport } from '../transport/index.ts';
import type { LiveStatus } from './clocked-run.ts';
import type { LiveHost } from './live-host.ts';

/** Maps a field to the name and help text of its counter. */
type Counters<Field extends string> = Readonly<Record<Field, readonly [string, string]>>;

const TRAFFIC = {
  sentBytes: ['gossip_sent_bytes_total', 'Bytes sent to peers, including answers.'],
  receivedBytes: ['gossip_received_bytes_total', 'Bytes received from peers.'],
  connections: ['gossip_connections_total', 'Connections opened to peers.'],
  retries: ['gossip_retries_total', 'Exchanges that were retried after a failure.'],
} as const;

const TOTALS = {
  runs: ['gossip_live_runs_total', 'Live runs that were prepared.'],
  sent: ['gossip_live_sent_messages_total', 'Messages that nodes sent in live runs.'],
  sentBytes: [
    'gossip_live_sent_bytes_total',
    'Total size of the messages that nodes sent in live runs, in bytes, as declared by the protocol.',
  ],
  received: ['gossip_live_received_messages_total', 'Messages that arrived in live runs.'],
  delivered: [
    'gossip_live_deliveries_total',
    'Items that nodes received for the first time in live runs. With an exchange protocol, this counts changes of node values instead of items.',
  ],
} as const;

const GAUGES: readonly (readonly [string, string, (status: LiveStatus) => number])[] = [
  ['playing', '1 while a live run is prepared or running.', ({ isOver }) => +!isOver],
  ['repetition', 'Repetition number of the latest live run.', ({ repetition }) => repetition],
  [
    'time_seconds',
    'Elapsed time of the latest live run, including its warm-up.',
    ({ time }) => time / 1e6,
  ],
  ['queued_bytes', 'Bytes waiting to be written to peers.', ({ queuedBytes }) => queuedBytes],
  [
    'lateness_p99_seconds',
    '99th percentile of how late timers fired in the latest live run.',
    ({ lateness }) => lateness.p99 / 1e6,
  ],
  [
    'lateness_max_seconds',
    'Longest delay with which a timer fired in the latest live run.',
    ({ lateness }) => lateness.max / 1e6,
  ],
  [
    'late',
    '1 if this host fell too far behind its clock in the latest live run, otherwise 0.',
    ({ isLate }) => +isLate,
  ],
];

/**
 * Returns the metrics of a host: its transport's traffic, the totals of its live runs, and the state of the latest live
 * run.
 */
export function hostMetrics(transport: Pick<Transport, 'traffic'>, live: LiveHost): Metric[] {
  const gauges = GAUGES.map(([name, help, getValue]): Metric => {
    const read = () => {
      const status = live.status();
      return status === undefined ? 0 : getValue(status);
    };
    return { name: `gossip_live_${name}`, type: 'gauge', help, read };
  });
  return [
    ...counters(TRAFFIC, () => transport.traffic),
    ...counters(TOTALS, live.totals),
    ...gauges,
  ];
}

function counters<Field extends string>(
  described: Counters<Field>,
  read: () => Readonly<Record<NoInfer<Field>, number>>,
): Metric[] {
  return (Object.keys(described) as Field[]).map((field) => {
    const [name, help] = described[field];
    return { name, type: 'counter', help, read: () => read()[field] };
  });
}
