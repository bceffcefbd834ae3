/** Tunes the original's algorithms for each graph and condition of a study. */

import assert from 'node:assert/strict';
import { listCandidates } from '../../src/analysis/best/candidates.ts';
import { race } from '../../src/analysis/best/race.ts';
import { listEntrants } from '../../src/analysis/best/search.ts';
import { createTrials } from '../../src/analysis/best/trials.ts';
import type { ComparedGraph } from '../../src/analysis/compare/index.ts';
import { openStudy } from '../../src/apps/cli/study/open-study.ts';
import { strategiesWith } from '../../src/apps/library/plugins.ts';
import { createMeasurer, runPlans } from '../../src/apps/library/run-plans.ts';
import { planCall } from '../../src/apps/library/simulate-with.ts';
import { mean } from '../../src/base/statistics/index.ts';
import type { GraphSource } from '../../src/graph/index.ts';
import type { SimulationPlan } from '../../src/simulator/plan/index.ts';
import { createExecutor } from '../../src/simulator/run/executors/executor.ts';
import { isIncludedInAll } from '../../src/strategies/algorithms.ts';
import { select } from './tables.ts';

/** The trial runs of one race. */
const BUDGET = 12_000;
/** A candidate that needs more rounds in a trial leaves the race. */
const MAX_ROUNDS = 200;
const CANDIDATES = listCandidates(strategiesWith({})).filter(({ algorithm }) =>
  isIncludedInAll(algorithm, false),
);

/**
 * Returns the mean rounds of the tuned original for each table of a study, in the same runs as the table's rows.
 *
 * @param file the study, which must have the algorithm `default`
 */
export async function tuneOriginal(
  file: string,
  tables: readonly ComparedGraph[],
): Promise<Map<ComparedGraph, number>> {
  const { simulations } = await openStudy(file, {});
  const tuned = new Map<ComparedGraph, number>();
  for (const table of tables) {
    const { folder } = select('default')(table);
    const { plan } = simulations.find(({ plan }) => plan.folder === folder)!;
    const { source } = plan.graphs.find(({ sha256 }) => sha256 === table.conditions.sha256)!;
    tuned.set(table, await measureWinner(plan, source));
  }
  return tuned;
}

/** Races the candidates under the conditions of a plan, and returns the winner's mean rounds in runs that were no trials. */
async function measureWinner(
  { spec: { runningFor, faults, start, redraw, repetitions }, seed }: SimulationPlan,
  graph: GraphSource,
): Promise<number> {
  const algorithm = [...new Set(CANDIDATES.map(({ algorithm }) => algorithm))];
  const conditions = { runningFor, faults, start, redraw, repetitions, seed };
  const call = await planCall(graph, { ...conditions, algorithm, maxRounds: MAX_ROUNDS });
  const context = { measurer: createMeasurer({}, () => {}), notice() {} };
  const executors = [{ executeAll: createExecutor().executeAll! }];
  const trials = createTrials({ executors, measurer: context.measurer });
  const plans = listEntrants(CANDIDATES, call.plans).map(({ plan }) => plan);
  const { winner } = await race(plans, BUDGET, {
    draw: async (alive, runs) =>
      (await trials.draw(alive, runs)).map((all) =>
        all.every(({ isFinished }) => isFinished) ? all.map(({ rounds }) => rounds) : null,
      ),
    cost: () => 1,
    level: () => 0,
  });
  const { rows } = (await runPlans({ ...call, plans: [winner] }, context)).simulation;
  const rounds = rows.map(({ num_rounds }) => num_rounds);
  assert(Math.max(...rounds) < MAX_ROUNDS, `a run of ${winner.name} reached the limit of rounds`);
  return mean(rounds);
}
