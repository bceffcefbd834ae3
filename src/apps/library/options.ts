import type {
  MembershipProtocol,
  Protocol,
  TimedProtocol,
} from '../../model/protocols/protocol.ts';
import type { Strategy } from '../../model/strategies/strategy.ts';
import type { SettingOptions } from './settings.gen.ts';

/** A parameter of an algorithm: one value, or a list of values that are all simulated. */
export type Sweep<T> = T | readonly T[];

/**
 * The options of `simulate`. Each option has the same name, meaning and default as the corresponding Simulation field
 * and `gossip run` flag.
 */
export interface SimulateOptions extends Omit<SettingOptions, 'communities' | 'nodeTable'> {
  /**
   * Attributes of the nodes, such as `region`, `upload` or `class`: an array with one object per row, or a CSV string
   * with a header. With a graph, the column `node` identifies the node of each row. Without a graph, each row describes
   * one node, or a group of `count` nodes.
   */
  readonly nodeTable?: string | readonly Readonly<Record<string, string | number | boolean>>[];
  /**
   * `louvain` detects the communities, `planted` uses the communities of the graph, and any other string names a node
   * attribute. Default: `louvain`.
   */
  readonly communities?: SettingOptions['communities'] | (string & {});
  /**
   * Start values: the name of a node attribute, or a number for each node, keyed by node id or name. Implies `start:
   * 'values'`.
   */
  readonly values?:
    | string
    | Readonly<Record<string, number>>
    | ReadonlyMap<string | number, number>;
  /**
   * How a node chooses its partner. Several algorithms are simulated with the same random draws. Default: `default`,
   * which picks any neighbor.
   */
  readonly algorithm?: Sweep<string>;
  /**
   * Custom strategies by name, in the shape that a strategy file exports. `algorithm` may refer to them, optionally
   * with the suffix `_memory` or `_complex_memory`. A plain function is shorthand for a strategy that has no parameters
   * and reads the measure `degree`.
   */
  readonly strategies?: Readonly<Record<string, Strategy | Strategy['weigh']>>;
  /** Parameters of custom strategies and of timed protocols, by name. */
  readonly parameters?: Readonly<Record<string, Sweep<number | string | boolean>>>;
  /** Custom protocols by name, in the shape that a protocol file exports. `protocol` may name them. */
  readonly protocols?: Readonly<Record<string, Protocol>>;
  /** Estimates betweenness from this many nodes. By default, betweenness is exact. */
  readonly sample?: number;
  /**
   * The name of the simulation in the rows, where it is followed by the name of the algorithm. Default: the name of the
   * graph.
   */
  readonly name?: string;
  /** Whether the result includes the values of all nodes after each round. Default: false. */
  readonly rounds?: boolean;
  /** Stops the simulation: `simulate` then throws the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The options of `simulate` for a timed simulation. */
export interface TimedOptions extends Omit<SimulateOptions, 'protocols' | 'rounds'> {
  /** Custom exchange protocols and timed protocols by name. `protocol` may name them. */
  readonly protocols?: Readonly<Record<string, Protocol | AnyTimed>>;
}

// biome-ignore lint/suspicious/noExplicitAny: each protocol has its own state, messages, timers and parameters
type AnyTimed = TimedProtocol<any, any, any, any> | MembershipProtocol<any, any, any, any>;
