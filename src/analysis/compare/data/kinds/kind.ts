import type { Mode } from '../../../../simulator/model/settings.ts';
import type { RunOutcome } from '../../../../simulator/record/outcomes.ts';
import type { Claim, Experiment, SupportCheck } from '../claim.ts';
import type { Estimate } from '../estimate.ts';
import type { Sample } from '../samples.ts';
import type { Kinds } from '../statistic.ts';
import type { Design, Level, Levels, Variable } from '../variables.ts';
import type { MainOutcomes } from './main-outcomes.ts';

/**
 * A kind of simulation: round-based or timed. Membership runs and live runs count as timed. Only runs of the same kind
 * are compared.
 *
 * @typeParam KindSample the samples of this kind. `kindOf` finds the kind to which a sample may be passed.
 */
export interface Kind<KindSample extends Sample = Sample> {
  readonly name: 'rounds' | 'time';
  /** What texts call the runs of this kind, such as "timed runs". */
  readonly label: string;
  /** What texts call a row of a comparison. */
  readonly rowNoun: string;
  /** The variable that a row's name starts with. */
  readonly rowSubject: 'algorithm' | 'protocol';
  /** The variables whose levels can be given as `baseline` to identify a row. */
  readonly baselineVariables: readonly Kind['rowSubject'][];

  /** Returns the outcomes to include in summaries of these samples, provided that their runs have them. */
  summarized(samples: readonly KindSample[]): readonly RunOutcome[];
  /** The outcome that tables are ranked by, unless `findMain` selects another. */
  readonly rankedBy: RunOutcome;
  /**
   * Selects the outcomes to rank by and to show, based on the samples' protocols and faults. Returns undefined if the
   * defaults of this kind apply.
   */
  findMain(samples: readonly KindSample[]): MainOutcomes | undefined;
  /** Returns the name of the outcome that measures the speed of these samples. */
  speedOf(samples: readonly KindSample[]): string;
  /** Returns the names of the typical speed and traffic outcomes. Also works for plans, which have no runs yet. */
  typicalOutcomes(kinds: Kinds): [speed: string, traffic: string];
  /** Returns the results to report for every candidate of a choice, even if no requirement mentions them. */
  describeCandidate(samples: readonly KindSample[]): CandidateFacts;
  readonly csv: {
    /** The shares that are listed beside each value of a trend. */
    readonly trendShares: readonly 'delivered'[];
    /** Matches the columns of a ranking that mean nothing for this kind. */
    readonly omittedColumns?: RegExp;
  };

  /** The checks of whether a measured value misleads. The first objection is reported. */
  readonly supportChecks: readonly SupportCheck[];
  /** Returns the mean share of their work that runs completed. Competing candidates must have similar shares. */
  completeShare(experiments: readonly Experiment[], claim: Claim): number;

  /** Returns the settings and parameters of each sample. `requestedNames` are the variables that the user named. */
  readLevels(
    samples: readonly KindSample[],
    requestedNames: readonly string[],
  ): { readonly settings: Record<string, Level>[]; readonly parameters: readonly Levels[] };
  /** Returns a sample's mode, which determines the settings that apply to it. */
  modeOf(sample: KindSample): Mode;
  /** Returns how a variable is shown among samples with these levels, or null if the defaults derived from its name apply. */
  describeVariable(name: string, all: readonly Levels[]): Partial<Variable> | null;
  /** Returns the variables whose levels are determined by other variables. */
  findFollowing(
    varying: readonly Variable[],
    levels: readonly Levels[],
    requestedNames: readonly string[],
    samples: readonly KindSample[],
  ): Variable[];
  /** Returns the variables that distinguish the tables of a ranking, as opposed to the rows within a table. */
  tableVariables(design: Design): Variable[];
  /** Returns the default values that depend on a sample's protocol, graph or other settings. */
  defaultsOf(sample: KindSample): Levels;
  /** Returns the variables that a full caption lists even if they have their default values. */
  statedVariables(samples: readonly KindSample[]): readonly string[];
  /** Returns sentences that say what happens in a run and when it ends. */
  describeRuns(design: Design): string[];
}

/** The fields of a choice candidate that exist only for some protocols. */
export interface CandidateFacts {
  /**
   * Both fields are set only for timed runs. `delivered` is the mean share of (item, node) pairs that were delivered.
   * `isExchange` says whether the protocol is an exchange protocol, whose runs end when the nodes agree.
   */
  readonly delivered?: number;
  /** The mean of `delivered_to_survivors`. Set only if the runs record it. */
  readonly deliveredToSurvivors?: number;
  readonly isExchange?: boolean;
  /**
   * Both fields are set only for membership protocols. `detected` is the mean share of crashes that were detected.
   * `falseDeaths` is the rate of false deaths, and is set only if the protocol has full views.
   */
  readonly detected?: number;
  readonly falseDeaths?: Estimate;
}
