import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { V1PodSpec } from '@kubernetes/client-node';
import { unpackSimulation } from '../../../analysis/results/archive/index.ts';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import type { DeploymentSpec } from '../../../simulation/plan/index.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import {
  type ApiConnection,
  type Cluster,
  DEPLOYMENT,
  execute,
  JOB,
  type Json,
  KubernetesError,
  POD,
  type Pod,
} from '../api/index.ts';
import { LABELS, MANAGER, type SimulationStatus } from '../operator/index.ts';
import { RESTRICTED } from '../operator/objects/pod.ts';

/** A simulation in the cluster and its results. */
export interface StoredInCluster {
  readonly name: string;
  readonly uid: string;
  /** The place of its results, such as s3://simulations/name-0123abcd. */
  readonly results: string;
  /** Its spec.pod. */
  readonly pod?: DeploymentSpec['pod'];
  /** Its status.runner, which older operators did not write. */
  readonly runner?: SimulationStatus['runner'];
}

export interface FetchOptions {
  readonly connection: ApiConnection;
  readonly cluster: Cluster;
  readonly namespace: string;
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
}

/** Maximum time until the pod runs, in milliseconds. */
const DEADLINE = 300_000;
const POLL = 200;
/** Number of download attempts, since connections can break. */
const ATTEMPTS = 3;
/** The results come from the user's own cluster, so their size has no limit. */
const NO_LIMIT = Number.POSITIVE_INFINITY;

/**
 * Downloads the results of simulations. A pod in the cluster, which can reach the storage, packs them and sends them
 * through the API server. Existing files are not overwritten. The pod is deleted at the end, or at the latest with the
 * Simulations.
 */
export async function fetchResults(
  sources: readonly StoredInCluster[],
  storage: Storage,
  options: FetchOptions,
): Promise<void> {
  const { cluster, namespace, signal } = options;
  const pod = `gossip-fetch-${randomBytes(4).toString('hex')}`;
  const template = await templateOf(sources, cluster, namespace, signal);
  const folder = await mkdtemp(join(tmpdir(), 'gossip-fetch-'));
  try {
    await cluster.create(POD, fetchPod(pod, namespace, sources, template), { signal });
    await waitUntilRunning(pod, options);
    for (const { results } of sources) {
      const file = join(folder, 'results.tar.gz');
      await download(results, pod, file, options);
      await unpackSimulation(file, storage, NO_LIMIT, signal);
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
    const remove = cluster.delete(POD, { name: pod, namespace }, { gracePeriodSeconds: 0 });
    // If this fails, the pod is still deleted with its Simulation.
    await remove.catch(() => {});
  }
}

async function waitUntilRunning(
  name: string,
  { cluster, namespace, signal }: FetchOptions,
): Promise<void> {
  for (const end = performance.now() + DEADLINE; ; ) {
    const pod = await cluster.get(POD, { name, namespace }, { signal });
    const { phase = 'Pending' } = pod?.status ?? {};
    if (phase === 'Running') return;
    const trouble = pod === null ? 'it was deleted' : troubleOf(pod);
    if (pod === null || phase !== 'Pending' || performance.now() > end) {
      throw new GossipError(
        'failed',
        `the pod ${name} in ${namespace}, which downloads the results, does not start: ${trouble ?? `it is ${phase}`}; run the same command to try again`,
      );
    }
    await sleep(POLL, undefined, { signal }).catch(() => signal.throwIfAborted());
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
      notice(`${error.message}; retrying`);
    }
  }
}

/** The ENTRYPOINT of the image. */
const PROGRAM: readonly string[] = ['node', '/gossip/bin/gossip.js'];
/** The pod waits for requests. It exits after an hour, in case nobody deletes it. */
const SLEEP = ['node', '-e', 'setTimeout(() => {}, 3_600_000)'];
const LONGEST_LIFE_SECONDS = 3600;
/** The default of the operator's --storage-secret. */
const STORAGE_SECRET = 'gossip-storage';

/** Fields that the pod copies from existing pods: the image, its environment, and where it may be scheduled. */
type Template = Pick<
  Json<V1PodSpec>,
  'nodeSelector' | 'tolerations' | 'priorityClassName' | 'imagePullSecrets'
> &
  Pick<Json<V1PodSpec>['containers'][number], 'image' | 'imagePullPolicy' | 'envFrom'>;

/**
 * Returns the template from a Job of one of these simulations. Once the Jobs are gone, it is put together from the first
 * Simulation and the operator's Deployment.
 *
 * @throws GossipError `input` if none of these names an image
 */
export async function templateOf(
  simulations: readonly Pick<StoredInCluster, 'uid' | 'pod' | 'runner'>[],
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
  const [{ pod = {}, runner }] = simulations;
  const operator = await findOperator(cluster, namespace, signal);
  // After an upgrade, the runner's image may be gone from the registry.
  const source = operator ?? runner;
  if (source === undefined) {
    throw inputError(
      `cannot find the gossip image to download the results with: there is neither a Job in ${namespace} nor a Deployment of the operator that you may list; read them from the storage with gossip results export (docs/operate/kubernetes/use.md)`,
    );
  }
  const { storageSecret } = runner ?? source;
  return taken(
    { ...pod, imagePullSecrets: pod.imagePullSecrets ?? source.imagePullSecrets },
    { ...source, envFrom: [{ secretRef: { name: storageSecret } }] },
  );
}

/** Returns what the operator gives its runners now; undefined if the user can see no operator. */
async function findOperator(
  cluster: Cluster,
  namespace: string,
  signal: AbortSignal,
): Promise<SimulationStatus['runner']> {
  const labels = { [LABELS.name]: 'gossip', [LABELS.component]: 'operator' };
  for (const where of [namespace, null]) {
    const found = await cluster.list(DEPLOYMENT, where, { labels, signal }).catch((error) => {
      // The Role gossip-user ends at the namespace.
      if (error instanceof KubernetesError && error.status === 403) return null;
      throw error;
    });
    const pod = found?.items[0]?.spec?.template.spec;
    if (pod === undefined) continue;
    const own = pod.containers.find(({ name }) => name === 'operator') ?? pod.containers[0];
    const words = (own.args ?? []).flatMap((argument) => argument.split('='));
    const flag = (name: string) =>
      words.includes(name) ? words[words.lastIndexOf(name) + 1] : undefined;
    return {
      image: flag('--image') ?? own.image ?? '',
      imagePullPolicy: own.imagePullPolicy,
      imagePullSecrets: pod.imagePullSecrets,
      storageSecret: flag('--storage-secret') ?? STORAGE_SECRET,
    };
  }
  return undefined;
}

function taken(
  { nodeSelector, tolerations, priorityClassName, imagePullSecrets }: Template,
  { image, imagePullPolicy, envFrom }: Template,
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
