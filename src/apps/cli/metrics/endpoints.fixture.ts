import { createLiveHost } from '../../../hosts/server/live-host.ts';
import { hostMetrics } from '../../../hosts/server/metrics.ts';
import { createTcp } from '../../../hosts/transport/index.ts';
import { createMetrics } from '../../../kubernetes/operator/monitoring/metrics.ts';
import { createProgressTracker, runnerMetrics } from '../../../kubernetes/runner-pod/progress.ts';
import { memberMetrics } from '../../../node/clock/metrics.ts';
import { nodeMetrics } from '../../../node/controller/metrics.ts';
import { metricsText } from '../../../server/telemetry/metrics.ts';
import { serverMetrics } from '../../web-ui/server/calls.ts';

/** For tests: returns /metrics of each program, with a sample of every metric. */
export async function scrapes(): Promise<Record<string, string>> {
  const operator = createMetrics({
    leader: () => ({
      queueDepth: 0,
      simulations: { Running: 1 },
      namespaces: { played: 1 },
      oldestQueued: 0,
      podFailures: { worker: 1 },
    }),
    requests: [{ verb: 'get', kind: 'Job', status: 200, count: 1 }],
  });
  const page = serverMetrics({
    calls: { ended: new Map([['GetServer ok', 1]]), streams: 0 },
    jobs: () => ({ finished: 1 }),
  });
  const traffic = { sentBytes: 0, receivedBytes: 0, connections: 0, retries: 0 };
  const live = createLiveHost(createTcp(), () => null);
  const node = { value: () => 0, participations: () => 0 };
  const member = {
    entries: { count: () => ({ values: 0, tombstones: 0, bytes: 0 }) },
    members: { count: () => ({ alive: 0, suspect: 0, failed: 0, left: 0 }) },
    failures: new Map(),
    countBroadcasts: () => 0,
  };
  const metrics = memberMetrics(member, { taken: 1, missed: 0 });
  const published = nodeMetrics({ node, metrics, counters: { initiated: 1 } });
  return {
    operator: await operator.text(),
    page: await metricsText(page)(),
    runner: await metricsText(runnerMetrics(createProgressTracker()))(),
    host: await metricsText(hostMetrics({ traffic }, live))(),
    'node service': await metricsText(published, { node: 'a' })(),
  };
}
