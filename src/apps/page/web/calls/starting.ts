import { goTo, placeLink } from '../place.ts';
import type { SimulationClient } from './client.ts';
import { tokenHeaders } from './token.ts';

/**
 * Starts simulations and navigates to them: a single one to its run, several to the list, selected for comparison.
 *
 * @throws ConnectError if the server refuses the request
 */
export async function startAndSee(
  client: SimulationClient,
  asked: Parameters<SimulationClient['startSimulations']>[0],
): Promise<void> {
  const { jobs } = await client.startSimulations(asked, { headers: tokenHeaders() });
  goTo(
    jobs.length === 1
      ? placeLink('run', { job: jobs[0].id })
      : placeLink('simulations', { with: jobs.map(({ folder }) => folder) }),
  );
}
