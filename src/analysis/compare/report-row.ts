import type { Interval } from '../../base/statistics/index.ts';
import type { Beginning } from './beginning.ts';
import type { BehaviorTexts } from './behavior-texts.ts';
import type { LateFault } from './faults/late-faults.ts';
import type { SpeedUp } from './pairs.ts';
import type { SizeEstimate } from './size-estimate.ts';
import type { RunsSummary } from './summarize.ts';

/** The results of one algorithm and execution, on one graph or over all graphs of a simulation. */
export interface ReportRow extends Omit<RunsSummary, 'lowerBound'>, Beginning {
  /** The graph's name; for a row over several graphs, their number in words. */
  readonly graph: string;
  /** Number of nodes; null for graphs of different sizes, which have no mean, median or lower bound of rounds. */
  readonly nodes: number | null;
  /** The population that `interval` applies to: further runs on this graph, or further graphs similar to these. */
  readonly population: 'runs' | 'graphs';
  readonly simulation: string;
  readonly algorithm: string;
  /** Parameters of the execution: "factor=1.5 favor=inside". */
  readonly parameters: string;
  readonly schedule: string;
  /** What nodes do in an exchange: protocol, fan-out and interest. */
  readonly behavior: BehaviorTexts;
  /** Turns per round of each node: 1, degree or a node attribute. */
  readonly clock: string;
  readonly aggregate: string;
  /** Simulated faults, such as "loss 0.05"; "none" without any. */
  readonly faults: string;
  /** Faults that began after some runs had ended. */
  readonly lateFaults: readonly LateFault[];
  readonly seed: number;
  /** When runs end, such as "until all nodes agree". */
  readonly end: string;
  /** Maximum number of rounds of a run. */
  readonly maxRounds: number;
  readonly lowerBound: number | null;
  /** Whether the other rows are compared with this one. */
  readonly isBaseline: boolean;
  /**
   * Mean rounds of the baseline / mean rounds of this, over pairs of runs with the same graph, repetition and seed.
   * Null without a baseline, if a run did not converge, if nodes can lose interest, and over fewer than 5 graphs.
   */
  readonly speedUp: SpeedUp | null;
  /** The number of nodes as the values tell it; absent unless nodes find the mean of a rumor. */
  readonly size?: SizeEstimate | null;
  /** Lowest and highest numbers over several graphs; null for one graph. */
  readonly ranges: Ranges | null;
}

/** The lowest and the highest value over several graphs; null if the value is missing for one of them. */
export interface Ranges {
  readonly meanRounds: Interval | null;
  readonly t99: Interval | null;
  readonly maxLoad: Interval | null;
  readonly speedUp: Interval | null;
}
