import type { SeenSimulation } from '../observation.ts';

type Known = Pick<SeenSimulation, 'uid'> & { readonly status: { readonly state?: string } };

/**
 * Returns a function that computes the longest time that a Simulation has been queued, in seconds; 0 if none is queued. The
 * time counts from the first call that finds it queued, because the status does not record when it returned to the queue.
 *
 * @param now the time in milliseconds
 */
export function createLongestQueued(
  now = () => performance.now(),
): (simulations: readonly Known[]) => number {
  let since = new Map<string, number>();
  return (simulations) => {
    const time = now();
    const queued = simulations.filter(({ status }) => status.state === 'Queued');
    since = new Map(queued.map(({ uid }) => [uid, since.get(uid) ?? time]));
    let first = time;
    for (const begin of since.values()) first = Math.min(first, begin);
    return (time - first) / 1000;
  };
}
