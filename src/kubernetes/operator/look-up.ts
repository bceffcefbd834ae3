import { GossipError } from '../../base/errors/index.ts';
import { type Job, KubernetesError, listMachines, listQuotas } from '../api/index.ts';
import { type Acceptance, accept, toRejection } from './accept/accept.ts';
import { readGraphs } from './accept/read-graphs.ts';
import { explainJob, readTerminationMessage } from './diagnose/explain.ts';
import { findObstacle } from './diagnose/obstacle.ts';
import { checkUnscheduled } from './diagnose/unscheduled.ts';
import { currentJobs, readStartedKind, resolveRedraw } from './jobs.ts';
import type { Lookup, Observation } from './observation.ts';
import type { OperatorContext } from './settings.ts';
import { defaultRedrawOf, resolveMeasurement } from './simulation.ts';

/** Fetches from the cluster the information that a decision has requested. */
export async function lookUp(
  lookup: Lookup,
  observed: Observation,
  context: OperatorContext,
): Promise<Observation['lookups']> {
  const { cluster, signal } = context;
  const { hosts, executor } = currentJobs(observed.simulation, observed.jobs);
  const explainIfPresent = async (job: Job | undefined) =>
    job === undefined ? 'the Job was deleted' : explainJob(cluster, job, signal);
  switch (lookup) {
    case 'acceptance':
      return { acceptance: await acceptance(observed, context) };
    case 'ending':
      return {
        ending:
          executor === undefined ? null : await readTerminationMessage(cluster, executor, signal),
      };
    case 'crash':
      return { crash: await explainIfPresent(executor) };
    case 'obstacle':
      return { obstacle: await findObstacle(cluster, [executor, hosts], signal) };
    case 'missing':
      return { missing: await explainIfPresent(hosts) };
    case 'unscheduled':
      return { unscheduled: await checkUnscheduled(cluster, hosts ?? {}, signal) };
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
    const quotas = await listQuotas(cluster, namespace, { signal });
    // Skip the capacity check if the Simulation already has pods. Otherwise, a running Simulation could be rejected
    // just because machines have since been removed from the cluster.
    const checksMachines = !settings.autoscaled && jobs.length === 0;
    const machines = checksMachines ? await listMachines(cluster, { signal }) : null;
    const limits = { hosts: settings.maxHosts, quotas, cluster: machines ?? undefined };
    const spec = { ...requested.spec, ...resolveMeasurement(simulation) };
    // A Simulation that has lost its status must continue with the pods that it has.
    const deployment = { deployment: readStartedKind(jobs), ...requested.deployment };
    const redraw = defaultRedrawOf(requested, resolveRedraw(simulation, jobs));
    return await accept({ name, namespace, deployment, spec, ...redraw, selected, limits });
  } catch (error) {
    if (error instanceof KubernetesError || !(error instanceof GossipError)) throw error;
    // An error without a `reason` field comes from reading a Graph, so the default reason is InvalidGraph.
    return toRejection(error, 'InvalidGraph');
  }
}
