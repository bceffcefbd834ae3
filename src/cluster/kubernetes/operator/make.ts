import { randomBytes } from 'node:crypto';
import { type Cluster, JOB, type Job, NETWORK_POLICY, SECRET, SERVICE } from '../api/index.ts';
import { certificatesFor } from './certificates.ts';
import { ASKED_ANNOTATION, namesOf } from './names.ts';
import {
  hostsJob,
  hostsService,
  isEncrypted,
  type Making,
  networkPolicy,
  onHosts,
  runnerJob,
  secretOf,
  workersJob,
} from './objects/index.ts';
import type { Decision, Removal, SeenSimulation } from './observation.ts';

const TOKEN_BYTES = 32;

/**
 * Creates the objects that play a graph. Existing Secrets and Jobs are kept, because a Secret and the pods of a Job are
 * immutable. The runner is created last, so that it finds all others, and only after Kueue has admitted its hosts.
 */
export async function make(
  cluster: Cluster,
  making: Making,
  there: readonly Job[],
  signal: AbortSignal,
): Promise<void> {
  const policy = await cluster.apply(NETWORK_POLICY, networkPolicy(making), { signal });
  const token = randomBytes(TOKEN_BYTES).toString('base64url');
  const certificates = isEncrypted(making) ? await certificatesFor(making) : null;
  await cluster.create(SECRET, secretOf(making, policy, { token, certificates }), { signal });
  const hosted = onHosts(making.deployment);
  if (hosted) await cluster.apply(SERVICE, hostsService(making), { signal });
  for (const job of hosted ? [hostsJob(making), runnerJob(making)] : [workersJob(making)]) {
    const found = there.find(({ metadata }) => metadata?.name === job.metadata?.name);
    // An apply would suspend a Job again that Kueue has just admitted.
    const { spec } = found ?? (await cluster.create(JOB, job, { signal })) ?? job;
    if (spec?.suspend) return;
  }
}

/** Lets a Job run more pods at once. Does nothing if the Job has changed meanwhile, because this triggers another look. */
export async function widen(
  cluster: Cluster,
  { job, parallelism }: NonNullable<Decision['widen']>,
  signal: AbortSignal,
): Promise<void> {
  const { name = '', namespace, uid, resourceVersion } = job.metadata ?? {};
  await cluster.patch(
    JOB,
    { name, namespace, uid, resourceVersion },
    {
      metadata: { annotations: { [ASKED_ANNOTATION]: new Date().toISOString() } },
      spec: { parallelism },
    },
    { signal },
  );
}

/** Deletes objects of a graph. A Job exists until its pods are gone, so old and new pods never run at once. */
export async function remove(
  cluster: Cluster,
  simulation: SeenSimulation,
  { graph, hosts, runner, policy }: Removal,
  signal: AbortSignal,
): Promise<void> {
  const { namespace } = simulation;
  const names = namesOf(simulation, graph);
  if (policy) await cluster.delete(NETWORK_POLICY, { namespace, name: names.hosts }, { signal });
  if (hosts) await cluster.delete(SERVICE, { namespace, name: names.hosts }, { signal });
  const jobs = [...(runner ? [names.runner] : []), ...(hosts ? [names.hosts] : [])];
  for (const name of jobs) {
    await cluster.delete(JOB, { namespace, name }, { propagation: 'Foreground', signal });
  }
}
