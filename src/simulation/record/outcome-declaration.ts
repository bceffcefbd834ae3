/** What a number measures. It decides how the number is written, and which units a limit on it can have. */
export type OutcomeDimension =
  | 'rounds'
  /** Milliseconds. */
  | 'time'
  | 'messages'
  | 'bytes'
  /** Bytes per second. */
  | 'byte rate'
  /** Events per node and hour. */
  | 'event rate'
  /** From 0 to 1, written in percent. */
  | 'share'
  | 'hops'
  | 'number';

/**
 * What outcomes are about, in the order of a table's columns. The same things distort all outcomes of one subject: a run
 * that ends too early, for example, understates each delivery time.
 */
export const SUBJECTS = [
  'speed',
  'reach',
  'load',
  'delivery share',
  'delivery time',
  'detection',
  'agreement',
  'alarms',
  'overlay',
  'traffic rate',
  'item cost',
  'other',
  'counter',
] as const;

/** One of SUBJECTS. A `counter` is declared by a protocol. */
export type Subject = (typeof SUBJECTS)[number];

/** The cells of a run's row that tell whether an outcome has its final value. */
export interface EndedRun {
  readonly converged: boolean;
  readonly cut_off?: number;
  readonly mean_ms?: number | null;
  readonly crashes?: number;
  readonly detected?: number | null;
}

/** What becomes of the runs that end before an outcome has its final value. They never win a comparison or meet a limit. */
export interface MissingValues {
  /**
   * - censored: such a run has a value that is too low, so the mean of all runs is shown as a lower bound
   * - partial: the mean of the runs that have a value is shown, with their number
   */
  readonly policy: 'censored' | 'partial';
  /** What such runs did, as in "3 of 10 runs missed a crash". */
  readonly reason: string;
  /** Checks whether a run is one of them although it has a value. */
  isUnfinished?(run: EndedRun): boolean;
  /** Checks whether a run without a value says nothing about the outcome, so that it is not one of them. */
  isMoot?(run: EndedRun): boolean;
}

/** What the tables of outcomes in rounds and in time both say of an outcome. */
export interface OutcomeDeclaration {
  /** Its name above a column of a table. */
  readonly heading: string;
  /** Its name in sentences and on axes (default: the heading). */
  readonly label?: string;
  readonly dimension: OutcomeDimension;
  /** Its unit in words, for people. Code goes by `dimension`. */
  readonly unit: string;
  /** Default: other. */
  readonly subject?: Subject;
  /** What it is in one run, as captions and docs say it: in lower case, without a period. */
  readonly definition: string;
  /** null: neither less nor more is better. */
  readonly lessIsBetter: boolean | null;
  readonly type: 'integer' | 'number';
  /** The bounds of its values, if it has any. */
  readonly min?: number;
  readonly max?: number;
  /** Whether it is null in runs that never get that far. */
  readonly isNullable?: true;
  /** Absent: a null is unknown. */
  readonly missing?: MissingValues;
  /** Number of decimals to which it is rounded in rows (default: all). */
  readonly storedDecimals?: number;
  /** Whether only files have it, and not the web UI's table of runs. */
  readonly isDetail?: true;
  /** Which simulations have it, as Markdown for the docs; absent: all of its table do. */
  readonly existsWith?: string;
  /** How several runs are summarized in tables, JSON and CSV; absent: only on request, with `--outcome`. */
  readonly summary?: OutcomeSummary;
  /**
   * With a priority and a summary, it has a column in the tables of `run` and `compare`. Where room is short, those with the
   * highest number go first, and those with 1 never.
   */
  readonly priority?: Priority;
}

/** How much a column matters, from 1 (most) to 4. */
export type Priority = 1 | 2 | 3 | 4;

/** How an outcome is summarized over runs. */
export interface OutcomeSummary {
  /**
   * - mean: the mean alone
   * - interval: the mean with its 95 % confidence interval, cut to the bounds
   * - censored: the same and the median, where a run that did not converge counts as infinite
   * - rate: events per node and hour. A run has its value times its `node_hours` of them, which may be few or none
   */
  readonly kind: 'mean' | 'interval' | 'censored' | 'rate';
  /** Number of decimals in tables, for the dimensions that have no units to scale them by. */
  readonly decimals: number;
  /** Whether tables divide it by the number of nodes. */
  readonly isPerNode?: true;
  /** Replaces the outcome's heading where the summary needs other words. */
  readonly heading?: string;
  /** Whether a run whose row lacks it counts with its implied value. */
  readonly isImplied?: true;
  /** The value that needs no column if all rows have it. */
  readonly omittedAt?: number;
}
