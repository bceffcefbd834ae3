/** `--deployment node-services` on this machine. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  formatCount,
  GossipError,
  inputError,
  shellWord,
  usesWindowsShell,
} from '../../../base/errors/index.ts';
import { getMemoryLimits } from '../../../base/runtime/memory.ts';
import { microseconds } from '../../../base/schema/units.ts';
import { listAccessCommands } from '../../../cluster/node-runner/access.ts';
import type { LocalNodes } from '../../../cluster/node-runner/local-nodes.ts';
import type { RetrySettings } from '../../../cluster/processes/retry.ts';
import { NODE_SERVICE } from '../../../simulation/estimate/costs.ts';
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
import { notice } from '../terminal/print.ts';
import type { SimulationRequest } from './resume.ts';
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
    finish: async () =>
      keep === undefined ? 0 : withInterruption((signal) => keepNodes(provider!, keep, signal)),
    close: async () => provider?.close(),
  };
}

/** Says how to reach the nodes, and waits for a duration. Returns the exit code. */
async function keepNodes(
  provider: LocalNodes,
  duration: string,
  signal: AbortSignal,
): Promise<number> {
  const { nodes, token, origin } = provider.current();
  const folder = await mkdtemp(join(tmpdir(), 'gossip-')).catch((cause) => {
    throw new GossipError(
      'failed',
      `--keep cannot store the token: ${cause.message}; set TMPDIR to a folder that you may write to`,
      { cause },
    );
  });
  // Closing the terminal should also remove the token.
  const hangUp = (): boolean => process.emit('SIGTERM', 'SIGTERM');
  process.on('SIGHUP', hangUp);
  try {
    const file = join(folder, 'token');
    await writeFile(file, token, { mode: 0o600 });
    notice(
      `the ${formatCount(nodes.length, 'node service')} of ${origin.plan.name} on ${origin.graph.source.name} stay up for ${duration}, or until you press Ctrl-C. To look at them, run in another terminal:`,
    );
    const addresses = nodes.map(({ address }) => address);
    for (const command of listAccessCommands(
      addresses,
      `cat ${shellWord(file)}`,
      usesWindowsShell(),
    ))
      console.error(`  ${command}`);
    await sleep(microseconds(duration) / 1000, undefined, { signal });
    return 0;
  } finally {
    process.off('SIGHUP', hangUp);
    await rm(folder, { recursive: true, force: true });
  }
}
