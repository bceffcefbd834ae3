/** What a kind of simulation declares, so that the steps of an analysis need not ask which kind they have. */
import type { TwoMeans } from '../../../base/statistics/index.ts';
import type { RunOutcome } from '../../../simulation/record/outcomes.ts';
import type { Design, Level, Levels, Variable } from '../distinguish/variables.ts';
import type { Estimate } from '../estimate.ts';
import type { Sample } from '../samples.ts';
import type { Kinds } from '../statistic.ts';
import type { MainOutcomes } from './main-outcomes.ts';

/** Simulations in rounds, or timed ones, which include membership and live runs. Only runs of one kind are compared. */
export interface Kind {
  /** As in "runs in rounds". */
  readonly name: 'rounds' | 'time';
  /** The variable with which the name of a row begins. */
  readonly rowSubject: 'algorithm' | 'protocol';
  /** The variables by whose levels `--baseline` can name a row. */
  readonly baselineVariables: readonly Kind['rowSubject'][];

  /** Returns the outcomes that summaries of these samples have, as far as their runs do. */
  summarized(samples: readonly Sample[]): readonly RunOutcome[];
  /** What tables are ranked by, unless `findMain` chooses another outcome. */
  readonly rankedBy: RunOutcome;
  /** Returns the outcomes that matter for samples, if that depends on their protocols and faults. */
  findMain(samples: readonly Sample[]): MainOutcomes | undefined;
  /** Returns the outcome that says how fast samples are. */
  speedOf(samples: readonly Sample[]): string;
  /** Returns the outcomes of speed and of traffic, also for plans, which have no runs. */
  typicalOutcomes(kinds: Kinds): [speed: string, traffic: string];
  /** Returns the p-value of equal means; null: they cannot be tested. */
  testDifference(means: TwoMeans): number | null;
  /** Returns what a choice must say about a candidate, whatever is required of it. */
  describeCandidate(samples: readonly Sample[]): CandidateFacts;

  /** Returns the settings and the parameters of each sample. `asked` has the names of variables that users gave. */
  readLevels(
    samples: readonly Sample[],
    asked: readonly string[],
  ): { readonly settings: Record<string, Level>[]; readonly parameters: readonly Levels[] };
  /** Returns the label and the unit of a variable, if they do not follow from its name. */
  describeVariable(name: string): Partial<Variable> | null;
  /** Returns the variables whose levels follow from those of others. */
  findFollowing(
    varying: readonly Variable[],
    levels: readonly Levels[],
    asked: readonly string[],
    samples: readonly Sample[],
  ): Variable[];
  /** Returns the variables that tell the tables of a ranking apart, and not its rows. */
  tableVariables(design: Design): Variable[];
  /** Returns the defaults of a sample that its protocol, its graph or its other settings decide. */
  defaultsOf(sample: Sample): Levels;
  /** Returns the variables that a full caption states even if they have their defaults. */
  statedVariables(samples: readonly Sample[]): readonly string[];
  /** Returns sentences on what happens in a run, and when it ends. */
  describeRuns(design: Design): string[];
}

/** What a candidate of a choice has only with some protocols. */
export interface CandidateFacts {
  /** Only of timed runs: the mean share of pairs that were delivered, and whether runs end when the nodes agree. */
  readonly delivered?: number;
  readonly isExchange?: boolean;
  /** Only with a membership protocol: the mean share of crashes that were detected, and with full views the false deaths. */
  readonly detected?: number;
  readonly falseDeaths?: Estimate;
}
