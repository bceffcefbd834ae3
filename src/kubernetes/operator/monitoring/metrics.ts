import { Histogram } from '@prometheus-io/client';
import { metricsPage, type ServedPages, servePages, textPage } from '../../../server/http/index.ts';
import type { Metric } from '../../../server/telemetry/metrics.ts';
import { createRegistry } from '../../../server/telemetry/prometheus.ts';
import type { RequestCount } from '../../api/index.ts';
import type { ParsedSimulation } from '../simulation.ts';

/** Metric values that only the leader knows. */
export interface LeaderStats {
  /** Number of Simulations that are waiting to be reconciled. */
  readonly queueDepth: number;
  /** Number of Simulations in each state. States without Simulations may be omitted. */
  readonly simulations: Readonly<Record<string, number>>;
  /**
   * Number of namespaces in each state. `played` means that the operator runs the namespace's Simulations, and
   * `refused` means that the namespace lacks the operator's Roles.
   */
  readonly namespaces: Readonly<Record<string, number>>;
  /** The longest time that a Simulation has been queued, in seconds. */
  readonly oldestQueued: number;
  /** Number of pods that failed since the operator became the leader, by component. */
  readonly podFailures: Readonly<Record<string, number>>;
}

/** The sources of an operator's metric values, which are read on each scrape. */
export interface OperatorMetricSources {
  readonly requests: readonly RequestCount[];
  /** Returns null if another operator is the leader. */
  leader(): LeaderStats | null;
}

export interface OperatorMetrics {
  /** Returns the metrics in the text format of Prometheus. */
  text(): Promise<string>;
  /** Counts a reconciliation and its duration. */
  reconciled(result: 'done' | 'failed', seconds: number): void;
}

/** Creates the metrics of an operator, including those of its process. */
export function createMetrics(sources: OperatorMetricSources): OperatorMetrics {
  const reconciliations = { done: 0, failed: 0 };
  const registry = createRegistry(defineMetrics(sources, reconciliations));
  const durations = new Histogram({
    name: 'gossip_operator_reconciliation_seconds',
    help: 'Duration of a reconciliation of a Simulation.',
    buckets: [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
    registers: [registry],
  });
  return {
    text: () => registry.metrics(),
    reconciled(result, seconds) {
      reconciliations[result]++;
      durations.observe(seconds);
    },
  };
}

function defineMetrics(
  { requests, leader }: OperatorMetricSources,
  reconciliations: Readonly<Record<string, number>>,
): Metric[] {
  const counted = (label: string, counts: Readonly<Record<string, number>> = {}) =>
    Object.entries(counts).map(([name, count]) => [{ [label]: name }, count] as const);
  return [
    {
      name: 'gossip_operator_queue_depth',
      type: 'gauge',
      help: 'Number of Simulations waiting to be reconciled.',
      read: () => leader()?.queueDepth ?? 0,
    },
    {
      name: 'gossip_operator_leader',
      type: 'gauge',
      help: '1 if this operator is the leader, 0 if it is on standby.',
      read: () => Number(leader() !== null),
    },
    {
      name: 'gossip_simulations',
      type: 'gauge',
      help: 'Number of Simulations by state.',
      labels: ['state'],
      read: () => counted('state', leader()?.simulations),
    },
    {
      name: 'gossip_operator_namespaces',
      type: 'gauge',
      help: 'Number of namespaces by state: "played" if the operator runs Simulations in the namespace, "refused" if the namespace lacks the Roles that the operator needs.',
      labels: ['state'],
      read: () => counted('state', leader()?.namespaces),
    },
    {
      name: 'gossip_queued_seconds',
      type: 'gauge',
      help: 'Longest time that a Simulation has been queued; 0 if none is queued.',
      read: () => leader()?.oldestQueued ?? 0,
    },
    {
      name: 'gossip_pod_failures_total',
      type: 'counter',
      help: 'Number of failed pods by component: host, runner or worker. Disruptions such as a drained machine do not count.',
      labels: ['component'],
      read: () => counted('component', leader()?.podFailures),
    },
    {
      name: 'gossip_operator_api_requests_total',
      type: 'counter',
      help: 'Number of requests to the API server by verb, kind and status (0: no response).',
      labels: ['verb', 'kind', 'status'],
      read: () => requests.map(({ count, ...labels }) => [labels, count]),
    },
    {
      name: 'gossip_operator_reconciliations_total',
      type: 'counter',
      help: 'Number of reconciliations by result.',
      labels: ['result'],
      read: () => counted('result', reconciliations),
    },
  ];
}

type Known = Pick<ParsedSimulation, 'uid'> & { readonly status: { readonly state?: string } };

/**
 * Returns a function that computes the longest time that any Simulation has been queued, in seconds, or 0 if none is
 * queued. The time is measured from the first call that sees the Simulation in the queue, because a Simulation's status
 * does not record when it was last requeued.
 *
 * @param now returns the current time in milliseconds
 */
export function createQueueTimeTracker(
  now = () => performance.now(),
): (simulations: readonly Known[]) => number {
  let since = new Map<string, number>();
  return (simulations) => {
    const time = now();
    const queued = simulations.filter(({ status }) => status.state === 'Queued');
    since = new Map(queued.map(({ uid }) => [uid, since.get(uid) ?? time]));
    let first = time;
    for (const begin of since.values()) first = Math.min(first, begin);
    return (time - first) / 1000;
  };
}

export interface ServeMetricsOptions {
  /** 0 selects a free port. */
  readonly port: number;
  /** The address to listen on; by default all addresses of this machine. */
  readonly host?: string;
  readonly metrics: Pick<OperatorMetrics, 'text'>;
  /** Returns null if the operator is ready, or otherwise a message that says what it is waiting for. */
  readonly ready: () => string | null;
}

/**
 * Serves /metrics, /healthz and /readyz. /readyz responds with 200, or with 503 and the reason.
 *
 * @throws GossipError `input` if it cannot listen on the port
 */
export function serveMetrics(options: ServeMetricsOptions): Promise<ServedPages> {
  const { port, host, metrics, ready } = options;
  const pages = {
    '/metrics': async () => metricsPage(await metrics.text()),
    '/healthz': () => textPage('ok\n'),
    '/readyz': () => {
      const missing = ready();
      return missing === null ? textPage('ok\n') : textPage(`${missing}\n`, 503);
    },
  };
  return servePages(pages, { port, host });
}
