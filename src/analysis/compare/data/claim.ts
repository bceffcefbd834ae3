/**
 * Claims (statements that an answer would make about runs) and objections (reasons why the runs do not support a
 * claim).
 */

import type { Scenario } from '../../../simulator/evidence/timeline.ts';
import type { Objection } from '../../../simulator/evidence/verdict.ts';
import type { CounterDescription } from '../../../simulator/model/protocols/description.ts';
import type { OutcomeDimension, Subject } from '../../../simulator/record/outcome-declaration.ts';
import type { Conditions } from './conditions.ts';
import type { ComparedRun, Sample } from './samples.ts';
import type { StatisticOutcome } from './traits.ts';

/** The fields of a sample that determine which claims it supports. */
export interface Experiment extends Scenario {
  /** See the same fields of `Sample`. */
  readonly conditions: Scenario['conditions'] &
    Partial<Pick<Conditions, 'graph' | 'sha256' | 'connection'>>;
  readonly planned?: number | null;
  readonly parameterValues?: Sample['parameterValues'];
  readonly lateRuns?: number;
  readonly runs: readonly ComparedRun[];
}

/**
 * How a statistic is computed. `mean`, `quantile` and `share` summarize one value per run. A rate is the total number of
 * events divided by the total node-hours. `pooled` and `maximum` cover the deliveries of all runs together.
 */
export type StatisticKind = 'mean' | 'quantile' | 'share' | 'rate' | 'pooled' | 'maximum';

/**
 * A statement that an answer would make about an outcome. If `below` or `above` is set, the claim is that the outcome
 * is on one side of a limit. Otherwise, the claim relies on the exact value, as a rank or a ratio does.
 */
export interface Claim {
  /**
   * These four fields are the same as in `Statistic`. `subject` also distinguishes a protocol's counter from a
   * built-in outcome with the same name.
   */
  readonly outcome: StatisticOutcome;
  readonly subject: Subject;
  readonly dimension: OutcomeDimension;
  readonly kind: StatisticKind;
  /** See `Statistic`. */
  readonly countsLeftOut?: true;
  /** A limit, in the outcome's unit, that the true value is claimed to be below or above. */
  readonly below?: number;
  readonly above?: number;
  /**
   * The reference values when several candidates are compared. `completeShare` is the highest share that any candidate
   * delivered or detected, and `mostComplete` is that candidate. `level` is the significance level of a comparison
   * with it. `activeShare` is the highest result of the function `activeShare` for any candidate.
   */
  readonly reference?: {
    readonly completeShare: number;
    readonly mostComplete: readonly Experiment[];
    readonly level: number;
    readonly activeShare: number;
  };
  /** What the question accepts, because it has a limit on it. */
  readonly accepts?: Accepted;
  /** Whether the claim is that a requirement is met, which needs more evidence than a rank or a failure. */
  readonly isPass?: boolean;
}

/** The shortcomings that raise no objection once a limit says how much of them is acceptable. */
export type Accepted = Partial<Record<'misses' | 'split' | 'wrongValue' | 'forgetting', boolean>>;

/** The subjects of the claims that are about items. */
export const ITEM_SUBJECTS: readonly Subject[] = ['delivery time', 'delivery share', 'item cost'];

export type { Objection, Problem } from '../../../simulator/evidence/verdict.ts';

/** Looks for one reason why the experiments of a candidate do not support a claim. */
export type SupportCheck = (experiments: readonly Experiment[], claim: Claim) => Objection | null;

/** Returns a check that applies `find` to each experiment, and reports the first objection. */
export function checkEach(
  find: (experiment: Experiment, claim: Claim) => Objection | null,
): SupportCheck {
  return (experiments, claim) =>
    experiments.map((experiment) => find(experiment, claim)).find(Boolean) ?? null;
}

/**
 * Two delivered shares are comparable if they differ by at most this amount. The value is 1 %, because even the 99th
 * percentile of delivery times ignores that share of the nodes.
 */
export const MISS_TOLERANCE = 0.01;

/** Returns what the protocol says about the counter that a claim is about, if it is about one. */
export function findCounter(
  { timedKind }: Experiment,
  { subject, outcome }: Claim,
): CounterDescription | undefined {
  return subject === 'counter' ? timedKind?.description?.outcomes?.[outcome] : undefined;
}
