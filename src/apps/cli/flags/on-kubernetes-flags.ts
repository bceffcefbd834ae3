import { type Command, InvalidArgumentError } from 'commander';
import { inputError } from '../../../base/errors/index.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { type PlannedSimulation, rejectUnsplittable } from '../../../simulator/plan/index.ts';
import { validateForNodeServices } from '../../../simulator/plan/node-services.ts';
import {
  DEPLOYMENTS,
  deploymentFor,
  deploymentSpec,
  hasNodeServices,
} from '../../../simulator/requests/deployment.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import { TOPICS } from '../program/help/topics.ts';
import { createChoiceOption, integerFlag } from './flags.ts';

/** The flags that name a cluster, or set the deployment fields of a Simulation. */
export interface KubernetesFlags {
  readonly namespace?: string;
  readonly context?: string;
  readonly deployment?: DeploymentSpec['deployment'];
  readonly keep?: string;
  readonly parallelism?: number;
  readonly nodesPerHost?: number;
}

/** Flags that require --on kubernetes. */
const KUBERNETES_ONLY = ['namespace', 'context', 'parallelism'] as const;

/** Flags that cannot be used with --on kubernetes, each with the reason or an alternative for the error message. */
const UNSUPPORTED_FLAGS: Readonly<Record<string, string>> = {
  jobs: 'use --deployment memory with --parallelism to set the number of workers',
  processes: 'use --nodes-per-host to set the number of nodes per pod',
  runsAtOnce: 'the runner in the cluster chooses the number of concurrent runs',
  retries: 'Kubernetes restarts failed pods',
  from: 'repeating a simulation from its manifest only works locally; instead, pass the original input files, and set --seed to the seed of that simulation',
  resume:
    'to keep following a Simulation that is already in the cluster, run the original command again',
  history: 'a Simulation resource has no field for this setting',
  exact: 'a Simulation resource has no field for this setting',
  sample: 'a Simulation resource has no field for this setting',
};

/** The flag that names a context of the kubeconfig. */
export const CONTEXT_FLAG = [
  '--context <name>',
  'kubeconfig context (default: the current context)',
] as const;

/** Adds --deployment and --keep. */
export function deploymentOptions(command: Command): Command {
  return command
    .addOption(
      createChoiceOption(
        '--deployment <how>',
        '"node-services" starts a server of gossip.Gossip for each node, in local processes or in pods; "memory" simulates whole runs in memory, on Kubernetes in worker pods; "hosts" spreads the nodes over host pods',
        DEPLOYMENTS,
        'on Kubernetes, node-services where possible, otherwise hosts, or memory for timed simulations',
      ),
    )
    .option(
      '--keep <duration>',
      'with --deployment node-services, leave the nodes up for this long after the last run, such as 10min, and print how to reach them; on this machine, also serve the web UI to watch and step them',
      parseKeepFlag,
    )
    .hook('preAction', () => {
      // Like any flag, --on memory overrides the field of a Simulation.
      const { on, deployment = 'memory' } = command.opts();
      if (on === 'memory' && command.getOptionValueSource('on') === 'cli')
        command.setOptionValue('deployment', deployment);
    });
}

/** Parses the value of --keep. */
export function parseKeepFlag(text: string): string {
  if (deploymentSpec.shape.keep.safeParse(text).success) return text;
  throw new InvalidArgumentError('It must be a duration from 1s to 24h, such as 10min.');
}

/** Adds the flags that require --on kubernetes. */
export function kubernetesOptions(command: Command): Command {
  return command
    .optionsGroup(TOPICS.kubernetes)
    .option('--namespace <name>', "namespace of the Simulations (default: the context's namespace)")
    .option(...CONTEXT_FLAG)
    .option(
      '--parallelism <w>',
      'with --deployment memory: number of worker pods (default: 1)',
      integerFlag(1, 1000),
    );
}

/**
 * Rejects flags that do not fit the value of --on. Some flags cannot be used with --on kubernetes, and others can only
 * be used with it.
 *
 * @param given returns whether a flag was set on the command line, as opposed to having a default value
 * @param more additional flags of this command that require --on kubernetes
 * @throws GossipError `input`
 */
export function checkKubernetesFlags(
  flags: KubernetesFlags & { readonly on: string },
  given: (flag: string) => boolean,
  more: readonly string[] = [],
): void {
  const isSet = (flag: string) => Object.hasOwn(flags, flag) && given(flag);
  if (flags.on !== 'kubernetes') {
    const wrong = [...KUBERNETES_ONLY, ...more].find(isSet);
    if (wrong !== undefined) throw inputError(`${toFlag(wrong)} requires --on kubernetes`);
    const { on, deployment } = flags;
    if (deployment === 'hosts')
      throw inputError(
        '--deployment hosts requires --on kubernetes: for hosts on this machine, replace it with --on processes',
      );
    if (deployment !== undefined && isSet('on') && (deployment === 'memory') !== (on === 'memory'))
      throw inputError(
        `--deployment ${deployment} cannot be combined with --on ${on}: remove one of them`,
      );
    return;
  }
  for (const [flag, why] of Object.entries(UNSUPPORTED_FLAGS)) {
    if (isSet(flag))
      throw inputError(`${toFlag(flag)} cannot be combined with --on kubernetes: ${why}`);
  }
}

/** Throws GossipError `input` for --keep without node services, and for a flag of hosts or workers with them. */
export function rejectMismatchedFlags(deployment: DeploymentSpec, flags: KubernetesFlags): void {
  if (!hasNodeServices(deployment)) {
    if (flags.keep !== undefined)
      throw inputError('--keep requires --deployment node-services: add that, or remove --keep');
    return;
  }
  if (Object.hasOwn(flags, 'processes'))
    throw inputError('--processes does not apply to node services: use --nodes-per-host instead');
  const wrong = ['runsAtOnce', 'parallelism'].find((flag) => Object.hasOwn(flags, flag));
  if (wrong !== undefined)
    throw inputError(
      `${toFlag(wrong)} does not apply to node services, each of which holds one node of one run: remove the flag`,
    );
}

/** Returns the deployment fields that are set by flags. */
export function deploymentFlags(flags: KubernetesFlags): DeploymentSpec {
  const { deployment, keep, parallelism, nodesPerHost } = flags;
  return {
    ...(deployment !== undefined && { deployment }),
    ...(keep !== undefined && { keep }),
    ...(parallelism !== undefined && { parallelism }),
    ...(nodesPerHost !== undefined && { nodesPerHost }),
  };
}

/**
 * Returns the deployment of a Simulation, with the flags overriding its fields. Throws GossipError `input` if the
 * simulation cannot run in that deployment.
 */
export function resolveDeployment(
  { plan, simulation }: PlannedSimulation,
  flags: KubernetesFlags,
): DeploymentSpec {
  const deployment = deploymentFor(plan.spec, {
    ...simulation.deployment,
    ...deploymentFlags(flags),
  });
  rejectMismatchedFlags(deployment, flags);
  if (hasNodeServices(deployment)) validateForNodeServices(plan);
  else if (deployment.deployment !== 'memory') {
    rejectUnsplittable(
      plan,
      'use --deployment memory without --nodes-per-host; the runs are then divided among worker pods, and --parallelism sets the number of these pods',
    );
  }
  return deployment;
}
