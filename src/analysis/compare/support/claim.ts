/**
 * Claims (statements that an answer would make about runs) and objections (reasons why the runs do not support a
 * claim).
 */

import type { OutcomeDimension, Subject } from '../../../simulation/record/outcome-declaration.ts';
import type { TimedKind } from '../../../simulation/record/timed-outcomes.ts';
import type { ComparedRun, Sample } from '../samples.ts';

/** The fields of a sample that determine which claims it supports. */
export interface Experiment extends Pick<Sample, 'settings'> {
  readonly timedKind?: Partial<TimedKind>;
  readonly conditions: Pick<Sample['conditions'], 'nodes'>;
  readonly runs: readonly ComparedRun[];
}

/**
 * A statement about an outcome. Without `below` and `above`, the claim depends on the value itself, as a rank or a
 * ratio does.
 */
export interface Claim {
  /**
   * These three fields are the same as in `Statistic`. `subject` also distinguishes a protocol's counter from a
   * built-in outcome with the same name.
   */
  readonly outcome: string;
  readonly subject: Subject;
  readonly dimension: OutcomeDimension;
  /** A limit, in the outcome's unit, that the true value is claimed to be below or above. */
  readonly below?: number;
  readonly above?: number;
  /**
   * Set when candidates are compared: the highest delivered or detected share, and the highest `activeShare`, among all
   * candidates.
   */
  readonly standard?: { readonly completeShare: number; readonly activeShare: number };
  /**
   * Whether the question itself specifies how much must be delivered, in which case incomplete delivery raises no
   * objection.
   */
  readonly acceptsMisses?: boolean;
}

/** A reason why runs do not support a claim. Plain JSON. */
export interface Objection {
  readonly reason:
    | 'late'
    | 'not-applicable'
    | 'missed-fault'
    | 'cut-short'
    | 'incomplete'
    | 'idle'
    | 'diluted';
  /** What happened in the runs, as a clause. */
  readonly problem: string;
  /** How to change the experiment or the question, as a clause that names flags. */
  readonly fix: string;
}

/** An objection before its reason is attached. */
export type Problem = Omit<Objection, 'reason'>;

/** Delivered shares that differ by no more than this are comparable. Even p99 ignores this share of the nodes. */
export const MISS_TOLERANCE = 0.01;
