import { GossipError } from '../../../base/errors/index.ts';
import { type Job, KubernetesError, machinesOf, quotasIn } from '../api/index.ts';
import { type Acceptance, accept, refusal } from './accept/accept.ts';
import { readGraphs } from './accept/read-graphs.ts';
import { endingOf, explainJob } from './diagnose/explain.ts';
import { findObstacle } from './diagnose/obstacle.ts';
import { unscheduledOf } from './diagnose/unscheduled.ts';
import { currentJobs } from './jobs.ts';
import type { Lookup, Observation } from './observation.ts';
import type { OperatorContext } from './settings.ts';
import { measurementOf } from './simulation.ts';

/** Fetches from the cluster the information that a decision has requested. */
export async function lookUp(
  lookup: Lookup,
  observed: Observation,
  context: OperatorContext,
): Promise<Observation['lookups']> {
  const { cluster, signal } = context;
  const { hosts, player } = currentJobs(observed.simulation, observed.jobs);
  const explained = async (job: Job | undefined) =>
    job === undefined ? 'the Job was deleted' : explainJob(cluster, job, signal);
  switch (lookup) {
    case 'acceptance':
      return { acceptance: await acceptance(observed, context) };
    case 'ending':
      return { ending: player === undefined ? null : await endingOf(cluster, player, signal) };
    case 'crash':
      return { crash: await explained(player) };
    case 'obstacle':
      return { obstacle: await findObstacle(cluster, [player, hosts], signal) };
    case 'missing':
      return { missing: await explained(hosts) };
    case 'unscheduled':
      return { unscheduled: await unscheduledOf(cluster, hosts ?? {}, signal) };
  }
}

async function acceptance(
  { simulation, jobs }: Observation,
  context: OperatorContext,
): Promise<Acceptance> {
  const { name, namespace, requested } = simulation;
  if (typeof requested === 'string')
    return { accepted: false, reason: 'InvalidSpec', message: requested };
  const { cluster, settings, signal } = context;
  const { matchLabels } = requested.spec.graphSelector;
  try {
    const selected = requested.spec.nodes
      ? { graphs: [], unlisted: [] }
      : await readGraphs(cluster, namespace, matchLabels, signal);
    const quotas = await quotasIn(cluster, namespace, { signal });
    // Skip the capacity check for a Simulation that already has pods, so that it is not rejected because machines were
    // removed.
    const checksMachines = !settings.autoscaled && jobs.length === 0;
    const machines = checksMachines ? await machinesOf(cluster, { signal }) : null;
    const limits = { hosts: settings.mostHosts, quotas, cluster: machines ?? undefined };
    const spec = { ...requested.spec, ...measurementOf(simulation) };
    return await accept({ name, namespace, ...requested, spec, selected, limits });
  } catch (error) {
    if (error instanceof KubernetesError || !(error instanceof GossipError)) throw error;
    // An error that has no reason of its own is about a Graph.
    return refusal(error, 'InvalidGraph');
  }
}
