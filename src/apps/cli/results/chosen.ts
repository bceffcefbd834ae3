import {
  findSimulations,
  type Place,
  type StoredSimulation,
} from '../../../analysis/results/index.ts';
import {
  type ChoiceFlags,
  createNotFoundError,
  type createProblemCounter,
  notice,
  wantedOf,
} from './place.ts';

/**
 * Finds the simulations that flags select. Prints a notice for names without a match, and throws GossipError `input` at
 * the end if nothing matches at all.
 */
export async function* chosenSimulations(
  place: Place,
  flags: ChoiceFlags,
  failed: ReturnType<typeof createProblemCounter>,
): AsyncGenerator<StoredSimulation> {
  const { simulation, algorithm, graph } = flags;
  const found = { simulation: new Set(), algorithm: new Set(), graph: new Set() };
  for await (const one of findSimulations(place.storage, wantedOf(place, flags), failed.add)) {
    if (graph !== undefined && !one.graphs.some((name) => graph.includes(name))) continue;
    found.simulation.add(one.name).add(one.folder);
    found.algorithm.add(one.algorithm);
    for (const name of one.graphs) found.graph.add(name);
    yield one;
  }
  if (found.algorithm.size === 0) {
    if (failed.count === 0) throw createNotFoundError(place, flags);
    return;
  }
  for (const [flag, names = []] of Object.entries({ simulation, algorithm, graph })) {
    const missing = names.filter((name) => !found[flag as keyof typeof found].has(name));
    if (missing.length > 0) notice(`--${flag}: nothing matches ${missing.join(', ')}`);
  }
}
