import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { V1PodSpec } from '@kubernetes/client-node';
import { GossipError, type Message, msg, withPlace } from '../../base/errors/index.ts';
import type { DeploymentSpec } from '../../simulator/requests/index.ts';
import type { Storage } from '../../storage/index.ts';
import {
  type ApiConnection,
  DEPLOYMENT,
  execute,
  JOB,
  type Json,
  type KubeClient,
  KubernetesError,
  POD,
  type Pod,
} from '../api/index.ts';
import { LABELS, MANAGER, type SimulationStatus } from '../operator/index.ts';
import { RESTRICTED } from '../operator/objects/pod.ts';
import { storeDownload } from './store-download.ts';

/** A simulation in the cluster and its results. */
export interface StoredInCluster {
  readonly name: string;
  readonly uid: string;
  /** The location of the results, such as s3://simulations/name-0123abcd. */
  readonly results: string;
  /** The Simulation's `spec.pod`. */
  readonly pod?: DeploymentSpec['pod'];
  /** The Simulation's `status.runner`. */
  readonly runner: NonNullable<SimulationStatus['runner']>;
}

export interface FetchOptions {
  readonly connection: ApiConnection;
  readonly cluster: KubeClient;
  readonly namespace: string;
  readonly signal: AbortSignal;
  readonly notice: (text: Message) => void;
}

/** How long to wait for the download pod to start, in milliseconds. */
const POD_START_TIMEOUT_MS = 300_000;
const POLL_INTERVAL_MS = 200;
/** Number of download attempts, since connections can break. */
const ATTEMPTS = 3;

/**
 * Downloads the results of simulations. A temporary pod in the cluster has access to the storage. It packs the results
 * and streams them through the API server. Existing files are not overwritten. The pod is deleted afterward. If
 * deleting the pod fails, Kubernetes deletes it together with the Simulations.
 */
export async function fetchResults(
  sources: readonly StoredInCluster[],
  storage: Storage,
  options: FetchOptions,
): Promise<void> {
  const { cluster, namespace, signal } = options;
  const pod = `gossip-fetch-${randomBytes(4).toString('hex')}`;
  const template = await resolvePodTemplate(sources, cluster, namespace, signal);
  const folder = await mkdtemp(join(tmpdir(), 'gossip-fetch-'));
  try {
    await cluster.create(POD, fetchPod(pod, namespace, sources, template), { signal });
    await waitUntilRunning(pod, options);
    for (const { results } of sources) {
      const file = join(folder, 'results.tar.gz');
      await download(results, pod, file, options);
      await storeDownload(file, storage, options);
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
    const remove = cluster.delete(POD, { name: pod, namespace }, { gracePeriodSeconds: 0 });
    // If this request fails, the pod is still deleted later, together with its Simulation.
    await remove.catch(() => {});
  }
}

async function waitUntilRunning(
  name: string,
  { cluster, namespace, signal }: FetchOptions,
): Promise<void> {
  for (const end = performance.now() + POD_START_TIMEOUT_MS; ; ) {
    const pod = await cluster.get(POD, { name, namespace }, { signal });
    const { phase = 'Pending' } = pod?.status ?? {};
    if (phase === 'Running') return;
    const problem = pod === null ? 'it was deleted' : describePodProblem(pod);
    if (pod === null || phase !== 'Pending' || performance.now() > end) {
      throw new GossipError(
        'failed',
        `the download pod ${name} in the namespace ${namespace} did not start: ${problem ?? `it is ${phase}`}; run the same command to try again`,
      );
    }
    await sleep(POLL_INTERVAL_MS, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}

async function download(
  results: string,
  pod: string,
  file: string,
  { connection, namespace, signal, notice }: FetchOptions,
): Promise<void> {
  const command = [...PROGRAM, 'results', 'export', results, '--output', '-'];
  const container = { namespace, pod, container: 'fetch' };
  for (let attempt = 1; ; attempt++) {
    try {
      return await execute(connection, container, command, createWriteStream(file), signal);
    } catch (error) {
      signal.throwIfAborted();
      const isTemporary = error instanceof GossipError && error.code === 'failed';
      if (!isTemporary || attempt === ATTEMPTS) throw error;
      notice(msg`${withPlace(error)}; retrying`);
    }
  }
}

/** The ENTRYPOINT of the image. */
const PROGRAM: readonly string[] = ['node', '/gossip/bin/gossip.js'];
/**
 * The pod's main command. It only sleeps, because the downloads are separate commands that are run through the
 * Kubernetes exec API. It exits after an hour in case the pod is never deleted.
 */
const SLEEP = ['node', '-e', 'setTimeout(() => {}, 3_600_000)'];
const MAX_LIFETIME_SECONDS = 3600;

/**
 * The fields that the download pod copies from existing pods: the image, the environment and the scheduling
 * constraints.
 */
type Template = Pick<
  Json<V1PodSpec>,
  'nodeSelector' | 'tolerations' | 'priorityClassName' | 'imagePullSecrets'
> &
  Pick<Json<V1PodSpec>['containers'][number], 'image' | 'imagePullPolicy' | 'envFrom'>;

/**
 * Returns the template for the download pod, copied from a Job of one of these simulations. If the Jobs are gone, the
 * template is assembled from the first Simulation and the operator's Deployment.
 */
export async function resolvePodTemplate(
  simulations: readonly Pick<StoredInCluster, 'uid' | 'pod' | 'runner'>[],
  cluster: KubeClient,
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
    if (owned && pod !== undefined && container !== undefined)
      return pickTemplateFields(pod, container);
  }
  const [{ pod = {}, runner }] = simulations;
  const operator = await findOperator(cluster, namespace, signal);
  // Prefer the operator's image: after an upgrade, the image that the runner used may be gone from the registry.
  const source = operator ?? runner;
  return pickTemplateFields(
    { ...pod, imagePullSecrets: pod.imagePullSecrets ?? source.imagePullSecrets },
    { ...source, envFrom: [{ secretRef: { name: runner.storageSecret } }] },
  );
}

/** Returns the image that the operator currently gives its runners, or undefined if the user can see no operator. */
async function findOperator(
  cluster: KubeClient,
  namespace: string,
  signal: AbortSignal,
): Promise<Template | undefined> {
  const labels = { [LABELS.name]: 'gossip', [LABELS.component]: 'operator' };
  for (const where of [namespace, null]) {
    const found = await cluster.list(DEPLOYMENT, where, { labels, signal }).catch((error) => {
      // The gossip-user Role grants access only within the namespace, so a 403 is expected.
      if (error instanceof KubernetesError && error.status === 403) return null;
      throw error;
    });
    const pod = found?.items[0]?.spec?.template.spec;
    if (pod === undefined) continue;
    const container = pod.containers.find(({ name }) => name === 'operator') ?? pod.containers[0];
    const words = (container.args ?? []).flatMap((argument) => argument.split('='));
    return {
      image: words.includes('--image') ? words[words.lastIndexOf('--image') + 1] : container.image,
      imagePullPolicy: container.imagePullPolicy,
      imagePullSecrets: pod.imagePullSecrets,
    };
  }
  return undefined;
}

function pickTemplateFields(
  { nodeSelector, tolerations, priorityClassName, imagePullSecrets }: Template,
  { image, imagePullPolicy, envFrom }: Template,
): Template {
  return {
    nodeSelector,
    tolerations,
    priorityClassName,
    imagePullSecrets,
    image,
    imagePullPolicy,
    envFrom,
  };
}

/**
 * Returns the download pod. The pod stays idle, and results are packed by commands that are run in it through the
 * Kubernetes exec API. The Simulations own the pod, so it is deleted with them.
 */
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
        apiVersion: 'gossip.io/v1',
        kind: 'Simulation',
        name,
        uid,
      })),
    },
    spec: {
      restartPolicy: 'Never',
      activeDeadlineSeconds: MAX_LIFETIME_SECONDS,
      enableServiceLinks: false,
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: 0,
      securityContext: RESTRICTED.pod,
      ...where,
      containers: [
        {
          name: 'fetch',
          image,
          imagePullPolicy,
          command: SLEEP,
          envFrom,
          resources: {
            requests: { cpu: '100m', memory: '128Mi', 'ephemeral-storage': '16Mi' },
            limits: { cpu: '1', memory: '1Gi', 'ephemeral-storage': '128Mi' },
          },
          securityContext: RESTRICTED.container,
        },
      ],
    },
  };
}

/** Returns Kubernetes' explanation of why a pod is not running, or null if the pod's status gives none. */
export function describePodProblem({ status = {} }: Pod): string | null {
  const states = status.containerStatuses?.map(({ state }) => state) ?? [];
  const container = states
    .map((state) => state?.waiting ?? state?.terminated)
    .find((state) => state !== undefined);
  const condition = status.conditions?.find(
    ({ status, message }) => status === 'False' && message !== undefined,
  );
  const { reason, message } = [container, condition, status].find(
    (candidate) => candidate?.message !== undefined || candidate?.reason !== undefined,
  ) ?? { reason: undefined, message: undefined };
  return [reason, message].filter((part) => part !== undefined).join(': ') || null;
}
