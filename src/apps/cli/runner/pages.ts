import {
  metricsPage,
  type ServedPages,
  servePages,
  textPage,
} from '../../../cluster/http/index.ts';
import { type ProgressTracker, runnerMetrics } from '../../../cluster/index.ts';
import { metricsText } from '../../../cluster/telemetry/metrics/index.ts';

/**
 * Serves /progress (as JSON), /metrics and /healthz of a runner on all addresses of this machine.
 *
 * @param port the port; 0 selects a free one
 * @throws GossipError `input` if the port is not available
 */
export function serveRunnerPages(progress: ProgressTracker, port: number): Promise<ServedPages> {
  const metrics = metricsText(runnerMetrics(progress));
  const pages = {
    '/progress': () => ({
      status: 200,
      type: 'application/json',
      body: `${JSON.stringify(progress.now())}\n`,
    }),
    '/metrics': async () => metricsPage(await metrics()),
    '/healthz': () => textPage('serving\n'),
  };
  return servePages(pages, { port });
}
