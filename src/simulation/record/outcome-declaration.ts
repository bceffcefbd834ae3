/**
 * The kind of quantity that an outcome measures. It determines how values are formatted, and which units a limit on the
 * outcome can have.
 */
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
 * The topics that outcomes are grouped by, in the order of table columns. All outcomes of one subject share the same
 * sources of bias: for example, a run that ends too early understates every delivery time.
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

/** The cells of a run's row that indicate whether an outcome reached its final value. */
export interface EndedRun {
  readonly converged: boolean;
  readonly cut_off?: number;
  readonly mean_ms?: number | null;
  readonly crashes?: number;
  readonly detected?: number | null;
}

/**
 * How to treat unfinished runs, which end before an outcome reaches its final value. Such runs never win a comparison
 * or meet a limit.
 */
export interface MissingValues {
  /**
   * - censored: an unfinished run has a value that is too low, so the mean of all runs is shown as a lower bound
   * - partial: the mean of the runs that have a value is shown, along with the number of those runs
   */
  readonly policy: 'censored' | 'partial';
  /** A phrase that describes the unfinished runs, such as "missed a crash" in "3 of 10 runs missed a crash". */
  readonly reason: string;
  /** Checks whether a run is unfinished even though it has a value. */
  isUnfinished?(run: EndedRun): boolean;
  /** Checks whether the outcome does not apply to a run without a value, so that the run does not count as unfinished. */
  isMoot?(run: EndedRun): boolean;
}

/** The properties that round-based and timed outcomes have in common. */
export interface OutcomeDeclaration {
  /** The column heading in tables. */
  readonly heading: string;
  /** The name in sentences and on axes (default: the heading). */
  readonly label?: string;
  readonly dimension: OutcomeDimension;
  /** The unit in words, for display only. Code uses `dimension`. */
  readonly unit: string;
  /** Default: other. */
  readonly subject?: Subject;
  /** The outcome's definition for a single run, as used in captions and docs: lowercase, without a final period. */
  readonly definition: string;
  /** Whether lower values are better; null if neither direction is better. */
  readonly lessIsBetter: boolean | null;
  readonly type: 'integer' | 'number';
  /** The bounds of its values, if it has any. */
  readonly min?: number;
  readonly max?: number;
  /** Whether the value can be null, in runs that end before it is determined. */
  readonly isNullable?: true;
  /** How to treat unfinished runs. If absent, a null value means unknown. */
  readonly missing?: MissingValues;
  /** Number of decimal places in stored rows (default: full precision). */
  readonly storedDecimals?: number;
  /** Whether the outcome appears only in files, and not in the web UI's runs table. */
  readonly isDetail?: true;
  /**
   * Which simulations have this outcome, as Markdown for the docs. If absent, all simulations of its kind (round-based
   * or timed) have it.
   */
  readonly existsWith?: string;
  /**
   * How several runs are summarized in tables, JSON and CSV. If absent, the outcome is summarized only when requested
   * with `--outcome`.
   */
  readonly summary?: OutcomeSummary;
  /**
   * An outcome with both a priority and a summary gets a column in the tables of `run` and `compare`. If space is
   * short, columns with the highest number are dropped first. Priority 1 is never dropped.
   */
  readonly priority?: Priority;
}

/** How much a column matters, from 1 (most) to 4. */
export type Priority = 1 | 2 | 3 | 4;

/** How an outcome is summarized over runs. */
export interface OutcomeSummary {
  /**
   * - mean: the mean alone
   * - interval: the mean with its 95% confidence interval, clamped to the outcome's bounds
   * - censored: like `interval`, plus the median, in which a run that did not converge counts as infinite
   * - rate: events per node-hour. A run's event count is its value times its `node_hours`, and may be small or zero
   */
  readonly kind: 'mean' | 'interval' | 'censored' | 'rate';
  /** Number of decimal places in tables. It applies only to dimensions that are not scaled to a unit. */
  readonly decimals: number;
  /** Whether tables divide it by the number of nodes. */
  readonly isPerNode?: true;
  /** Overrides the outcome's heading in summary tables. */
  readonly heading?: string;
  /** Whether a run whose row lacks the outcome is counted with the outcome's implied value. */
  readonly isImplied?: true;
  /** The column is omitted if all rows have this value. */
  readonly omittedAt?: number;
}
