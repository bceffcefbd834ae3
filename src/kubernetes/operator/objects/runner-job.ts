import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import type { Job } from '../../api/index.ts';
import { PROGRESS_PORT, RUNNER_HOSTNAME } from '../names.ts';
import { type Blueprint, type Component, countPods, namesFor } from './blueprint.ts';
import {
  buildJob,
  type ContainerParts,
  customCodeParts,
  FAIL_ON_BAD_INPUT,
  IGNORE_DISRUPTIONS,
  mergeResources,
  podTemplate,
} from './pod.ts';
import { credentialFiles, encryptionFlags } from './secret.ts';

/** How many times a runner or worker may fail. Each replacement pod resumes where its predecessor stopped. */
const RETRIES = 6;

/**
 * Returns the Job of the runner, which controls the hosts of a graph. This Job bypasses Kueue. Otherwise, the runner
 * could be stuck in the queue while the hosts were already occupying cluster resources.
 */
export function runnerJob(blueprint: Blueprint): Job {
  return buildJob({ ...blueprint, kueue: {} }, namesFor(blueprint).runner, {
    completions: 1,
    parallelism: 1,
    backoffLimit: RETRIES,
    podFailurePolicy: { rules: [FAIL_ON_BAD_INPUT, ...IGNORE_DISRUPTIONS] },
    template: executorPodTemplate(blueprint, 'runner', mergeResources(blueprint.runnerResources)),
  });
}

/** Returns the Job of the workers (deployment: memory), which share the runs of all graphs. */
export function workersJob(blueprint: Blueprint): Job {
  const workers = countPods(blueprint.deployment, 0);
  const resources = mergeResources(blueprint.resources, blueprint.deployment.pod?.resources);
  return buildJob(blueprint, namesFor(blueprint).hosts, {
    completionMode: 'Indexed',
    completions: workers,
    parallelism: workers,
    backoffLimitPerIndex: RETRIES,
    maxFailedIndexes: 0,
    // A worker exits successfully only when all runs of the whole Simulation are finished, so one successful worker
    // completes the Job. Waiting for the other workers is unsafe, because they may hang.
    successPolicy: { rules: [{ succeededCount: 1 }] },
    podFailurePolicy: { rules: [FAIL_ON_BAD_INPUT, ...IGNORE_DISRUPTIONS] },
    template: executorPodTemplate(blueprint, 'worker', resources),
  });
}

/** The ServiceAccount of runners and workers. It can only `get` Graphs. */
const ACCOUNT = 'gossip-runner';

const ASSIGNMENT = '/etc/gossip';
const TERMINATION_LOG = '/dev/termination-log';

/** Returns the pod template of a runner or worker, which executes an assignment. */
function executorPodTemplate(
  blueprint: Blueprint,
  component: Component,
  resources: ContainerParts['resources'],
) {
  const { secret, hosts } = namesFor(blueprint);
  const code = customCodeParts(blueprint.deployment);
  const container = {
    args: [
      'runner',
      '--assignment',
      `${ASSIGNMENT}/assignment.json`,
      ...encryptionFlags(blueprint, ASSIGNMENT),
      ...code.args,
    ],
    env: [
      { name: 'GOSSIP_TOKEN', valueFrom: { secretKeyRef: { name: secret, key: 'token' } } },
      { name: 'GOSSIP_TERMINATION_LOG', value: TERMINATION_LOG },
      // Pass the pod name because it is unique, unlike the hostname, which a pod shares with its replacement.
      { name: 'GOSSIP_POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ...Object.entries(blueprint.environment ?? {}).map(([name, value]) => ({ name, value })),
    ],
    envFrom: [{ secretRef: { name: blueprint.storageSecret } }],
    ports: [{ name: 'progress', containerPort: PROGRESS_PORT }],
    resources,
    volumeMounts: [
      { name: 'assignment', mountPath: ASSIGNMENT, readOnly: true },
      { name: 'tmp', mountPath: '/tmp' },
      ...code.volumeMounts,
    ],
  };
  return podTemplate(blueprint, component, container, {
    ...(hasNodeServices(blueprint.deployment) && { hostname: RUNNER_HOSTNAME, subdomain: hosts }),
    serviceAccountName: ACCOUNT,
    automountServiceAccountToken: true,
    volumes: [
      {
        name: 'assignment',
        secret: {
          secretName: secret,
          items: [
            { key: 'assignment.json', path: 'assignment.json' },
            ...credentialFiles(blueprint, 'runner'),
          ],
        },
      },
      { name: 'tmp', emptyDir: { sizeLimit: '64Mi' } },
      ...code.volumes,
    ],
  });
}
