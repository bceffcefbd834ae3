/**
 * The search of `gossip best`. Races on trial runs pick the algorithms. Their numbers then come from new runs, which
 * the caller simulates, because the winner of a race has usually been lucky in it.
 */

import { inputError, msg, setting } from '../../base/errors/index.ts';
import { mapValues, type Settings } from '../../base/schema/record.ts';
import { binomialTail, mean, pairedMeans, runsNeeded } from '../../base/statistics/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { countFloodingRounds } from '../../simulator/engine/rounds/flooding.ts';
import { warnOfStrategy } from '../../simulator/plan/notices.ts';
import { plannedSetup, type SimulationPlan } from '../../simulator/plan/plan.ts';
import { knowledge } from '../../strategies/describe-strategy.ts';
import { bonferroniLevel } from '../compare/data/contrast.ts';
import { costOf, costOfNewRun, countNewRuns, planBudget, sum } from './budget.ts';
import { isInPool, rateKnowledge, toParameterSettings } from './candidates.ts';
import { adviseOnUnfinished } from './conditions.ts';
import { createSearchProgress, guessLaterStages } from './progress.ts';
import type { Candidate, Race, Search } from './public.ts';
import { LEVEL, PRECISION, type RaceResult, type RaceRules, race } from './race.ts';
import { countTrialsPerCluster } from './shared-rounds.ts';
import {
  countUnfinished,
  createTrials,
  listRounds,
  type Trial,
  type TrialExecution,
  type Trials,
} from './trials.ts';

/** The share of the budget for each race, in the order in which they run. */
const SHARE: Readonly<Record<Race, number>> = { best: 1, bestKnowingNothing: 0.2, bestOriginal: 1 };
const RACES = Object.keys(SHARE) as Race[];
/** The share of the budget for the new runs. */
const CONFIRMATION_SHARE = 0.2;
const PILOT_RUNS = 8;
const MAX_PILOT_RUNS = 64;
/** Trials end after this many times the rounds of the longest pilot run. */
const LIMIT_FACTOR = 4;
/** The highest effort. */
export const MAX_EFFORT = 1000;

/** How to search. */
export interface SearchOptions extends TrialExecution {
  /** Multiplies the budget. */
  readonly effort: number;
  /** Called with each further percent of the estimated time. It stays below 100, because the new runs take the rest. */
  readonly onPercent?: (percent: number) => void;
}

/** A candidate, and a plan whose only execution has its parameters. */
export interface Entrant {
  readonly candidate: Candidate;
  readonly plan: SimulationPlan;
}

/** Pairs candidates with the plans of their algorithms. Leaves out those without one, which do not apply. */
export function listEntrants(
  candidates: readonly Candidate[],
  plans: readonly SimulationPlan[],
): Entrant[] {
  return candidates.flatMap((candidate) => {
    const plan = plans.find(({ algorithm }) => algorithm.name === candidate.algorithm);
    if (plan === undefined) return [];
    const executions = [{ ...plan.executions[0], ...candidate.parameters }];
    return { candidate, plan: { ...plan, executions } };
  });
}

/** Returns the notices about the strategies of entrants, which also matter for those that lose. */
export function warnOfEntrants(entrants: readonly Entrant[]): string[] {
  return [...new Set(entrants.flatMap(({ plan }) => warnOfStrategy(plan)))];
}

/**
 * Picks the best candidates. The result depends only on the entrants and the effort.
 *
 * @param given `default` first
 * @throws GossipError `input` if `default` never finishes or the earlier rounds cost too much, and the errors of strategies
 */
export async function searchBest(
  given: readonly Entrant[],
  options: SearchOptions,
): Promise<Search> {
  const { plan: basePlan } = given[0];
  const { maxRounds } = basePlan;
  const pilot = await drawPilot(basePlan, options);
  if (!pilot.some(({ isFinished }) => isFinished)) {
    throw inputError(
      msg`default did not finish in ${formatCount(maxRounds, 'round')}, so there is nothing to compare with: ${adviseOnUnfinished(basePlan)}`,
    );
  }
  const limit = Math.min(maxRounds, LIMIT_FACTOR * Math.max(...listRounds(pilot)));
  const entrants = given.map(({ candidate, plan }) => ({
    candidate,
    plan: { ...plan, maxRounds: limit },
  }));
  const [baseline] = entrants;
  const usualRounds = mean(listRounds(pilot));
  const budget = planBudget(
    given.map(({ plan }) => plan),
    usualRounds,
    options.effort,
  );

  const progress = createSearchProgress(options.onPercent ?? (() => {}));
  const spend = (plan: SimulationPlan) => progress.spend(costOf(plan, usualRounds));
  const trials = createTrials(options, spend, countTrialsPerCluster);
  const rules = createRules(trials, baseline, usualRounds);
  // The finalists are not known yet. The last candidates learn, as winners usually do.
  const likely = [baseline, ...entrants.slice(-RACES.length)].map(({ plan }) => plan);
  const newRuns =
    countNewRuns(likely, usualRounds, CONFIRMATION_SHARE * budget) *
    costOfNewRun(likely, usualRounds);
  let perRace: number | undefined;
  const races = {} as Record<Race, RaceResult<Entrant>>;
  for (const [index, name] of RACES.entries()) {
    const pool = entrants.filter(({ candidate, plan }) =>
      isInPool(name, candidate, knowledge(plan.algorithm.strategy)),
    );
    const laterRaces = sum(RACES.slice(index + 1).map((later) => SHARE[later]));
    races[name] = await race(pool, SHARE[name] * budget, {
      ...rules,
      draw(alive, runs) {
        const countNew = ({ plan }: Entrant) =>
          Math.max(0, runs - (trials.known.get(plan)?.length ?? 0));
        const work = sum(alive.map((entrant) => countNew(entrant) * rules.cost(entrant)));
        perRace ??= guessLaterStages(budget, work);
        // A race is nearly over when few entrants are left.
        const inThisRace = SHARE[name] * (1 - 1 / alive.length);
        progress.beginStage(work, (inThisRace + laterRaces) * perRace + newRuns);
        return rules.draw(alive, runs);
      },
    });
  }
  const finalists = [...new Set([baseline, ...Object.values(races).map(({ winner }) => winner)])];

  const plans = finalists.map(({ plan }) => ({ ...plan, maxRounds }));
  const wanted = countRunsToTell(races.best.winner, finalists, trials, rules);
  const repetitions = countNewRuns(plans, usualRounds, CONFIRMATION_SHARE * budget, wanted);
  const flooding = countFloodingRounds(
    plannedSetup(basePlan, basePlan.graphs[0]),
    repetitions,
    maxRounds,
  );
  const isOrdered = basePlan.schedule === 'ascending' && finalists.length > 1;
  const shuffled = plans.map((plan) => ({ ...plan, schedule: 'shuffled' as const }));
  const inShuffled = isOrdered ? await trials.draw(shuffled, Math.ceil(repetitions / 2)) : [];
  const means = inShuffled.map((all) => mean(listRounds(all)));
  return {
    finalists: finalists.map(({ candidate }, index) => ({
      ...candidate,
      won: RACES.filter((name) => races[name].winner === finalists[index]),
      shuffledSpeedUp: isOrdered && index > 0 ? means[0] / means[index] : null,
    })),
    repetitions,
    candidates: entrants.map((entrant) => {
      const all = trials.known.get(entrant.plan)!;
      return {
        ...entrant.candidate,
        runs: all.length,
        meanRounds: listRounds(all).length > 0 ? mean(listRounds(all)) : null,
        unfinished: countUnfinished(all),
      };
    }),
    unresolved: mapValues(races, ({ unresolved }) => unresolved) as Search['unresolved'],
    lowerBound: flooding && mean(flooding),
  };
}

/**
 * Returns how many runs tell the winner from the finalists that would be picked in a tie, if they are as much slower as
 * in the trials, and at least by `PRECISION`.
 */
function countRunsToTell(
  winner: Entrant,
  finalists: readonly Entrant[],
  { known }: Trials,
  { level }: RaceRules<Entrant>,
): number {
  const counts = finalists
    .filter((rival) => level(rival) < level(winner))
    .map((rival) => {
      const [slower, faster] = [rival, winner].map(({ plan }) => known.get(plan)!);
      const isPair = (_: Trial, run: number) =>
        slower[run]?.isStalled === false && faster[run]?.isStalled === false;
      const means = pairedMeans(
        listRounds(slower.filter(isPair)),
        listRounds(faster.filter(isPair)),
      );
      const gap = Math.max(PRECISION, means.numerator / means.denominator - 1);
      return runsNeeded(means, gap, bonferroniLevel(finalists.length - 1)) ?? 0;
    });
  return 100 * Math.ceil(Math.max(0, ...counts) / 100);
}

/** Returns the first trials of `default` that have not stalled. Throws GossipError `input` if there are none. */
async function drawPilot(plan: SimulationPlan, options: SearchOptions): Promise<Trial[]> {
  const trials = createTrials(options);
  for (let runs = PILOT_RUNS; ; runs *= 2) {
    const [drawn] = await trials.draw([plan], runs);
    const pilot = drawn.filter(({ isStalled }) => !isStalled);
    const isLast = runs >= MAX_PILOT_RUNS;
    if (pilot.length >= (isLast ? 1 : PILOT_RUNS / 2)) return pilot;
    if (!isLast) continue;
    throw inputError(
      msg`the rumor could not spread in any of ${runs} runs of default, because its source was down or cut off: choose another ${setting('source')}`,
    );
  }
}

/** Tests whether trials stop at the limit significantly more often than their pairs, with McNemar's exact test. */
function failsMoreOften(trials: readonly Trial[], control: readonly Trial[]): boolean {
  const differing = trials.filter(({ isFinished }, run) => isFinished !== control[run].isFinished);
  return binomialTail(countUnfinished(differing), differing.length, 0.5) < LEVEL;
}

/** An entrant that fails to finish significantly more often than the baseline cannot win. */
function createRules(trials: Trials, baseline: Entrant, usualRounds: number): RaceRules<Entrant> {
  // Runs are paired by position, so one that has stalled stays, with a time that favors no entrant.
  const toRounds = (all: readonly Trial[]) =>
    all.map(({ rounds, isStalled }) => (isStalled ? usualRounds : rounds));
  return {
    batch: countTrialsPerCluster(baseline.plan),
    async draw(entrants, runs) {
      const drawn = await trials.draw(
        entrants.map(({ plan }) => plan),
        runs,
      );
      if (!drawn.some(countUnfinished)) return drawn.map(toRounds);
      const [control] = await trials.draw([baseline.plan], runs);
      return drawn.map((all) => (failsMoreOften(all, control) ? null : toRounds(all)));
    },
    cost: ({ plan }, rounds = usualRounds) => costOf(plan, rounds),
    level: ({ candidate, plan }) => rateKnowledge(candidate, knowledge(plan.algorithm.strategy)),
  };
}

/** Returns the settings that compare a finalist with `default` on the new runs. The last simulation is the finalist's. */
export function toConfirmation(finalist: Candidate, repetitions: number): Settings {
  const algorithm = [...new Set(['default', finalist.algorithm])];
  return { algorithm, ...toParameterSettings(finalist), repetitions };
}
