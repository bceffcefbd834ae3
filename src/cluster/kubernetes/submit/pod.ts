import type { V1PodSpec } from '@kubernetes/client-node';
import { inputError } from '../../../base/errors/index.ts';
import { type Cluster, DEPLOYMENT, JOB, type Json, type Pod } from '../api/index.ts';
import { LABELS, MANAGER } from '../operator/index.ts';

/** The ENTRYPOINT of the image. */
export const PROGRAM: readonly string[] = ['node', '/gossip/bin/gossip.js'];
/** The pod waits for requests. It exits after an hour, in case nobody deletes it. */
const SLEEP = ['node', '-e', 'setTimeout(() => {}, 3_600_000)'];
const LONGEST_LIFE_SECONDS = 3600;
/** The Secret with the settings of the storage. */
const STORAGE_SECRET = 'gossip-storage';
const USER = 1000;

/** Fields that the pod copies from existing pods: the image, its environment, and where it may be scheduled. */
export type Template = Pick<
  Json<V1PodSpec>,
  'nodeSelector' | 'tolerations' | 'priorityClassName' | 'imagePullSecrets'
> &
  Pick<Json<V1PodSpec>['containers'][number], 'image' | 'imagePullPolicy' | 'envFrom'>;

/**
 * Returns the template from a Job of one of these simulations, or else from the operator's Deployment.
 *
 * @throws GossipError `input` if there is neither
 */
export async function templateOf(
  simulations: readonly { readonly uid: string }[],
  cluster: Cluster,
  namespace: string,
  signal: AbortSignal,
): Promise<Template> {
  const labels = { [LABELS.managedBy]: MANAGER };
  const jobs = await cluster.list(JOB, namespace, { labels, signal });
  const uids = simulations.map(({ uid }) => uid);
  for (const { metadata, spec } of jobs.items) {
    const owned = metadata?.ownerReferences?.some(({ uid }) => uids.includes(uid)) ?? false;
    const pod = spec?.template.spec;
    const container = pod?.containers.find(({ envFrom = [] }) => envFrom.length > 0);
    if (owned && pod !== undefined && container !== undefined) return taken(pod, container);
  }
  const operator = { [LABELS.name]: 'gossip', [LABELS.component]: 'operator' };
  for (const where of [namespace, null]) {
    const { items } = await cluster.list(DEPLOYMENT, where, { labels: operator, signal });
    const pod = items[0]?.spec?.template.spec;
    if (pod !== undefined) return taken(pod, pod.containers[0]);
  }
  throw inputError(
    `cannot find the gossip image to download the results with: there is neither a Job in ${namespace} nor a Deployment of the operator`,
  );
}

function taken(
  { nodeSelector, tolerations, priorityClassName, imagePullSecrets }: Json<V1PodSpec>,
  { image, imagePullPolicy, envFrom }: Json<V1PodSpec>['containers'][number],
): Template {
  return {
    ...{ nodeSelector, tolerations, priorityClassName, imagePullSecrets },
    ...{ image, imagePullPolicy, envFrom },
  };
}

/** Returns a pod that waits for requests to pack results. It is deleted with the Simulations. */
export function fetchPod(
  name: string,
  namespace: string,
  simulations: readonly { readonly name: string; readonly uid: string }[],
  { image, imagePullPolicy, envFrom, ...where }: Template,
): Pod {
  return {
    metadata: {
      name,
      namespace,
      labels: { [LABELS.name]: 'gossip', [LABELS.component]: 'fetch' },
      ownerReferences: simulations.map(({ name, uid }) => ({
        ...{ apiVersion: 'gossip.io/v1', kind: 'Simulation', name, uid },
      })),
    },
    spec: {
      restartPolicy: 'Never',
      activeDeadlineSeconds: LONGEST_LIFE_SECONDS,
      enableServiceLinks: false,
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: 0,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: USER,
        runAsGroup: USER,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      ...where,
      containers: [
        {
          name: 'fetch',
          image,
          imagePullPolicy,
          command: SLEEP,
          envFrom: envFrom ?? [{ secretRef: { name: STORAGE_SECRET } }],
          resources: {
            requests: { cpu: '100m', memory: '128Mi', 'ephemeral-storage': '16Mi' },
            limits: { cpu: '1', memory: '1Gi', 'ephemeral-storage': '128Mi' },
          },
          securityContext: {
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            capabilities: { drop: ['ALL'] },
          },
        },
      ],
    },
  };
}

/** Returns why a pod does not run, in the words of Kubernetes, or null if its status has no reason. */
export function troubleOf({ status = {} }: Pod): string | null {
  const states = status.containerStatuses?.map(({ state }) => state) ?? [];
  const container = states
    .map((state) => state?.waiting ?? state?.terminated)
    .find((state) => state !== undefined);
  const condition = status.conditions?.find(
    ({ status, message }) => status === 'False' && message !== undefined,
  );
  const { reason, message } = [container, condition, status].find(
    (said) => said?.message !== undefined || said?.reason !== undefined,
  ) ?? { reason: undefined, message: undefined };
  return [reason, message].filter((part) => part !== undefined).join(': ') || null;
}
