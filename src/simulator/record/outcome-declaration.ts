import type { Message } from '../../base/errors/index.ts';

/**
 * The kind of quantity that an outcome measures. It determines how values are formatted, and which units users can
 * write in a limit for the outcome.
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
  /** A fraction from 0 to 1, displayed as a percentage. */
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
  'holdings',
  'detection',
  'leaves',
  'agreement',
  'alarms',
  'overlay',
  'traffic rate',
  'item cost',
  'other',
  'counter',
] as const;

/** One of `SUBJECTS`. The subject `counter` is for outcomes that a protocol declares itself. */
export type Subject = (typeof SUBJECTS)[number];

/** A property of an outcome on which the rules of verdicts and answers depend, beyond its subject and dimension. */
export type Trait =
  /** It grows until a run converges or heals, so a run that is cut short gives a lower bound. */
  | 'cumulative'
  /** It describes the end of a run, and so means nothing if a temporary fault was not over by then. */
  | 'end state'
  /** It is a mean over the time of a run, so it depends on the duration. */
  | 'time average'
  /** It is 0 or 1 in each run. */
  | 'indicator'
  /** It is the mean time until news arrives, so the row with the lowest is called the fastest. */
  | 'speed'
  /** It is the share of the nodes that a rumor misses, or the number of those that an epidemic reaches. */
  | 'missed share'
  | 'outbreak size'
  /** It is the share of the deliveries that happen at all, or of those that meet the deadline. */
  | 'delivered share'
  | 'deadline'
  /** It counts what is owed to the nodes that are up at the end, even if they were down in between. */
  | 'survivors'
  /** It also counts the items that were due, but never published. */
  | 'counts unpublished'
  /** It is known once the items are published, whatever becomes of them. */
  | 'at source'
  /** It is perfect in a run in which no delivery was expected. */
  | 'vacuous'
  /** It is traffic, of the time in which items are published only, or including that of idle time. */
  | 'while publishing'
  | 'includes upkeep'
  /** It counts a kind of false alarm. */
  | 'false deaths'
  | 'mistaken leaves'
  /** It counts only nodes that no fault affects, or is divided by the number of restarts. */
  | 'healthy only'
  | 'per restart'
  /** It measures a shortcoming, so a limit on it says how much of that is acceptable. */
  | 'measures misses'
  | 'measures split'
  | 'measures error'
  | 'measures forgetting';

/** The cells of a run's row that tell whether the run lasted long enough for an outcome to be fully measured. */
export interface EndedRun {
  readonly converged: boolean;
  readonly cut_off?: number;
  readonly mean_ms?: number | null;
  readonly crashes?: number;
  readonly detected?: number | null;
  readonly leaves?: number;
  readonly leaves_known?: number | null;
  readonly caught_up?: number | null;
  readonly delivery_histogram?: string;
}

/**
 * How to treat unfinished runs, that is, runs that end before the outcome is fully measured. Such runs never win a
 * comparison, and never count as meeting a limit on the outcome.
 */
export interface MissingValues {
  /**
   * How the mean is reported if some runs are unfinished:
   * - censored: the value of an unfinished run is too low, so the mean of all runs is shown as a lower bound
   * - partial: only the runs that have a value are averaged, and their number is shown with the mean
   */
  readonly policy: 'censored' | 'partial';
  /** A phrase that describes the unfinished runs, such as "missed a crash" in "3 of 10 runs missed a crash". */
  readonly reason: string;
  /** Checks whether a run is unfinished even though it has a value. */
  isUnfinished?(run: EndedRun): boolean;
  /**
   * For a run without a value, checks whether the outcome simply does not apply, such as a detection time in a run
   * without crashes. Such a run does not count as unfinished.
   */
  isMoot?(run: EndedRun): boolean;
}

/** The properties that round-based and timed outcomes have in common. */
export interface OutcomeDeclaration {
  /** The column heading in tables. */
  readonly heading: string;
  /** The name in sentences and on axes (default: the heading). */
  readonly label?: string;
  /** The subject of a headline, if the label is too terse for that. */
  readonly noun?: string;
  readonly dimension: OutcomeDimension;
  /** The unit in words, for display only. Code uses `dimension`. */
  readonly unit: string;
  /** The topic that the outcome is grouped under (default: `other`). */
  readonly subject?: Subject;
  /** The outcome's definition for a single run, as used in captions and docs: lowercase, without a final period. */
  readonly definition: string;
  /** Whether lower values are better; null if neither direction is better. */
  readonly lessIsBetter: boolean | null;
  /** All traits that apply. Rules read these instead of the name, so that they cover a new outcome too. */
  readonly traits: readonly Trait[];
  readonly type: 'integer' | 'number';
  /** The bounds of its values, if it has any. */
  readonly min?: number;
  readonly max?: number;
  /**
   * What no value can exceed, if that depends on the simulation: its number of nodes, or the duration of its runs. A limit
   * on the mean is then tested without an assumption about rare runs.
   */
  readonly ceiling?: 'nodes' | 'duration';
  /** Set if the outcome is the moment at which this share of the nodes holds the final value. */
  readonly milestone?: number;
  /** Whether the value can be null. That happens if a run ends before the outcome is determined. */
  readonly isNullable?: true;
  /** How to treat unfinished runs. If absent, a null value means unknown. */
  readonly missing?: MissingValues;
  /**
   * The outcome that measures what this outcome's name suggests. Answers show that one instead, if the runs record it.
   */
  readonly replacedBy?: string;
  /** Number of decimal places in stored rows (default: full precision). */
  readonly storedDecimals?: number;
  /** Whether the outcome appears only in files, and not in the web UI's runs table. */
  readonly isDetail?: true;
  /**
   * Which simulations have this outcome, for the docs and for errors. If absent, all simulations of its kind (round-based
   * or timed) have it.
   */
  readonly existsWith?: Message;
  /**
   * How several runs are summarized in tables, JSON and CSV. If absent, the outcome is summarized only when requested
   * with `--outcome`.
   */
  readonly summary?: OutcomeSummary;
  /**
   * The importance of the outcome's column in the tables that `gossip run` and `gossip compare` print. An outcome gets
   * such a column only if it has both a priority and a summary. If a table is too wide, the columns with the highest
   * priority number are dropped first. Columns with priority 1 are never dropped.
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
   * - pooled: a quantile or a share of the deliveries of all runs together, read from the runs' histograms
   * - maximum: the largest delivery time in any run, which has no interval
   */
  readonly kind: 'mean' | 'interval' | 'censored' | 'rate' | 'pooled' | 'maximum';
  /** The probability of a pooled quantile, such as 0.99. */
  readonly probability?: number;
  /**
   * Number of decimal places in tables. It is ignored for dimensions that are displayed with an automatically chosen
   * unit.
   */
  readonly decimals: number;
  /** Whether tables divide the outcome by the number of nodes. */
  readonly isPerNode?: true;
  /** Overrides the outcome's heading in summary tables. */
  readonly heading?: string;
  /**
   * Whether to include runs that did not record the outcome. Their value is then derived from their other cells by the
   * outcome's `implied` function.
   */
  readonly isImplied?: true;
  /** The column is omitted if all rows have this value. */
  readonly omittedAt?: number;
}
