import { inputError } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { warnOfTimetable } from '../../../node/clock/period.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { validateRequestedNodes } from '../../../simulator/plan/node-services.ts';
import { openPlanner } from '../run/plan-from-flags.ts';
import { notice } from '../terminal/print.ts';
import type { ClusterFlags } from './flags.ts';

/**
 * Returns one plan for each algorithm, all on the same graph and with one value for each parameter. Prints their
 * warnings. Start values are random, so that none is below 0.
 *
 * @throws GossipError `input` if the flags and files ask for anything else
 */
export async function planCluster(
  paths: readonly string[],
  // In a plan, these two would ask for simulations that node services refuse.
  { period, runningFor, ...flags }: ClusterFlags,
): Promise<SimulationPlan[]> {
  validateRequestedNodes(flags.nodes);
  const planWith = await openPlanner(paths, { ...flags, format: 'table', jobs: 1 }, true);
  const [{ simulation }] = await planWith({});
  if (!simulation.isPlain)
    throw inputError(
      `${paths[0]} has a Simulation, whose settings are for runs: pass a file with only a graph`,
    );
  const plans = (await planWith({ start: 'random', redraw: 'graph' })).map(({ plan }) => plan);
  const [{ graphs }] = plans;
  if (graphs.length > 1)
    throw inputError(
      `a cluster has one graph, but ${paths[0]} has ${formatCount(graphs.length, 'graph')}: pass a file with one`,
    );
  const algorithms = new Set(plans.map(({ algorithm }) => algorithm.name));
  if (algorithms.size < plans.length || plans.some(({ executions }) => executions.length > 1))
    throw inputError(
      'only --algorithm may have several values: give one value for each parameter, and for each other flag',
    );
  if (plans.length > 1 && flags.news === undefined)
    throw inputError(
      `a cluster runs one algorithm, but --algorithm has ${plans.length}: name one, or add --news 20 to time each`,
    );
  for (const warning of new Set(plans.flatMap(listWarnings))) notice(warning);
  return plans;
}

function listWarnings({ algorithm, warnings }: SimulationPlan) {
  return [...warnings, ...warnOfTimetable(algorithm.name, algorithm.strategy)];
}
