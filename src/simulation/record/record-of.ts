import type { Aggregate } from '../../model/index.ts';
import type { Parameters } from '../../model/strategies/index.ts';
import type { RunResult } from '../run/players/tally.ts';
import type { RunPlace, RunRecord, Summary } from '../storage/index.ts';

/** The values that all rows of an execution share. */
export interface RowsOrigin {
  readonly place: Pick<RunPlace, 'simulation' | 'graph' | 'execution'>;
  readonly aggregate: Aggregate;
  /** Null if the nodes draw from unknown seeds. */
  readonly seed: number | null;
  readonly played: PlayedAlgorithm;
}

/** An algorithm and the parameters that the published system has; null if the algorithm lacks them. */
export type PlayedAlgorithm = Pick<
  Summary,
  'algorithm' | 'factor' | 'priorPartnerFactor' | 'weightingParamA'
>;

/** Returns the record of a run. */
export function recordOf(
  { place, seed, played, aggregate }: RowsOrigin,
  run: number,
  outcome: RunResult,
): RunRecord {
  return {
    simulation: place.simulation,
    graph: place.graph,
    algorithm: played.algorithm,
    factor: played.factor ?? null,
    prior_partner_factor: played.priorPartnerFactor ?? null,
    weighting_param_a: played.weightingParamA ?? null,
    execution: place.execution,
    run,
    seed,
    num_rounds: outcome.rounds,
    converged: outcome.converged,
    value: outcome.value,
    exchanges: outcome.exchanges,
    useful: outcome.useful,
    t50: outcome.t50,
    t90: outcome.t90,
    t99: outcome.t99,
    max_load: toFourDecimals(outcome.maxLoad),
    ...furtherOf(outcome),
    [aggregate === 'mean' ? 'spread' : 'holding']: outcome.curve,
  };
}

/** Returns the columns that only some simulations have. */
function furtherOf({ further }: RunResult): Partial<RunRecord> {
  const { messages, residue, traffic, tLast, times, lost, reached, sums } = further;
  const [time50, time90, time99, time100] = (times ?? []).map((time) =>
    time === null ? null : toFourDecimals(time),
  );
  return {
    ...(messages !== undefined && { messages }),
    ...(residue !== undefined && { residue: toFourDecimals(residue) }),
    ...(traffic !== undefined && { traffic: toFourDecimals(traffic) }),
    ...(tLast !== undefined && { t_last: tLast }),
    ...(times !== undefined && { time50, time90, time99, time100 }),
    ...(lost !== undefined && { lost }),
    ...(reached !== undefined && { reached: toFourDecimals(reached) }),
    ...(sums !== undefined && {
      sum_up: sums.up,
      sum_down: sums.down,
      sum_missing: sums.missing,
    }),
  };
}

function toFourDecimals(number: number): number {
  return Math.round(number * 1e4) / 1e4;
}

/** Returns an algorithm (by name) under the parameters of an execution. */
export function playedAlgorithm(algorithm: string, parameters: Parameters): PlayedAlgorithm {
  return {
    algorithm,
    factor: numberIn(parameters, 'factor'),
    priorPartnerFactor: numberIn(parameters, 'priorPartnerFactor'),
    weightingParamA: numberIn(parameters, 'weightingParamA'),
  };
}

function numberIn(parameters: Parameters, name: string): number | null {
  const value = parameters[name];
  return typeof value === 'number' ? value : null;
}
