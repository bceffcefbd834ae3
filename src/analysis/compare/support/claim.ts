/** What an answer wants to say about some runs, and why it may not. */

import { COUNTER_UNIT, type TimedKind } from '../../../simulation/record/timed-outcomes.ts';
import type { ComparedRun, Sample } from '../samples.ts';

/** The part of a sample that decides what it supports. */
export interface Experiment extends Pick<Sample, 'settings'> {
  readonly timedKind?: Partial<TimedKind>;
  readonly conditions: Pick<Sample['conditions'], 'nodes'>;
  readonly runs: readonly ComparedRun[];
}

/** A statement about an outcome. Without `below` and `above`, it rests on the value itself, as a rank or a ratio does. */
export interface Claim {
  /** The outcome's name and unit. The unit tells a protocol's counter from an outcome of the same name. */
  readonly outcome: string;
  readonly unit: string;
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

const SUBJECTS = {
  'delivery time': /^(mean|p\d+|max)_ms$/,
  'delivery share': /^(delivered|newest_delivered|converged)$/,
  'item cost': /^(bytes_per_item|(later_)?duplicates)$/,
  'traffic rate': /_per_s(_|$)/,
  detection: /^(first_suspect_ms|first_dead_ms|all_dead_ms|detected)$/,
  agreement: /^agreed_ms$/,
  alarms: /^(false_suspicions|false_deaths|healthy_deaths)$/,
} as const;

/** Outcomes of timed runs with the same subject are distorted by the same things. */
export type Subject = keyof typeof SUBJECTS | 'other';

/** Returns the subject of a claim's outcome. */
export function subjectOf({ outcome, unit }: Claim): Subject {
  const found = Object.entries(SUBJECTS).find(([, pattern]) => pattern.test(outcome));
  return found === undefined || unit === COUNTER_UNIT ? 'other' : (found[0] as Subject);
}
