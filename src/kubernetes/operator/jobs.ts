import { getObjectKey, type Job, type KubernetesObject, SIMULATION } from '../api/index.ts';
import {
  createObjectNames,
  DEPLOYMENT_ANNOTATION,
  findQueueName,
  LABELS,
  REDRAW_ANNOTATION,
  SEED_ANNOTATION,
  START_ANNOTATION,
} from './names.ts';
import { hasHosts, type ParsedSimulation } from './simulation.ts';
import { type SimulationStatus, simulationStatus } from './status.ts';

/** Whether a Job is being deleted. Such a Job continues to exist until its pods are gone. */
export function isDeleting({ metadata }: Job): boolean {
  return metadata?.deletionTimestamp !== undefined;
}

/** Whether a Job's work is done. Pods that are no longer needed may still exist. */
export function isComplete(job: Job): boolean {
  return hasCondition(job, 'Complete') || hasCondition(job, 'SuccessCriteriaMet');
}

/** Whether a Job has failed and its pods are gone. */
export function isFailed(job: Job): boolean {
  return hasCondition(job, 'Failed');
}

/** Whether a Job is complete or has failed. */
export function hasEnded(job: Job): boolean {
  return isComplete(job) || isFailed(job);
}

/** Whether a Job's pods are no longer needed: it is complete, suspended or being deleted. */
export function isReleased(job: Job): boolean {
  return isComplete(job) || isDeleting(job) || job.spec?.suspend === true;
}

/** Whether a Job has failed or is about to be marked as failed. Unlike with `isFailed`, its pods may still exist. */
export function isFailing(job: Job): boolean {
  return isFailed(job) || hasCondition(job, 'FailureTarget');
}

/**
 * Whether a Job was ever suspended. That is the case if it is in a Kueue queue, or if it has a Suspended condition,
 * whatever that condition's status.
 */
export function wasSuspended({ metadata, status }: Job): boolean {
  const hasSuspendedCondition =
    status?.conditions?.some(({ type }) => type === 'Suspended') === true;
  return hasSuspendedCondition || findQueueName(metadata?.labels) !== null;
}

/**
 * Returns when a Job was created or last resumed, in ISO 8601. This is the earliest time at which its current pods
 * could have been created. Returns undefined if the Job is suspended or has only just been resumed.
 */
export function startTimeOf(job: Job | undefined): string | undefined {
  if (job === undefined || hasCondition(job, 'Suspended')) return undefined;
  return wasSuspended(job) ? job.status?.startTime : job.metadata?.creationTimestamp;
}

/** Returns the number of a Job's ready pods. */
export function readyPodCount(job: Job | undefined): number {
  return job?.status?.ready ?? 0;
}

/** Whether a Job has started but has no pods: they were deleted and are not replaced yet. */
export function hasLostAllPods(job: Job): boolean {
  return job.spec?.suspend !== true && hasFewerThan(job, 1);
}

/** Whether a Job has started but has fewer pods than it should, for example because of a quota. */
export function lacksPods(job: Job): boolean {
  return hasFewerThan(job, job.spec?.parallelism ?? 1);
}

function hasFewerThan({ status }: Job, pods: number): boolean {
  const { startTime, active = 0, terminating = 0 } = status ?? {};
  return startTime !== undefined && active + terminating < pods;
}

/** Returns the indexes of the graphs whose Jobs exist and are not being deleted. */
export function listGraphIndexes(jobs: readonly Job[]): number[] {
  const graphs = new Set(jobs.filter((job) => !isDeleting(job)).map(graphIndexOf));
  return [...graphs].sort((a, b) => a - b);
}

/** Returns the index of the graph that a Job or pod belongs to. */
export function graphIndexOf({ metadata }: KubernetesObject): number {
  const text = metadata?.labels?.[LABELS.graph] ?? '';
  return /^\d{1,5}$/.test(text) ? Number(text) : 0;
}

/** Reads a Simulation's seed and start time from the annotations of its Jobs, in order to restore a lost status. */
export function readStartAnnotations(jobs: readonly Job[]): { seed?: number; startTime?: string } {
  for (const { metadata } of jobs) {
    const { [SEED_ANNOTATION]: seed = '', [START_ANNOTATION]: startTime = '' } =
      metadata?.annotations ?? {};
    if (/^\d{1,16}$/.test(seed) && Number.isSafeInteger(Number(seed)) && Date.parse(startTime) >= 0)
      return { seed: Number(seed), startTime };
  }
  return {};
}

/** Returns a Simulation's `redraw`. One that was accepted without recording it has the default of that time, `graph`. */
export function resolveRedraw(
  { requested, status }: ParsedSimulation,
  [job]: readonly Job[],
): SimulationStatus['redraw'] {
  if (typeof requested !== 'string' && !requested.hasDefaultRedraw) return requested.spec.redraw;
  if (job === undefined) return status.redraw ?? (status.seed === undefined ? 'run' : 'graph');
  return job.metadata?.annotations?.[REDRAW_ANNOTATION] === 'run' ? 'run' : 'graph';
}

/** Returns the kind of pods that a Simulation's Jobs have, if it has any, as `withAcceptedKind` would. */
export function readStartedKind([job]: readonly Job[]): SimulationStatus['deployment'] {
  if (job === undefined) return undefined;
  const annotation = job.metadata?.annotations?.[DEPLOYMENT_ANNOTATION];
  return simulationStatus.shape.deployment.safeParse(annotation).data ?? 'hosts';
}

function hasCondition({ status }: Job, type: string): boolean {
  return (
    status?.conditions?.some(
      (condition) => condition.type === type && condition.status === 'True',
    ) === true
  );
}

/** Returns the key of the Simulation that owns a Job. */
export function findOwnerKey({ metadata = {} }: Job): string | undefined {
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === SIMULATION.kind);
  return owner && getObjectKey({ metadata: { namespace: metadata.namespace, name: owner.name } });
}

/**
 * Whether the given Simulation owns the Job. Returns false if the owner is an earlier Simulation with the same name.
 */
export function isOwner({ uid, namespace }: ParsedSimulation, { metadata = {} }: Job): boolean {
  const { ownerReferences = [] } = metadata;
  return metadata.namespace === namespace && ownerReferences.some((owner) => owner.uid === uid);
}

/** The Jobs that run a graph, if they exist. */
export interface GraphJobs {
  /** The graph's index in `status.accepted`. Always 0 for workers, which run all graphs. */
  readonly graph: number;
  /** The Job of hosts, or of workers. */
  readonly hosts: Job | undefined;
  /** The Job that executes the runs and completes when all are finished: the runner's Job, or the workers' Job. */
  readonly executor: Job | undefined;
}

/** Returns the Jobs of a Simulation's current graph. */
export function currentJobs(simulation: ParsedSimulation, jobs: readonly Job[]): GraphJobs {
  const { done, total } = simulation.status.graphs ?? { done: 0, total: 1 };
  const hosted = hasHosts(simulation);
  const graph = hosted ? Math.min(done, total - 1) : 0;
  const names = createObjectNames(simulation, graph);
  const named = (name: string) => jobs.find(({ metadata }) => metadata?.name === name);
  const hosts = named(names.hosts);
  return { graph, hosts, executor: hosted ? named(names.runner) : hosts };
}

/** Returns the image and the storage Secret that a runner or worker Job uses. Returns undefined for any other Job. */
export function readRunnerSettings(job: Job | undefined): SimulationStatus['runner'] {
  const { containers = [], imagePullSecrets } = job?.spec?.template?.spec ?? {};
  const { image, imagePullPolicy, envFrom } =
    containers.find(({ envFrom }) => envFrom?.length) ?? {};
  const storageSecret = envFrom?.[0].secretRef?.name;
  if (image === undefined || storageSecret === undefined) return undefined;
  return {
    image,
    ...(imagePullPolicy && { imagePullPolicy }),
    ...(imagePullSecrets && { imagePullSecrets }),
    storageSecret,
  };
}
