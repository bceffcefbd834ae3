/** What an answer wants to say about some runs, and why it may not. */

import type { OutcomeDimension, Subject } from '../../../simulation/record/outcome-declaration.ts';
import type { TimedKind } from '../../../simulation/record/timed-outcomes.ts';
import type { ComparedRun, Sample } from '../samples.ts';

/** The part of a sample that decides what it supports. */
export interface Experiment extends Pick<Sample, 'settings'> {
  readonly timedKind?: Partial<TimedKind>;
  readonly conditions: Pick<Sample['conditions'], 'nodes'>;
  readonly runs: readonly ComparedRun[];
}

/** A statement about an outcome. Without `below` and `above`, it rests on the value itself, as a rank or a ratio does. */
export interface Claim {
  /** As in a Statistic. The subject also tells a protocol's counter from an outcome of the same name. */
  readonly outcome: string;
  readonly subject: Subject;
  readonly dimension: OutcomeDimension;
  /** A limit that the true value is claimed to be below, or above, in the outcome's unit. */
  readonly below?: number;
  readonly above?: number;
  /** In a contest, the best of all candidates: the share delivered or detected, and `activeShare`. */
  readonly standard?: { readonly completeShare: number; readonly activeShare: number };
  /** Whether the question says itself how much must be delivered, so that a lower share is no objection. */
  readonly acceptsMisses?: boolean;
}

/** Why runs do not support a claim. Plain JSON. */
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

/** Shares delivered that differ by no more than this are comparable. Even p99 ignores this share of the nodes. */
export const MISS_TOLERANCE = 0.01;
