import { goTo, placeLink } from '../place.ts';
import type { SimulationClient } from './client.ts';

/**
 * Starts simulations and navigates to them. A single simulation in rounds opens in the run view. Others open in the
 * list, preselected for comparison.
 *
 * @throws ConnectError if the server rejects the request
 */
export async function startAndNavigate(
  client: SimulationClient,
  request: Parameters<SimulationClient['startSimulations']>[0],
): Promise<void> {
  const { jobs } = await client.startSimulations(request);
  goTo(
    jobs.length === 1 && !jobs[0].isTimed
      ? placeLink('run', { job: jobs[0].id })
      : placeLink('simulations', { with: jobs.map(({ folder }) => folder) }),
  );
}
