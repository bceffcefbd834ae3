import { GossipError } from '../../../../base/errors/index.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import type { JobsOptions, StartRequest } from './jobs.ts';
import { ofRequest, problemsOf } from './problems.ts';
import { refusal } from './refusal.ts';

/** Maximum number of stored graphs per request. */
const MOST_GRAPHS = 16;

/** Returns the distinct graphs of stored simulations that a request names. Throws ConnectError if one is missing. */
export async function storedGraphs(
  wanted: StartRequest['graphs'],
  graphOf: JobsOptions['graphOf'],
): Promise<GraphSource[]> {
  const places = new Map(
    wanted.map((place) => [JSON.stringify([place.folder, place.graph]), place]),
  );
  if (places.size > MOST_GRAPHS) {
    throw refusal([
      ofRequest(`${places.size} stored graphs: at most ${MOST_GRAPHS} are accepted at once`),
    ]);
  }
  try {
    return await Promise.all(
      [...places.values()].map(({ folder, graph }) => graphOf(folder, graph)),
    );
  } catch (error) {
    if (!(error instanceof GossipError) || error.code !== 'input') throw error;
    throw refusal(problemsOf(error));
  }
}
