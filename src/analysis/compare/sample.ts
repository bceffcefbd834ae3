import type { Knowledge } from '../../model/strategies/index.ts';
import type { PartialRunRow } from '../../simulation/storage/index.ts';
import type { BehaviorTexts } from './behavior-texts.ts';
import type { Conditions } from './conditions.ts';

/** The fields of a run that are compared. */
export type ComparedRun = Pick<
  PartialRunRow,
  | 'run'
  | 'num_rounds'
  | 'converged'
  | 'value'
  | 'exchanges'
  | 'useful'
  | 't50'
  | 't90'
  | 't99'
  | 'max_load'
  | 'messages'
  | 'residue'
  | 'traffic'
  | 't_last'
  | 'time100'
  | 'reached'
>;

/** The runs of one algorithm with one combination of parameters on one graph. */
export interface Sample {
  readonly conditions: Conditions;
  /** Folder of the simulation. */
  readonly folder: string;
  readonly algorithm: string;
  /** Number of the combination of parameters in its simulation, from 1. */
  readonly execution: number;
  /** Parameters as text: "factor=1.5 favor=inside". */
  readonly parameters: string;
  /** What nodes do in an exchange. */
  readonly behavior: BehaviorTexts;
  /** What each node must know; null: unknown. */
  readonly knows: Knowledge | null;
  /** Seed of all runs; null: unknown, so the runs are not paired with others. */
  readonly seed: number | null;
  /** Version of the program that played the runs; null: unknown. */
  readonly version: string | null;
  /** Planned number of runs; null: unknown. */
  readonly planned: number | null;
  /** Runs ordered by their number. */
  readonly runs: readonly ComparedRun[];
}

/** A sample without its runs. */
export type DescribedSample = Omit<Sample, 'runs'>;
