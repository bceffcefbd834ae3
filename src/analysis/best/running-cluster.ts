/** Tries the finalists of a cold search in a running cluster, where the ranking can be very different. */
import { mean, pairedMeans, ratioInterval } from '../../base/statistics/index.ts';
import type { SimulationPlan } from '../../simulation/plan/plan.ts';
import type { Candidate, RunningTrials } from './public.ts';
import { TIE } from './race.ts';
import { countUnfinished, listRounds, type Trial } from './trials.ts';

/** The rounds for which that cluster has run. */
export const RUNNING_FOR = 40;
const LEVEL = 0.05;

/** Returns the plan with the same conditions in a running cluster. */
export function toRunningCluster(plan: SimulationPlan): SimulationPlan {
  const schedule = 'shuffled';
  return { ...plan, schedule, spec: { ...plan.spec, schedule, runningFor: RUNNING_FOR } };
}

function compare(slower: readonly Trial[], faster: readonly Trial[]): RunningTrials['speedUp'] {
  const means = pairedMeans(listRounds(slower), listRounds(faster));
  return { ratio: means.numerator / means.denominator, interval: ratioInterval(means, LEVEL) };
}

/** Compares the paired trials of the finalists, `default` first. */
export function summarizeRunningTrials(
  finalists: readonly Candidate[],
  drawn: readonly (readonly Trial[])[],
): RunningTrials[] {
  // The mean of unfinished trials is too low, so they prove no lead.
  const rivals = drawn
    .map((trials, index) => ({ trials, candidate: finalists[index] }))
    .filter(({ trials }) => countUnfinished(trials) === 0)
    .sort((a, b) => mean(listRounds(a.trials)) - mean(listRounds(b.trials)));
  const findFaster = (own: readonly Trial[]) =>
    rivals.find(({ trials }) => (compare(own, trials).interval?.low ?? 0) > 1 + TIE);
  return drawn.map((own, index) => ({
    runs: own.length,
    unfinished: countUnfinished(own),
    speedUp: index === 0 ? { ratio: 1, interval: null } : compare(drawn[0], own),
    beatenBy: findFaster(own)?.candidate ?? null,
  }));
}
