import type { Message } from '../../base/errors/index.ts';
import { openTracing } from '../../server/telemetry/tracing.ts';
import type { KubeClient } from '../api/index.ts';
import { createRecorder } from './events.ts';
import { campaign } from './lead/election.ts';
import { type Leader, lead } from './lead/lead.ts';
import { createMetrics, serveMetrics } from './monitoring/metrics.ts';
import { traceStates } from './monitoring/trace-states.ts';
import { MANAGER } from './names.ts';
import {
  type Installation,
  type InstalledSetting,
  type OperatorSettings,
  readInstallation,
} from './settings.ts';

export interface OperatorOptions {
  readonly cluster: KubeClient;
  /** The operator's own namespace and Deployment. */
  readonly installation: Installation;
  /** The namespaces whose Simulations the operator runs. */
  readonly namespaces: readonly string[];
  /**
   * A label selector for namespaces. The operator runs the Simulations in all matching namespaces, in addition to those
   * in `namespaces`.
   */
  readonly namespaceSelector?: string;
  readonly settings: Omit<OperatorSettings, InstalledSetting>;
  /** Port of /metrics, /healthz and /readyz. */
  readonly port: number;
  /** A unique name for this process, shown as the holder of the Lease. */
  readonly identity: string;
  readonly notice: (text: Message, fields?: Readonly<Record<string, unknown>>) => void;
  /** Stops the operator after its current work. Running Simulations continue without the operator. */
  readonly signal: AbortSignal;
}

/**
 * Runs the operator until the signal aborts. While the operator is the leader, it runs the Simulations in its
 * namespaces.
 *
 * @throws GossipError `input` if the operator's Deployment is missing, a permission is missing, or the operator cannot
 * listen on the port
 */
export async function runOperator(options: OperatorOptions): Promise<void> {
  const { cluster, installation, namespaces, namespaceSelector, port, identity, notice, signal } =
    options;
  const installed = await readInstallation(cluster, installation);
  const settings = { ...options.settings, ...installed };
  const labeled =
    namespaceSelector === undefined ? '' : ` and namespaces matching ${namespaceSelector}`;
  notice(
    `running Simulations in ${namespaces.join(', ')}${labeled}, with the image ${settings.image}`,
  );
  let leader: Leader | null = null;
  const metrics = createMetrics({
    leader: () => leader?.figures() ?? null,
    requests: cluster.requests,
  });
  const recorder = createRecorder({ cluster, component: MANAGER, instance: identity, notice });
  const ready = () =>
    leader === null || leader.synced
      ? null
      : 'the operator has not finished listing Simulations and Jobs yet';
  const tracing = await openTracing('gossip-operator', notice);
  const trace = tracing && traceStates(tracing);
  const server = await serveMetrics({ port, metrics, ready });
  try {
    const dependencies = { ...options, settings, recorder, reconciled: metrics.reconciled, trace };
    await campaign(
      { cluster, namespace: installation.namespace, name: MANAGER, identity, notice, signal },
      async (leaderSignal) => {
        leader = lead(dependencies, leaderSignal);
        await leader.ended;
        leader = null;
      },
    );
    await recorder.flush();
  } finally {
    await server.close();
    await tracing?.close();
  }
}
