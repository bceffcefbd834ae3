import { formatDelays } from '../../base/statistics/index.ts';
import type { Parameters } from '../../strategies/index.ts';
import type { TimedMeasurements } from '../engine/events/measurements.ts';
import type { Aggregate } from '../model/index.ts';
import { BUILTIN_PROTOCOLS, type Protocol } from '../model/protocols/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { hasNonDefaultBehavior } from '../model/settings.ts';
import { CORRECTIONS } from '../plan/rules.ts';
import type { RunPlace, RunRecord, Summary } from '../results/index.ts';
import type { RunResult } from '../run/executors/tally.ts';
import {
  isPooled,
  namedOutcomes,
  OUTCOMES,
  type RunOutcome,
  recordedOutcomes,
} from './outcomes.ts';
import { HISTOGRAM_COLUMN, outcomesOfProtocol, type TimedKind } from './timed-outcomes.ts';

/** The values that all rows of an execution share. */
export interface RowsOrigin {
  readonly place: Pick<RunPlace, 'simulation' | 'graph' | 'execution'>;
  readonly aggregate: Aggregate;
  /** Null if the seeds that the nodes use are unknown. */
  readonly seed: number | null;
  readonly configured: ConfiguredAlgorithm;
  /** The outcomes that the simulation has; see listRunOutcomes. */
  readonly outcomes: readonly RunOutcome[];
  /** Whether a timed protocol spreads items. */
  readonly isBroadcast?: boolean;
  /** The revision of the rules (default: 1). */
  readonly rules?: number;
}

/**
 * An algorithm's name and its values for the three parameters that also exist in the original Python implementation. A
 * parameter is null if the algorithm does not use it.
 */
export type ConfiguredAlgorithm = Pick<
  Summary,
  'algorithm' | 'factor' | 'priorPartnerFactor' | 'weightingParamA'
>;

/** The fields of a plan or manifest that determine which outcomes its runs have. */
export interface OutcomesOrigin {
  readonly spec: SimulationSpec;
  readonly endsCutOff?: boolean;
  readonly addedOutcomes?: readonly string[];
  readonly timedKind?: TimedKind;
}

/** Returns the outcomes that the runs of a plan or a manifest have, in the order of runs.csv. */
export function listRunOutcomes({
  spec,
  endsCutOff = false,
  addedOutcomes = [],
  timedKind,
}: OutcomesOrigin): RunOutcome[] {
  if (timedKind !== undefined) {
    return [...recordedOutcomes(timedKind), ...namedOutcomes(outcomesOfProtocol(timedKind))];
  }
  const builtIn: Readonly<Record<string, Protocol>> = BUILTIN_PROTOCOLS;
  const protocol = builtIn[spec.protocol ?? 'push-pull'];
  const isPlain = !hasNonDefaultBehavior(spec);
  return OUTCOMES.filter(
    ({ name, exists }) =>
      addedOutcomes.includes(name) || (exists?.(spec, protocol, isPlain, endsCutOff) ?? true),
  );
}

/** Creates the stored record of a run from its result. */
export function createRunRecord(
  { place, seed, configured, aggregate, outcomes, isBroadcast = false, rules = 1 }: RowsOrigin,
  run: number,
  result: RunResult | TimedMeasurements,
): RunRecord {
  const record: Record<string, unknown> = {
    simulation: place.simulation,
    graph: place.graph,
    algorithm: configured.algorithm,
    factor: configured.factor ?? null,
    prior_partner_factor: configured.priorPartnerFactor ?? null,
    weighting_param_a: configured.weightingParamA ?? null,
    execution: place.execution,
    run,
    seed,
    // The order of keys is part of the stored format: `num_rounds` must precede `converged` and `value`.
    ...('rounds' in result && { num_rounds: result.rounds }),
    converged: 'rounds' in result ? result.converged : hasConverged(result, isBroadcast, rules),
    value: result.value,
  };
  for (const { name, of, storedDecimals } of outcomes) {
    record[name] = rounded(of(result as never), storedDecimals);
  }
  if ('rounds' in result) {
    record[aggregate === 'mean' ? 'spread' : 'holding'] = result.curve;
    if ('peak' in record) record.activeNodes = result.activeNodes;
    if ('mean_error' in record) record.meanErrors = result.meanErrors;
  } else {
    if (outcomes.some(isPooled)) record[HISTOGRAM_COLUMN] = formatDelays(result.spread.delays);
    record.delivery = computeDeliveryCurve(result);
  }
  return record as RunRecord;
}

function hasConverged(
  { spread, value, membership }: TimedMeasurements,
  isBroadcast: boolean,
  rules: number,
): boolean {
  if (membership?.isWhole === false) return false;
  const isDelivered = spread.delivered === spread.pairs;
  if (isBroadcast) return isDelivered;
  return value !== null && (isDelivered || rules < CORRECTIONS.converged.revision);
}

/**
 * Returns a run's delivery curve as fractions with 4 decimal places. They are rounded down, so that a value of 1 always
 * means that everything was delivered.
 */
function computeDeliveryCurve({ spread: { curve, pairs } }: TimedMeasurements): number[] {
  return curve.map((count) => (pairs === 0 ? 1 : Math.floor((count * 1e4) / pairs) / 1e4));
}

function rounded(value: number | null, decimals: number | undefined): number | null {
  if (value === null || decimals === undefined) return value;
  const scale = 10 ** decimals;
  return Math.round(value * scale) / scale;
}

/** Returns an algorithm's name together with its parameter values in an execution. */
export function toConfiguredAlgorithm(
  algorithm: string,
  parameters: Parameters,
): ConfiguredAlgorithm {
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
