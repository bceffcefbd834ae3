import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { unpackSimulation } from '../../../analysis/results/archive/index.ts';
import { GossipError } from '../../../base/errors/index.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import { type Cluster, type Connection, execute, POD } from '../api/index.ts';
import { fetchPod, PROGRAM, templateOf, troubleOf } from './pod.ts';

/** A simulation in the cluster and its results. */
export interface Source {
  readonly name: string;
  readonly uid: string;
  /** The place of its results, such as s3://simulations/name-0123abcd. */
  readonly results: string;
}

export interface Fetching {
  readonly connection: Pick<Connection, 'kubeConfig' | 'server'>;
  readonly cluster: Cluster;
  readonly namespace: string;
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
}

/** Maximum time until the pod runs, in milliseconds. */
const DEADLINE = 300_000;
const LOOK_EVERY = 200;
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
  sources: readonly Source[],
  storage: Storage,
  fetching: Fetching,
): Promise<void> {
  const { cluster, namespace, signal } = fetching;
  const pod = `gossip-fetch-${randomBytes(4).toString('hex')}`;
  const template = await templateOf(sources, cluster, namespace, signal);
  const folder = await mkdtemp(join(tmpdir(), 'gossip-fetch-'));
  try {
    await cluster.create(POD, fetchPod(pod, namespace, sources, template), { signal });
    await waitUntilRunning(pod, fetching);
    for (const { results } of sources) {
      const file = join(folder, 'results.tar.gz');
      await download(results, pod, file, fetching);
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
  { cluster, namespace, signal }: Fetching,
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
    await sleep(LOOK_EVERY, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}

async function download(
  results: string,
  pod: string,
  file: string,
  { connection, namespace, signal, notice }: Fetching,
): Promise<void> {
  const command = [...PROGRAM, 'results', 'export', results, '--output', '-'];
  const container = { namespace, pod, container: 'fetch' };
  for (let attempt = 1; ; attempt++) {
    try {
      return await execute(connection, container, command, createWriteStream(file), signal);
    } catch (error) {
      signal.throwIfAborted();
      const passing = error instanceof GossipError && error.code === 'failed';
      if (!passing || attempt === ATTEMPTS) throw error;
      notice(`${error.message}; retrying`);
    }
  }
}
