import type {
  MembershipProtocol,
  Protocol,
  TimedProtocol,
} from '../../simulator/model/protocols/protocol.ts';
import type { Strategy } from '../../strategies/strategy.ts';
import type { ListedSetting, SettingOptions } from './settings.gen.ts';

/** A parameter of an algorithm: one value, or a list of values that are all simulated. */
export type Sweep<T> = T | readonly T[];

/**
 * The options of `simulate`. Each option has the same name, meaning and default as the corresponding Simulation field
 * and `gossip run` flag.
 */
export interface SimulateOptions extends Omit<SettingOptions, 'communities' | 'nodeTable'> {
  /**
   * Attributes of the nodes, such as `region`, `upload` or `class`: an array with one object per row, or a string of
   * CSV or JSON. With a graph, the column `node` identifies the node of each row. Without a graph, each row describes one
   * node, or a group of `count` nodes.
   */
  readonly nodeTable?: string | readonly Readonly<Record<string, string | number | boolean>>[];
  /**
   * How nodes are grouped into communities. `louvain` detects them with the Louvain method, and `planted` uses the
   * communities that come with the graph. Any other string is the name of a node attribute that holds each node's
   * community. Default: `louvain`.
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
   * The algorithm by which a node chooses its partner, or `all` for the 28 of the original Python implementation and
   * those of `strategies`. Several algorithms are simulated with the same random draws. Default: `default`, which picks
   * any neighbor.
   */
  readonly algorithm?: Sweep<string>;
  /**
   * Custom strategies by name. Each has the same shape as the export of a strategy file. The option `algorithm` may use
   * these names, optionally with the suffix `_memory` or `_complex_memory`. A plain function is shorthand for a
   * strategy that has no parameters and reads the measure `degree`.
   */
  readonly strategies?: Readonly<Record<string, Strategy | Strategy['weigh']>>;
  /** Parameters of custom strategies and of timed protocols, by name. */
  readonly parameters?: Readonly<Record<string, Sweep<number | string | boolean>>>;
  /**
   * Custom protocols by name. Each has the same shape as the export of a protocol file. The option `protocol` may use
   * these names.
   */
  readonly protocols?: Readonly<Record<string, Protocol>>;
  /** The number of nodes to sample for estimating betweenness centrality. By default, betweenness is computed exactly. */
  readonly sample?: number;
  /**
   * The name of the simulation. The result rows contain this name followed by the name of the algorithm. Default: the
   * name of the graph.
   */
  readonly name?: string;
  /** Whether the result includes the values of all nodes after each round. Default: false. */
  readonly rounds?: boolean;
  /** Stops the simulation: `simulate` then throws the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The options of `simulate` for a timed simulation. */
export interface TimedOptions extends Omit<SimulateOptions, 'protocols' | 'rounds'> {
  /** Custom exchange protocols and timed protocols by name. The option `protocol` may use these names. */
  readonly protocols?: Readonly<Record<string, Protocol | AnyTimed>>;
}

/** A value or a list of values. Each field of an object may also be a list. */
type Listed<Value> = Sweep<
  [Value] extends [object]
    ? { readonly [Name in keyof Value]: Listed<NonNullable<Value[Name]>> }
    : Value
>;
/** In these options, an array is one value: several source nodes, or the rows of a table. */
type Whole = 'source' | 'nodeTable';
type ListedOption = Exclude<(ListedSetting | 'favor') & keyof TimedOptions, Whole>;
type ListedOptions = { readonly [Name in ListedOption]?: Listed<NonNullable<TimedOptions[Name]>> };

/**
 * Options in which settings may have lists of values, as in `{ faults: { loss: [0, 0.1] } }`. Every combination is
 * simulated.
 */
export interface SweepOptions extends Omit<TimedOptions, ListedOption | 'source'>, ListedOptions {
  /** The nodes that know the rumor first. A list of such lists is several simulations. */
  readonly source?: TimedOptions['source'] | readonly (readonly (number | string)[])[];
}

// biome-ignore lint/suspicious/noExplicitAny: each protocol has its own state, messages, timers and parameters
type AnyTimed = TimedProtocol<any, any, any, any> | MembershipProtocol<any, any, any, any>;
