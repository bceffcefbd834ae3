/** What the runs of a search cost, and how much it may spend. The unit is an ordinary exchange. */
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { countEarlierRounds } from '../../simulator/plan/model/running-cluster.ts';
import type { SimulationPlan } from '../../simulator/plan/plan.ts';
import { FIRST_RUNS } from './race.ts';
import { RUNNING_FOR } from './running-cluster.ts';
import { countTrialsPerCluster } from './shared-rounds.ts';

/** The budget of a race at an effort of 1. It is higher if that would not buy the shortest first stage twice. */
const BUDGET = 1e8;
/** What it costs to start and end a run, and an exchange of a strategy that learns. */
const COST = { run: 600, learning: 4 };
/** `COST` covers the work for this many neighbors of each node, on average. */
const COVERED_DEGREE = 16;
/**
 * What each further neighbor costs in a run, and in each of its rounds. An exchange is worth about 16 copied weights, or 8
 * computed ones. Memory copies all weights back before a run, and complex memory also whenever a node's value changes. A
 * strategy that learns ranks, clears and rates all neighbors before a run, and weighs them in every turn.
 */
const NEIGHBOR_COST = {
  none: { run: 0, round: 0 },
  plain: { run: 1 / 16, round: 0 },
  complex: { run: 1 / 16, round: 1 / 16 },
  learning: { run: 1 / 4, round: 1 / 8 },
};
/** The earlier rounds of a running cluster raise the budget by at most this factor. */
const MAX_GROWTH = 3;
/** The first stage of a race is always run. Its earlier rounds may cost this many budgets. */
const MAX_OVERRUN = 10;
/** The range of the number of new runs of each finalist. */
export const NEW_RUNS = { min: 10, usual: 200, max: 1000 };

/** Adds up costs. */
export const sum = (values: readonly number[]): number =>
  values.reduce((total, value) => total + value, 0);

/** Returns what the exchanges of one round cost. */
function costOfExchanges({ graphs: [{ source }], behavior, algorithm }: SimulationPlan): number {
  const { nodeCount, edgeCount } = source.graph;
  const exchanges = Math.min(nodeCount * (behavior?.fanOut ?? 1), 2 * edgeCount);
  return exchanges * (algorithm.strategy.learning ? COST.learning : 1);
}

/** Returns what the neighbors beyond `COVERED_DEGREE` add to a run of `rounds` rounds. */
function costOfNeighbors(
  { graphs: [{ source }], algorithm }: SimulationPlan,
  rounds: number,
): number {
  const { nodeCount, edgeCount } = source.graph;
  const neighbors = Math.max(0, 2 * edgeCount - COVERED_DEGREE * nodeCount);
  const { run, round } = NEIGHBOR_COST[algorithm.strategy.learning ? 'learning' : algorithm.memory];
  return neighbors * (run + rounds * round);
}

const countEarlier = ({ spec, algorithm }: SimulationPlan) => countEarlierRounds(spec, algorithm);

function costOfRun(plan: SimulationPlan, rounds: number): number {
  return COST.run + rounds * costOfExchanges(plan) + costOfNeighbors(plan, rounds);
}

function costOfEarlierRounds(plan: SimulationPlan): number {
  return costOfRun(plan, countEarlier(plan)) - costOfRun(plan, 0);
}

/** Returns what one run of each plan costs without earlier rounds, if its exchanges cost as much as those of the first. */
function costOfEach(plans: readonly SimulationPlan[], rounds: number): number {
  const neighbors = sum(plans.map((plan) => costOfNeighbors(plan, rounds)));
  return plans.length * costOfRun(plans[0], rounds) + neighbors;
}

/** Returns what a trial of `rounds` counted rounds costs, together with its share of the earlier rounds. */
export function costOf(plan: SimulationPlan, rounds: number): number {
  return costOfRun(plan, rounds) + costOfEarlierRounds(plan) / countTrialsPerCluster(plan);
}

/**
 * Returns the budget of a race among the plans, `default` first, whose runs take about `rounds`.
 *
 * @throws GossipError `input` if there are more earlier rounds than by default, and their exchanges alone would exceed
 * it many times
 */
export function planBudget(
  plans: readonly SimulationPlan[],
  rounds: number,
  effort: number,
): number {
  const { runningFor = 0 } = plans[0].spec;
  const perCluster = countTrialsPerCluster(plans[0]);
  const firstRuns = Math.max(FIRST_RUNS.min, perCluster);
  const counted = sum(plans.map((plan) => costOfRun(plan, rounds)));
  const growth = Math.min(MAX_GROWTH, sum(plans.map((plan) => costOf(plan, rounds))) / counted);
  const usual = growth * Math.max(BUDGET, 2 * firstRuns * costOfEach(plans, rounds));
  // A dense graph or a low effort makes the search shorter, and is no reason to refuse it.
  const exchanges = sum(plans.map((plan) => countEarlier(plan) * costOfExchanges(plan)));
  const overrun =
    ((firstRuns / perCluster) * exchanges) / (MAX_OVERRUN * usual * Math.max(1, effort));
  if (overrun > 1 && runningFor > RUNNING_FOR) {
    const limit = formatCount(Math.max(RUNNING_FOR, Math.floor(runningFor / overrun)), 'round');
    throw inputError(
      msg`the trials repeat the rounds of ${setting({ runningFor })}, which would exceed the budget many times: give at most ${limit} for this graph, or raise ${setting('effort')}`,
    );
  }
  return effort * usual;
}

/** Returns what one new run of each plan costs, `default` first. Each has its own earlier rounds. */
export function costOfNewRun(plans: readonly SimulationPlan[], rounds: number): number {
  return costOfEach(plans, rounds) + sum(plans.map(costOfEarlierRounds));
}

/**
 * Returns how many runs of each plan, `default` first, a budget buys, within `NEW_RUNS`.
 *
 * @param wanted more than usual, if the finalists are close
 */
export function countNewRuns(
  plans: readonly SimulationPlan[],
  rounds: number,
  budget: number,
  wanted = 0,
): number {
  const limit = Math.min(NEW_RUNS.max, Math.max(NEW_RUNS.usual, wanted));
  const cost = costOfNewRun(plans, rounds);
  return Math.max(NEW_RUNS.min, Math.min(limit, Math.floor(budget / cost)));
}
