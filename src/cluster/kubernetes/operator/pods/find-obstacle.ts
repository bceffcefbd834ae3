import type { Cluster, Job } from '../../api/index.ts';
import { readyOf } from '../jobs.ts';
import { eventsAbout, failuresToCreate } from './events-about.ts';
import { fromPods } from './job-pods.ts';
import { hasVolumes, type Obstacle, obstacleIn, obstacleOf } from './obstacle.ts';

/** Number of pods that are checked per Job. All pods of a Job are alike, so an obstacle affects all of them. */
const LOOKED_AT = 3;

/** Returns the first obstacle that prevents the pods of some Jobs from starting, or null if there is none. */
export async function findObstacle(
  cluster: Cluster,
  jobs: readonly (Job | undefined)[],
  signal?: AbortSignal,
): Promise<Obstacle | null> {
  const found: (Obstacle | null)[] = [];
  for (const job of new Set(jobs)) {
    if (job === undefined || readyOf(job) > 0) continue;
    const pods = await fromPods(cluster, job, (pod) => pod, { first: LOOKED_AT, signal });
    found.push(...pods.map(obstacleOf));
    const [pod] = pods;
    // If a Job has no pods, its Events say why. If a pod is on a machine, its Events name problems with its volumes.
    if (pod === undefined) found.push(obstacleIn(await failuresToCreate(cluster, job, signal)));
    else if (pod.status?.startTime !== undefined && !hasVolumes(pod))
      found.push(obstacleIn(await eventsAbout(cluster, pod, 'FailedMount', signal)));
  }
  const there = found.filter((obstacle) => obstacle !== null);
  return there.sort((a, b) => a.since - b.since)[0] ?? null;
}
