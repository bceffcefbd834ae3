import { randomBytes } from 'node:crypto';
import type { Certificates } from '../../../server/tls/credentials.ts';
import { estimatePods, keepsObjects, namedViews } from '../../../simulator/estimate/index.ts';
import {
  JOB,
  type Job,
  type KubeClient,
  NETWORK_POLICY,
  SECRET,
  SERVICE,
} from '../../api/index.ts';
import { readClusterDomain } from '../../runner-pod/dns.ts';
import { createObjectNames, REQUESTED_ANNOTATION } from '../names.ts';
import type { Decision, Removal } from '../observation.ts';
import type { OperatorSettings } from '../settings.ts';
import { defaultRedrawOf, type ParsedSimulation, resolveMeasurement } from '../simulation.ts';
import type { AcceptedStatus } from '../status.ts';
import {
  type AcceptedGraph,
  type Blueprint,
  estimateEdgeCount,
  namesFor,
  onHosts,
  resolveDeployment,
} from './blueprint.ts';
import { hostsJob } from './hosts-job.ts';
import { hostsService, networkPolicy } from './network.ts';
import { runnerJob, workersJob } from './runner-job.ts';
import { buildSecret, isEncrypted } from './secret.ts';

/** Creates the blueprint for the objects of a graph. Returns null if the spec is invalid. */
export function createBlueprint(
  simulation: ParsedSimulation,
  status: AcceptedStatus,
  graph: number,
  settings: OperatorSettings,
): Blueprint | null {
  const { name, namespace, uid, kueue, tableFiles, requested } = simulation;
  if (typeof requested === 'string') return null;
  const { spec } = requested;
  const { seed, startTime, accepted } = status;
  const deployment = resolveDeployment(requested, status);
  const assignedGraphs = onHosts(deployment) ? [accepted[graph]] : accepted;
  const { host, runner } = estimatePods(largest(assignedGraphs), deployment, {
    isLive: spec.live === true,
    keepsObjects: keepsObjects(spec),
    views: namedViews(spec),
  });
  return {
    ...settings,
    simulation: { name, namespace, uid },
    kueue,
    tableFiles,
    spec: { ...spec, seed, ...resolveMeasurement(simulation) },
    ...defaultRedrawOf(requested, status.redraw),
    deployment,
    graphs: accepted,
    graph,
    startTime,
    resources: host,
    runnerResources: runner,
  };
}

function largest(graphs: readonly AcceptedGraph[]): { nodes: number; edges: number } {
  let nodes = 0;
  let edges = 0;
  for (const graph of graphs) {
    nodes = Math.max(nodes, graph.nodes);
    edges = Math.max(edges, estimateEdgeCount(graph));
  }
  return { nodes, edges };
}

const TOKEN_BYTES = 32;

/**
 * Creates the Kubernetes objects that run a graph. Existing Secrets and Jobs are kept, because the Secret and a Job's
 * pod template are immutable. The runner's Job is created last, so that everything it needs already exists. With Kueue,
 * the runner's Job is created only after the hosts have been admitted.
 */
export async function createObjects(
  cluster: KubeClient,
  blueprint: Blueprint,
  existing: readonly Job[],
  signal: AbortSignal,
): Promise<void> {
  const policy = await cluster.apply(NETWORK_POLICY, networkPolicy(blueprint), { signal });
  const token = randomBytes(TOKEN_BYTES).toString('base64url');
  const certificates = isEncrypted(blueprint) ? await certificatesFor(blueprint) : null;
  await cluster.create(SECRET, buildSecret(blueprint, policy, { token, certificates }), { signal });
  const hosted = onHosts(blueprint.deployment);
  if (hosted) await cluster.apply(SERVICE, hostsService(blueprint), { signal });
  for (const job of hosted
    ? [hostsJob(blueprint, await readClusterDomain()), runnerJob(blueprint)]
    : [workersJob(blueprint)]) {
    const found = existing.find(({ metadata }) => metadata?.name === job.metadata?.name);
    // Use `create` rather than `apply`. If Kueue has just admitted the Job, `apply` would suspend it again.
    const { spec } = found ?? (await cluster.create(JOB, job, { signal })) ?? job;
    if (spec?.suspend) return;
  }
}

/**
 * Updates a Job's parallelism so that it can run more pods. Does nothing if the Job has changed since it was read. Such
 * a change triggers another reconciliation, which tries again.
 */
export async function updateParallelism(
  cluster: KubeClient,
  { job, parallelism }: NonNullable<Decision['widen']>,
  signal: AbortSignal,
): Promise<void> {
  const { name = '', namespace, uid, resourceVersion } = job.metadata ?? {};
  await cluster.patch(
    JOB,
    { name, namespace, uid, resourceVersion },
    {
      metadata: { annotations: { [REQUESTED_ANNOTATION]: new Date().toISOString() } },
      spec: { parallelism },
    },
    { signal },
  );
}

/**
 * Deletes Kubernetes objects that were created for a graph. A deleted Job continues to exist until its pods are gone,
 * so old and new pods never run at the same time.
 */
export async function removeObjects(
  cluster: KubeClient,
  simulation: ParsedSimulation,
  { graph, hosts, runner, policy }: Removal,
  signal: AbortSignal,
): Promise<void> {
  const { namespace } = simulation;
  const names = createObjectNames(simulation, graph);
  if (policy) await cluster.delete(NETWORK_POLICY, { namespace, name: names.hosts }, { signal });
  if (hosts) await cluster.delete(SERVICE, { namespace, name: names.hosts }, { signal });
  const jobs = [...(runner ? [names.runner] : []), ...(hosts ? [names.hosts] : [])];
  for (const name of jobs) {
    await cluster.delete(JOB, { namespace, name }, { propagation: 'Foreground', signal });
  }
}

/**
 * How long certificates are valid, in milliseconds. A Simulation may be suspended for months. Only its own pods trust
 * the certificates, which are deleted when it ends.
 */
const CERTIFICATE_LIFETIME_MS = 365 * 86_400_000;

/**
 * Creates certificates for a graph's hosts and their runner. The certificates include the hosts' DNS names, for tools
 * like grpcurl.
 */
async function certificatesFor(blueprint: Blueprint): Promise<Certificates> {
  const service = `${namesFor(blueprint).hosts}.${blueprint.simulation.namespace}.svc`;
  const domain = await readClusterDomain();
  const names = [`*.${service}`, `*.${service}.${domain}`];
  // Loaded lazily, because an operator on standby needs no certificates.
  const { makeCertificates } = await import('../../../server/tls/make-certificates.ts');
  return makeCertificates(new Date(Date.now() + CERTIFICATE_LIFETIME_MS), names);
}
