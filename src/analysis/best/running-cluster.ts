/** Decides in which cluster a search runs. The web UI's form imports this module, so it must stay free of the planner. */
import type { Settings } from '../../base/schema/record.ts';

/** The rounds for which a cluster has run by default. */
export const RUNNING_FOR = 40;

/**
 * Returns the state of the cluster and the start of a search. Real nodes have their own clocks and remember earlier
 * exchanges, so the cluster is running, unless the user orders the turns in a way that it cannot. News appears at one
 * source there, and a cold start has random values.
 */
export function chooseCluster(given: Settings): { runningFor: unknown; start: unknown } {
  const { schedule = 'shuffled', clock, source, sources, values } = given;
  const isCold = clock !== undefined || [schedule].flat().some((name) => name !== 'shuffled');
  const { runningFor = isCold ? undefined : RUNNING_FOR } = given;
  const drawn = (source ?? sources ?? runningFor) === undefined ? 'random' : 'source';
  const { start = values === undefined ? drawn : undefined } = given;
  return { runningFor, start };
}
