import type { Protocol } from '../../model/protocols/protocol.ts';
import type { Strategy } from '../../model/strategies/strategy.ts';
import type { Faults } from './faults.ts';

/** A parameter of an algorithm: a value, or a list of values that are all played. */
export type Sweep<T> = T | readonly T[];

/**
 * What `simulate` plays. Every option has the name, the meaning and the default of the field of a Simulation and of the
 * flag of `gossip run`.
 */
export interface SimulateOptions {
  /** How a node chooses its partner; several are played with the same draws. Default: `default`, any neighbor. */
  readonly algorithm?: Sweep<string>;
  /**
   * Custom strategies by name, in the shape that a strategy file exports. `algorithm` may name them, also with `_memory`
   * or `_complex_memory` at the end. A function is a strategy that has no parameters and reads the measure `degree`.
   */
  readonly strategies?: Readonly<Record<string, Strategy | Strategy['weigh']>>;
  /** Runs of each combination of parameters. Default: 30. */
  readonly repetitions?: number;
  /** An integer from 0 to 2^53 - 1. The same seed gives the same runs. Default: a random one; rows name it. */
  readonly seed?: number;
  /** The weight of the favored side of the community's border. Default: 1.5. */
  readonly factor?: Sweep<number>;
  /** The side that `factor` favors. Default: `inside`. */
  readonly favor?: 'inside' | 'outside';
  /** What memory multiplies the weight of a met neighbor by, from 0 to 1. Default: 0.5. */
  readonly priorPartnerFactor?: Sweep<number>;
  /** The share of the community weight beside the measure, from 0 to 1. Default: 0.5. */
  readonly weightingParamA?: Sweep<number>;
  /** Parameters of custom strategies, by name. */
  readonly parameters?: Readonly<Record<string, Sweep<number | string>>>;
  /** What two nodes do with their values. Default: `minimum`. */
  readonly aggregate?: 'minimum' | 'maximum' | 'mean';
  /**
   * What two nodes tell each other: `push-pull`, `push`, `pull`, `push-sum`, `flow-updating` or a custom protocol. Default:
   * `push-pull`.
   */
  readonly protocol?: string;
  /** Custom protocols by name, in the shape that a protocol file exports. `protocol` may name them. */
  readonly protocols?: Readonly<Record<string, Protocol>>;
  /** Number of partners that a node chooses per turn. Default: 1. */
  readonly fanOut?: number;
  /** When nodes that spread a rumor lose interest in it, with `start: 'source'`. Default: never. */
  readonly interest?: {
    /** Exchanges that count: those with a node that knew the rumor, or all. Default: `feedback`. */
    readonly after?: 'feedback' | 'blind';
    /** Lose interest after `k` such exchanges, or with probability 1 / k after each. Default: `counter`. */
    readonly by?: 'counter' | 'coin';
    /** Default: 1. */
    readonly k?: number;
  };
  /** Simulated faults. Default: none. */
  readonly faults?: Faults;
  /** When a run ends. Default: when all nodes that are up agree. */
  readonly until?: {
    /** The nodes that must agree. Default: `up`. */
    readonly among?: 'up' | 'all';
    /** The number of rounds in a row after which they must agree. Default: 1. */
    readonly rounds?: number;
    /** End when this share of all nodes holds the final value. */
    readonly coverage?: number;
    /** End after this number of rounds. */
    readonly fixed?: number;
  };
  /** With `mean`: converged when max - min is at most this share of max - min at the start. Default: 0.001. */
  readonly tolerance?: number;
  /** Whose turn it is in a round. Default: `ascending`. */
  readonly schedule?: 'ascending' | 'shuffled' | 'random' | 'synchronous' | 'asynchronous';
  /** With `schedule: 'asynchronous'`, the mean number of turns per round of each node. Default: 1. */
  readonly clock?: { readonly rate: 1 | 'degree' };
  /** The order of nodes whose labels are texts. Default: `file`, the order in which the graph names them. */
  readonly orderNodes?: 'file' | 'name';
  /** What nodes begin with. Default: `random`, integers from 0 to 100, unless the graph has start values. */
  readonly start?: 'values' | 'numbers' | 'random' | 'source';
  /** With `start: 'source'`, the informed node: its label, `random` or `max-degree`. Default: `random`. */
  readonly source?: string | number;
  /** With `start: 'source'`, the number of informed nodes, all random. Default: 1. */
  readonly sources?: number;
  /** Whether start values are drawn once for the graph or for each run. Default: `graph`. */
  readonly redraw?: 'graph' | 'run';
  /** Communities found by Louvain's method, or those that the graph has. Default: `louvain`. */
  readonly communities?: 'louvain' | 'planted';
  /** A run stops after this many rounds, converged or not. Default: 10,000. */
  readonly maxRounds?: number;
  /** Decimals that measures are rounded to. Default: 4 up to 1,000 nodes, full precision above. */
  readonly measureDecimals?: number;
  /** Estimates betweenness from this many nodes. Default: it is exact. */
  readonly sample?: number;
  /** What rows call the simulation, before the algorithm's name. Default: the name of the graph. */
  readonly name?: string;
  /** Whether the result has the values of all nodes after each round. Default: false. */
  readonly rounds?: boolean;
  /** Stops the simulation: `simulate` then throws the signal's reason. */
  readonly signal?: AbortSignal;
}
