/** What the runs of a search cost, and how much it may spend. The unit is an ordinary exchange. */
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { countEarlierRounds } from '../../simulation/plan/model/running-cluster.ts';
import type { SimulationPlan } from '../../simulation/plan/plan.ts';
import { FIRST_RUNS } from './race.ts';

/** The budget of a race at an effort of 1. It is higher if that would not buy 4 runs of each candidate. */
const BUDGET = 1e8;
/** What it costs to start and end a run, and an exchange of a strategy that learns. */
const COST = { run: 600, learning: 4 };
/** The earlier rounds of a running cluster raise the budget by at most this factor. */
const MAX_GROWTH = 3;
/** The first stage of a race is always run. Its earlier rounds may cost this many budgets. */
const MAX_OVERRUN = 10;
const NEW_RUNS = { min: 10, max: 200 };

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

function costOfRound({ graphs: [{ source }], behavior, algorithm }: SimulationPlan): number {
  const { nodeCount, edgeCount } = source.graph;
  const exchanges = Math.min(nodeCount * (behavior?.fanOut ?? 1), 2 * edgeCount);
  return exchanges * (algorithm.strategy.learning ? COST.learning : 1);
}

function costOfEarlierRounds(plan: SimulationPlan): number {
  return countEarlierRounds(plan.spec, plan.algorithm) * costOfRound(plan);
}

/** Returns what a run of `rounds` counted rounds costs, together with its earlier rounds. */
export function costOf(plan: SimulationPlan, rounds: number): number {
  return COST.run + rounds * costOfRound(plan) + costOfEarlierRounds(plan);
}

/**
 * Returns the budget of a race among the plans, `default` first, whose runs take about `rounds`.
 *
 * @throws GossipError `input` if the earlier rounds alone would exceed it many times
 */
export function planBudget(
  plans: readonly SimulationPlan[],
  rounds: number,
  effort: number,
): number {
  const earlier = sum(plans.map(costOfEarlierRounds));
  const whole = sum(plans.map((plan) => costOf(plan, rounds)));
  const growth = Math.min(MAX_GROWTH, whole / (whole - earlier));
  const usual = growth * Math.max(BUDGET, 4 * plans.length * costOf(plans[0], rounds));
  // A low effort asks for a short search, not for a refusal.
  const overrun = (FIRST_RUNS.min * earlier) / (MAX_OVERRUN * usual * Math.max(1, effort));
  if (overrun > 1) {
    const { runningFor } = plans[0].spec;
    const limit = formatCount(Math.floor(runningFor! / overrun), 'round');
    throw inputError(
      msg`every trial repeats the rounds of ${setting({ runningFor })}, which would exceed the budget many times: give at most ${limit} for this graph, or raise ${setting('effort')}`,
    );
  }
  return effort * usual;
}

/** Returns how many runs of each plan, `default` first, a budget buys, within `NEW_RUNS`. */
export function countNewRuns(
  plans: readonly SimulationPlan[],
  rounds: number,
  budget: number,
): number {
  const cost = plans.length * costOf(plans[0], rounds) + sum(plans.map(costOfEarlierRounds));
  return Math.max(NEW_RUNS.min, Math.min(NEW_RUNS.max, Math.floor(budget / cost)));
}
