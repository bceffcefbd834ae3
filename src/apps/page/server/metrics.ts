import type { Metric } from '../../../cluster/telemetry/metrics/index.ts';
import type { CallFigures } from './calls.ts';

/** The sources of a server's metrics. */
export interface ServerFigures {
  readonly calls: CallFigures;
  /** Returns the number of simulations started on this server, by state. */
  readonly jobs: () => Readonly<Record<string, number>>;
}

/** Returns the metrics of a server. */
export function serverMetrics({ calls, jobs }: ServerFigures): Metric[] {
  return [
    {
      name: 'gossip_server_calls_total',
      type: 'counter',
      help: 'Completed calls by method and code.',
      labels: ['method', 'code'],
      read: () =>
        [...calls.ended].map(([key, count]) => {
          const [method, code] = key.split(' ');
          return [{ method, code }, count];
        }),
    },
    {
      name: 'gossip_server_streams',
      type: 'gauge',
      help: 'Open streams.',
      read: () => calls.streams,
    },
    {
      name: 'gossip_server_jobs',
      type: 'gauge',
      help: 'Simulations started on this server, by state. Only recently finished ones are included.',
      labels: ['state'],
      read: () => Object.entries(jobs()).map(([state, count]) => [{ state }, count]),
    },
  ];
}
