import type {
  V1Container,
  V1EnvVar,
  V1JobSpec,
  V1PodFailurePolicyRule,
  V1PodSpec,
  V1Volume,
  V1VolumeMount,
} from '@kubernetes/client-node';
import { nodeOptions } from '../../../simulator/estimate/index.ts';
import { MODULE_FOLDER } from '../../../simulator/requests/deployment.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import type { Job, Json, Metadata } from '../../api/index.ts';
import { findQueueName } from '../names.ts';
import { type Blueprint, type Component, jobMetadata, podLabels } from './blueprint.ts';

/** The container fields that differ between hosts, runners and workers. */
export type ContainerParts = Pick<Json<V1Container>, 'args' | 'resources'> &
  Partial<Json<V1Container>>;

/** Annotations that tell autoscalers not to evict pods, because evicting a pod loses the run in progress. */
const NO_EVICTION_ANNOTATIONS = {
  'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false',
  'karpenter.sh/do-not-disrupt': 'true',
};

/** Time that pods have to terminate, in seconds. It is short, because finished runs are already stored. */
const GRACE_SECONDS = 10;

/**
 * Pod and container security contexts that meet the restricted Pod Security Standard. They specify no user or group ID,
 * because OpenShift assigns the IDs itself and rejects pods that ask for different IDs. Other clusters use the image's
 * user and group.
 */
export const RESTRICTED = {
  pod: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
  container: {
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ['ALL'] },
  },
};

/**
 * Returns the template of a pod with one container. The pod meets the restricted Pod Security Standard. Settings in the
 * Simulation's `spec.pod` override the defaults.
 */
export function podTemplate(
  blueprint: Blueprint,
  component: Component,
  container: ContainerParts,
  more: Partial<Json<V1PodSpec>> = {},
): { metadata: Metadata; spec: Json<V1PodSpec> } {
  const { pod = {} } = blueprint.deployment;
  return {
    metadata: {
      labels: { ...pod.labels, ...podLabels(blueprint, component) },
      annotations: { ...NO_EVICTION_ANNOTATIONS, ...pod.annotations },
    },
    spec: {
      restartPolicy: 'Never',
      enableServiceLinks: false,
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: GRACE_SECONDS,
      securityContext: RESTRICTED.pod,
      ...omitUndefined({
        nodeSelector: pod.nodeSelector,
        tolerations: pod.tolerations,
        priorityClassName: pod.priorityClassName,
        imagePullSecrets: pod.imagePullSecrets ?? blueprint.pullSecrets,
      }),
      ...more,
      containers: [
        {
          name: component,
          image: blueprint.image,
          ...omitUndefined({ imagePullPolicy: blueprint.pullPolicy }),
          terminationMessagePath: '/dev/termination-log',
          // If a process leaves no message, Kubernetes uses the last lines of its log.
          terminationMessagePolicy: 'FallbackToLogsOnError',
          securityContext: RESTRICTED.container,
          ...container,
          env: [...(container.env ?? []), ...createHeapEnv(container.resources)],
        },
      ],
    },
  };
}

/** Returns the NODE_OPTIONS variable that lets V8 use most of the container's memory. By default, V8 uses only half. */
function createHeapEnv(resources: ContainerParts['resources']): Json<V1EnvVar>[] {
  const memory = resources?.limits?.memory;
  return memory === undefined ? [] : [{ name: 'NODE_OPTIONS', value: nodeOptions(memory) }];
}

/**
 * The request (`least`) and limit (`most`) for a container's ephemeral storage. This storage holds the files in /tmp
 * and the container's log. The kubelet keeps up to 50 MiB of the log.
 */
const DISK = { least: '16Mi', most: '128Mi' };

/**
 * Merges a container's default resources with those that the Simulation specifies. If the Simulation sets either a
 * request or a limit for a resource such as cpu, neither the default request nor the default limit for that resource is
 * used.
 */
export function mergeResources(
  defaults: { readonly requests: object; readonly limits: object },
  overrides: NonNullable<Blueprint['deployment']['pod']>['resources'] = {},
): { requests: Record<string, string>; limits: Record<string, string> } {
  const overridden = { ...overrides.requests, ...overrides.limits };
  const omitOverridden = (quantities: object) =>
    Object.fromEntries(
      Object.entries(quantities).filter(([name]) => !Object.hasOwn(overridden, name)),
    );
  return {
    requests: {
      ...omitOverridden({ ...defaults.requests, 'ephemeral-storage': DISK.least }),
      ...overrides.requests,
    },
    limits: {
      ...omitOverridden({ ...defaults.limits, 'ephemeral-storage': DISK.most }),
      ...overrides.limits,
    },
  };
}

function omitUndefined<T extends object>(fields: T): Partial<T> {
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Partial<T>;
}

/**
 * The spec fields that name ConfigMaps with custom code. Each field name is also used as the name of a volume and of a
 * flag.
 */
const FIELDS = ['strategies', 'protocols'] as const;

/** Returns the folder in which pods find the custom code of a field. */
export function mountPathOf(field: (typeof FIELDS)[number]): string {
  return `/etc/gossip-${field}`;
}

/** What a pod needs to run the custom code of its Simulation. */
export interface CustomCodeParts {
  /** The flags that allow the pod's program to run the custom code. */
  readonly args: string[];
  readonly volumeMounts: Json<V1VolumeMount>[];
  readonly volumes: Json<V1Volume>[];
}

/**
 * Returns the flags, volumes and mounts for a Simulation's custom code. The lists are empty if it has no custom code.
 */
export function customCodeParts(deployment: DeploymentSpec): CustomCodeParts {
  const named = FIELDS.filter((field) => deployment[field] !== undefined);
  return {
    args: [
      ...named.flatMap((field) => [`--${field}`, mountPathOf(field)]),
      ...(deployment.moduleSha256 === undefined ? [] : ['--protocols', MODULE_FOLDER]),
    ],
    volumeMounts: named.map((name) => ({ name, mountPath: mountPathOf(name), readOnly: true })),
    volumes: named.map((name) => ({ name, configMap: { name: deployment[name] } })),
  };
}

/** The exit code after SIGTERM: 128 + 15. */
export const TERMINATED = 143;
/** The exit code of a runner with invalid input. */
const BAD_INPUT = 2;

/**
 * Pod failure rules that keep disruptions (an eviction, a drained machine, a deleted pod) from counting against a Job's
 * retries.
 */
export const IGNORE_DISRUPTIONS: readonly Json<V1PodFailurePolicyRule>[] = [
  { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
  { action: 'Ignore', onExitCodes: { operator: 'In', values: [TERMINATED] } },
];

/** The pod failure rule that fails a Job immediately on invalid input, because a retry would fail the same way. */
export const FAIL_ON_BAD_INPUT: Json<V1PodFailurePolicyRule> = {
  action: 'FailJob',
  onExitCodes: { operator: 'In', values: [BAD_INPUT] },
};

/** Builds a Job that the Simulation owns. If the Simulation is in a Kueue queue, the Job joins the same queue. */
export function buildJob(blueprint: Blueprint, name: string, spec: Json<V1JobSpec>): Job {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: jobMetadata(blueprint, name),
    spec: {
      // Replace a pod only after it has terminated, so that two pods never act as the same host.
      podReplacementPolicy: 'Failed',
      ...spec,
      // Kueue admits all pods of a Job (its `parallelism`) at the same time, so request all pods at once instead of
      // starting them in waves.
      ...(findQueueName(blueprint.kueue) !== null && {
        suspend: true,
        parallelism: spec.completions,
      }),
    },
  };
}
