/** The inputs and results of a search. The library's types import this module, so it must not depend on the planner's. */
import type { Interval } from '../../base/statistics/summary.ts';
import type { SettingName } from '../../simulator/model/settings.ts';
import type { Parameters } from '../../strategies/strategy.ts';
import type { Answer } from '../answer/answer.ts';

/** The settings that the user may give. */
export const CONDITIONS = [
  'nodes',
  'nodeTable',
  'connect',
  'orderNodes',
  'communities',
  'measureDecimals',
  'protocol',
  'aggregate',
  'fanOut',
  'schedule',
  'clock',
  'runningFor',
  'start',
  'source',
  'sources',
  'redraw',
  'faults',
  'tolerance',
  'maxRounds',
  'seed',
] as const satisfies SettingName[];

/** An algorithm, and those of its parameters that differ from their defaults. */
export interface Candidate {
  readonly algorithm: string;
  readonly parameters: Parameters;
}

/** A candidate with the trials that it had. Runs that did not finish count with the rounds that they were given. */
export interface RacedCandidate extends Candidate {
  readonly runs: number;
  /** Null if the rumor could spread in none of its runs. */
  readonly meanRounds: number | null;
  readonly unfinished: number;
}

/** The races: among all candidates, those that need no knowledge of the graph, and the original's 28 algorithms. */
export type Race = 'best' | 'bestKnowingNothing' | 'bestOriginal';

/** A winner of a race, or `default`. */
export interface Finalist extends Candidate {
  /** The races that it won in the trials. The new runs decide on the pick. */
  readonly won?: readonly Race[];
  /** Its speed-up in trials with shuffled turns; null for `default`, and unless turns are ascending. */
  readonly shuffledSpeedUp: number | null;
}

/** The result of a search. */
export interface Search {
  /** `default`, and the winners of the races, without repeats. */
  readonly finalists: readonly Finalist[];
  /** The number of new runs for each finalist. */
  readonly repetitions: number;
  readonly candidates: readonly RacedCandidate[];
  /** For each race, how many candidates left for lack of budget, although they could still be 2 % faster. */
  readonly unresolved: Readonly<Record<Race, number>>;
  /** The mean rounds of flooding from the starts of the new runs; null if that is no lower bound. */
  readonly lowerBound: number | null;
}

/** A finalist with the numbers of its new runs. */
export interface BestRow extends Finalist {
  /** The folder of its simulation. */
  readonly folder: string;
  /** What each node must know about the graph, such as `nothing` or `the whole graph`. */
  readonly knows: string;
  /** The mean. A run that did not finish counts with the rounds that it was given. */
  readonly rounds: number;
  /** The 95 % confidence interval of the mean. */
  readonly interval: Interval | null;
  readonly unfinished: number;
  /** Mean exchanges per round of the busiest node. */
  readonly maxLoad: number | null;
  /** The mean share of the nodes that end with the final value, if runs record it. */
  readonly reached?: number;
  /** Over `default`; null if the runs support none. The intervals of all rows together have 95 % confidence. */
  readonly speedUp: { readonly ratio: number; readonly interval: Interval | null } | null;
}

/** The answer of a search, with its data. */
export interface BestAnswer extends Answer, Omit<Search, 'finalists'> {
  readonly graph: string;
  readonly seed: number;
  readonly best: BestRow;
  /** The best whose nodes need no knowledge of the graph. */
  readonly bestKnowingNothing: BestRow;
  /** The best of the 28 algorithms of the original Python implementation, after tuning. */
  readonly bestOriginal: BestRow;
  /** The rows of the table. */
  readonly finalists: readonly BestRow[];
}
