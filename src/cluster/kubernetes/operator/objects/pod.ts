import type { V1Container, V1EnvVar, V1PodSpec } from '@kubernetes/client-node';
import { nodeOptions } from '../../../../simulation/estimate/index.ts';
import type { Json, Metadata } from '../../api/index.ts';
import { type Component, podLabels } from './labels.ts';
import type { Making } from './making.ts';

/** The fields of a container that differ between components. */
export type ContainerParts = Pick<Json<V1Container>, 'args' | 'resources'> &
  Partial<Json<V1Container>>;

/** Annotations that tell autoscalers not to evict pods, because a run is lost with its pod. */
const UNDISTURBED = {
  'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false',
  'karpenter.sh/do-not-disrupt': 'true',
};

/** Time that pods have to terminate, in seconds. It is short, because finished runs are already stored. */
const GRACE_SECONDS = 10;
/** The user ID in the image. */
const USER = 1000;

/**
 * Returns the template of a pod with one container. It meets the restricted Pod Security Standard. Fields of the
 * Simulation's spec.pod take precedence.
 */
export function podTemplate(
  making: Making,
  component: Component,
  container: ContainerParts,
  more: Partial<Json<V1PodSpec>> = {},
): { metadata: Metadata; spec: Json<V1PodSpec> } {
  const { pod = {} } = making.deployment;
  return {
    metadata: {
      labels: { ...pod.labels, ...podLabels(making, component) },
      annotations: { ...UNDISTURBED, ...pod.annotations },
    },
    spec: {
      restartPolicy: 'Never',
      enableServiceLinks: false,
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: GRACE_SECONDS,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: USER,
        runAsGroup: USER,
        fsGroup: USER,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      ...given({
        nodeSelector: pod.nodeSelector,
        tolerations: pod.tolerations,
        priorityClassName: pod.priorityClassName,
        imagePullSecrets: pod.imagePullSecrets ?? making.pullSecrets,
      }),
      ...more,
      containers: [
        {
          name: component,
          image: making.image,
          ...given({ imagePullPolicy: making.pullPolicy }),
          terminationMessagePath: '/dev/termination-log',
          // If a process leaves no message, Kubernetes uses the last lines of its log.
          terminationMessagePolicy: 'FallbackToLogsOnError',
          securityContext: {
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            capabilities: { drop: ['ALL'] },
          },
          ...container,
          env: [...(container.env ?? []), ...heapOf(container.resources)],
        },
      ],
    },
  };
}

/** Returns the option that lets V8 use most of the container's memory. Its default is only half of it. */
function heapOf(resources: ContainerParts['resources']): Json<V1EnvVar>[] {
  const memory = resources?.limits?.memory;
  return memory === undefined ? [] : [{ name: 'NODE_OPTIONS', value: nodeOptions(memory) }];
}

/** Ephemeral storage of a container, for files in /tmp and its log, of which the kubelet keeps 50 MiB. */
const DISK = { least: '16Mi', most: '128Mi' };

/**
 * Returns the resources of a container. If the Simulation sets a resource such as cpu, our request and limit for it are left
 * out.
 */
export function resourcesOf(
  ours: { readonly requests: object; readonly limits: object },
  theirs: NonNullable<Making['deployment']['pod']>['resources'] = {},
): { requests: Record<string, string>; limits: Record<string, string> } {
  const said = { ...theirs.requests, ...theirs.limits };
  const unsaid = (figures: object) =>
    Object.fromEntries(Object.entries(figures).filter(([name]) => !Object.hasOwn(said, name)));
  return {
    requests: {
      ...unsaid({ ...ours.requests, 'ephemeral-storage': DISK.least }),
      ...theirs.requests,
    },
    limits: { ...unsaid({ ...ours.limits, 'ephemeral-storage': DISK.most }), ...theirs.limits },
  };
}

/** Returns the fields that have a value. */
function given<T extends object>(fields: T): Partial<T> {
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Partial<T>;
}
