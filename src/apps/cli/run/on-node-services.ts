/** `--deployment node-services` on this machine. */
import { availableParallelism } from 'node:os';
import { inputError } from '../../../base/errors/index.ts';
import { getMemoryLimits } from '../../../base/runtime/memory.ts';
import { readOpenFileLimit } from '../../../base/runtime/open-files.ts';
import type { LocalNodes } from '../../../runner/local-nodes.ts';
import type { RetrySettings } from '../../../runner/processes/retry.ts';
import { type Packing, packNodeServices } from '../../../simulator/estimate/packing.ts';
import type { SimulationPlan, SimulationRequest } from '../../../simulator/plan/index.ts';
import { validateForNodeServices } from '../../../simulator/plan/node-services.ts';
import type { CodeFolders } from '../../../simulator/plugins/index.ts';
import { type DeploymentSpec, hasNodeServices } from '../../../simulator/requests/deployment.ts';
import {
  deploymentFlags,
  type KubernetesFlags,
  rejectMismatchedFlags,
} from '../flags/on-kubernetes-flags.ts';
import { listServeArguments } from '../serve/arguments.ts';
import { withInterruption } from '../terminal/interruption.ts';
import { adviseKeep } from './advise-keep.ts';
import type { NodesUi } from './nodes-ui.ts';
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

/** Decides how the nodes of all plans share local processes. Throws GossipError `input` if they cannot run here. */
export function packLocalNodes(
  plans: readonly SimulationPlan[],
  { nodesPerHost }: DeploymentSpec,
): Packing {
  for (const plan of plans) validateForNodeServices(plan);
  const graphs = new Set(plans.flatMap(({ graphs }) => graphs.map(({ source }) => source.graph)));
  return packNodeServices([...graphs], nodesPerHost, {
    cores: availableParallelism(),
    memory: getMemoryLimits().memory,
    openFiles: readOpenFileLimit(),
  });
}

/**
 * Returns the executors that start node services on this machine.
 *
 * @param checksStored whether to repeat a run of each simulation that is stored already
 * @param code the custom code for the web UI of `--keep`
 */
export function onLocalNodeServices(
  deployment: DeploymentSpec,
  retry: RetrySettings,
  checksStored: boolean,
  code: CodeFolders,
): CommandExecutors {
  const { keep } = deployment;
  let packing: Packing;
  let provider: LocalNodes | undefined;
  let ui: NodesUi | null = null;
  let serveArguments: string[] = [];
  return {
    mustRun: checksStored ? 'each' : keep === undefined ? undefined : 'any',
    idleText: 'no node service was started',
    refuse(plans) {
      packing ??= packLocalNodes(plans, deployment);
    },
    async prepare(results, storage) {
      if (keep === undefined) return;
      serveArguments = listServeArguments(results, code);
      const { serveNodesUi } = await import('./nodes-ui.ts');
      ui = await serveNodesUi({ results, storage, ...code }, retry.notice);
    },
    async createExecutor(onStarting) {
      // The clients take longer to load than many simulations in memory take to run.
      const { createLocalNodes } = await import('../../../runner/local-nodes.ts');
      const { createNodeExecutor } = await import('../../../runner/executor.ts');
      provider = createLocalNodes(packing, { notice: retry.notice, onStarting });
      return createNodeExecutor(ui?.watch(provider) ?? provider, retry, onStarting);
    },
    describe: () => provider!.describe(),
    async finish(sameRuns) {
      if (keep === undefined) {
        if (provider !== undefined) adviseKeep(sameRuns);
        return 0;
      }
      const { keepNodes } = await import('./keep-nodes.ts');
      return withInterruption((signal) =>
        keepNodes(provider!, { duration: keep, ui, serveArguments }, signal),
      );
    },
    async close() {
      await Promise.all([ui?.stop(), provider?.close()]);
    },
  };
}
