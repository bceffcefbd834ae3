/**
 * What runs can show, as data. An answer lists its findings (list.ts) and has them worded (sentences.ts). `createAnswer`
 * then fills the headline by their precedence.
 */
import type { Precedence } from '../../../answer/precedence.ts';
import type { Statistic } from '../../data/statistic.ts';
import type { Arm, Entry, Standings } from './standings.ts';

/** The precedences that failures can have. */
export const FAILURE_PRECEDENCES: readonly Precedence[] = ['decisive', 'failure', 'doubt'];

/** The sets of conditions under which arms are compared. */
export interface Cases {
  readonly count: number;
  /** What they are, with the preposition that they take: "on" "graphs", or "for" "values of loss". */
  readonly preposition: string;
  readonly noun: string;
}

/** The named arms are among the leaders in these standings. */
export interface Lead {
  readonly kind: 'lead';
  readonly names: readonly string[];
  readonly standings: readonly Standings[];
  readonly cases: Cases;
  /** Whether no arm beats another in any other case. */
  readonly isTieElsewhere?: boolean;
}

/** The values of a statistic, from the best arm to the worst. */
export interface Range {
  readonly kind: 'range';
  readonly standings: Standings;
}

/** Some runs ended without a value. */
export interface Unfinished {
  readonly kind: 'unfinished';
  readonly statistic: Statistic;
  /** The arms that have such runs, the worst first. */
  readonly lacking: readonly (Arm & { readonly unfinished: number; readonly runs: number })[];
  readonly arms: readonly Arm[];
}

/** Something that went wrong. */
export type Failure =
  | Range
  | Unfinished
  /** Peers took restarts for failures, both with leaves and without. */
  | { readonly kind: 'restarts'; readonly standings: Standings; readonly crashes: Standings };

/** One arm sends far more than another. */
export interface Traffic {
  readonly kind: 'traffic';
  readonly statistic: Statistic;
  /** The two arms, in each case in which this holds. */
  readonly pairs: readonly { place: string; costly: Entry; cheap: Entry }[];
  readonly cases: Cases;
  /** Whether nodes send this traffic all the time, so that it matters to a choice between protocols whichever wins. */
  readonly isSteadyState: boolean;
  /** Whether all runs delivered everything despite their faults. */
  readonly isLossless: boolean;
}

/** What the leading algorithms ask of the nodes. */
export interface TradeOff {
  readonly kind: 'trade-off';
  readonly leaders: readonly Entry[];
  /** The baseline under the same conditions. Empty if it is a leader. */
  readonly baselines: readonly Arm[];
  /** The lead among the algorithms that need no knowledge of the whole graph, if a leader does need it. */
  readonly local?: Lead;
}

/** One thing that the runs show. */
export type Finding = { readonly precedence: Precedence } & (
  | Lead
  /** A headline has room for one sentence besides the answer, so a failure shares it with a standing cost. */
  | (Failure & { readonly cost?: Traffic })
  | Traffic
  | TradeOff
  /** Of all settings, this one moves the best row's value most. */
  | { readonly kind: 'effect'; readonly label: string; readonly standings: Standings }
  /** The arms only repeat one experiment. */
  | { readonly kind: 'replicates'; readonly noun: string; readonly standings: Standings }
  /** All runs delivered everything despite their faults. */
  | { readonly kind: 'lossless' }
  /** The rows have different seeds, each of which fixes another start. */
  | { readonly kind: 'starts' }
  /** No arm has a comparable value. */
  | { readonly kind: 'unknown'; readonly statistic: Statistic }
);
