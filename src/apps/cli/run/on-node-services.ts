/** `--deployment node-services` on this machine. */
import { inputError } from '../../../base/errors/index.ts';
import { getMemoryLimits } from '../../../base/runtime/memory.ts';
import type { LocalNodes } from '../../../cluster/node-runner/local-nodes.ts';
import type { RetrySettings } from '../../../cluster/processes/retry.ts';
import { NODE_SERVICE } from '../../../simulation/estimate/costs.ts';
import type { SimulationRequest } from '../../../simulation/plan/index.ts';
import {
  MAX_LOCAL_NODE_SERVICES,
  validateForNodeServices,
} from '../../../simulation/plan/node-services.ts';
import { type DeploymentSpec, hasNodeServices } from '../../../simulation/requests/deployment.ts';
import {
  deploymentFlags,
  type KubernetesFlags,
  rejectMismatchedFlags,
} from '../flags/on-kubernetes-flags.ts';
import { withInterruption } from '../terminal/interruption.ts';
import type { CommandExecutors } from './run-planned.ts';

/**
 * Returns the deployment of the last simulation if the flags or the Simulations ask for node services, and otherwise
 * null.
 *
 * @throws GossipError `input` if only some Simulations ask for them, or if a flag does not fit
 */
export function findNodeDeployment(
  requests: readonly SimulationRequest[],
  flags: KubernetesFlags,
): DeploymentSpec | null {
  const deployments = requests.map(({ simulation }) => ({
    ...simulation?.deployment,
    ...deploymentFlags(flags),
  }));
  const last = deployments.at(-1) ?? {};
  if (deployments.some((deployment) => hasNodeServices(deployment) !== hasNodeServices(last))) {
    throw inputError(
      'only some of the Simulations have "deployment: node-services": choose for all of them with --deployment node-services or --deployment memory',
    );
  }
  rejectMismatchedFlags(last, flags);
  return hasNodeServices(last) ? last : null;
}

/** Returns the executors that start a process for each node. */
export function onLocalNodeServices(
  { keep }: DeploymentSpec,
  retry: RetrySettings,
): CommandExecutors {
  let provider: LocalNodes | undefined;
  return {
    isKept: keep !== undefined,
    refuse(plans) {
      const fitting = Math.floor(getMemoryLimits().memory / NODE_SERVICE.processBytes);
      for (const plan of plans)
        validateForNodeServices(plan, Math.min(fitting, MAX_LOCAL_NODE_SERVICES));
    },
    async createExecutor() {
      // The clients take longer to load than many simulations in memory take to run.
      const { createLocalNodes } = await import('../../../cluster/node-runner/local-nodes.ts');
      const { createNodeExecutor } = await import('../../../cluster/node-runner/executor.ts');
      provider = createLocalNodes();
      return createNodeExecutor(provider, retry);
    },
    async finish() {
      if (keep === undefined) return 0;
      const { keepNodes } = await import('./keep-nodes.ts');
      return withInterruption((signal) => keepNodes(provider!, keep, signal));
    },
    close: async () => provider?.close(),
  };
}
