import type { Setup } from '../../../../simulator/model/setup.ts';
import type { Row, SimulateOptions } from '../../../library/index.ts';

/** The inputs that define a generated graph. They correspond to the arguments of the command `gossip generate`. */
export interface GraphChoices {
  readonly family: string;
  readonly parameters: Readonly<Record<string, number | string | boolean>>;
  readonly seed: number;
}

/**
 * The input of a playground experiment: a graph, and one or two sets of options to simulate on it. Each set of options
 * is called a side, because the results are shown side by side.
 */
export interface ExperimentChoices {
  readonly graph: GraphChoices;
  readonly sides: readonly {
    /** A label that distinguishes this side from the other side. */
    readonly label: string;
    readonly options: Omit<SimulateOptions, 'signal' | 'strategies' | 'rounds'>;
  }[];
}

/** The graph of an experiment, as an edge list. */
export interface ExperimentGraph {
  readonly names: string[];
  readonly sources: number[];
  readonly targets: number[];
  /** The community of each node, as detected by the Louvain method. */
  readonly communities: number[];
}

/** The results of one side of an experiment. */
export interface SideResult {
  readonly label: string;
  readonly rows: readonly Row[];
  /** What is needed to replay this side's runs, in a form that a worker can send. */
  readonly setup: Setup;
  readonly maxRounds: number;
}

/** A completed playground experiment. */
export interface Experiment {
  /** `key` identifies the experiment by the JSON of its inputs. `graphKey` does the same for the graph. */
  readonly key: string;
  readonly graphKey: string;
  readonly graph: ExperimentGraph;
  readonly sides: readonly SideResult[];
}

/** The maximum number of nodes that the playground simulates in the browser. */
export const MAX_NODES = 2000;
