import type {
  MembershipProtocol,
  Protocol,
  TimedProtocol,
} from '../../model/protocols/protocol.ts';
import type { Strategy } from '../../model/strategies/strategy.ts';
import type { SettingOptions } from './settings.gen.ts';

/** A parameter of an algorithm: a value, or a list of values that are all played. */
export type Sweep<T> = T | readonly T[];

/**
 * What `simulate` plays. Every option has the name, the meaning and the default of the field of a Simulation and of the
 * flag of `gossip run`.
 */
export interface SimulateOptions extends Omit<SettingOptions, 'communities' | 'nodeTable'> {
  /**
   * Attributes of the nodes, such as `region`, `upload` or `class`: an object for each row, or a text in CSV with a header.
   * With a graph, `node` names the node of a row. Without one, a row is a node, or a group of `count` nodes.
   */
  readonly nodeTable?: string | readonly Readonly<Record<string, string | number | boolean>>[];
  /** `louvain` finds the communities, `planted` uses the graph's own; any other text names a node attribute. Default: `louvain`. */
  readonly communities?: SettingOptions['communities'] | (string & {});
  /** Start values: the name of a node attribute, or a number for each node by its id or name. Implies `start: 'values'`. */
  readonly values?:
    | string
    | Readonly<Record<string, number>>
    | ReadonlyMap<string | number, number>;
  /** How a node chooses its partner; several are played with the same draws. Default: `default`, any neighbor. */
  readonly algorithm?: Sweep<string>;
  /**
   * Custom strategies by name, in the shape that a strategy file exports. `algorithm` may name them, also with `_memory`
   * or `_complex_memory` at the end. A function is a strategy that has no parameters and reads the measure `degree`.
   */
  readonly strategies?: Readonly<Record<string, Strategy | Strategy['weigh']>>;
  /** Parameters of custom strategies and of timed protocols, by name. */
  readonly parameters?: Readonly<Record<string, Sweep<number | string | boolean>>>;
  /** Custom protocols by name, in the shape that a protocol file exports. `protocol` may name them. */
  readonly protocols?: Readonly<Record<string, Protocol>>;
  /** Estimates betweenness from this many nodes. Default: it is exact. */
  readonly sample?: number;
  /** What rows call the simulation, before the algorithm's name. Default: the name of the graph. */
  readonly name?: string;
  /** Whether the result has the values of all nodes after each round. Default: false. */
  readonly rounds?: boolean;
  /** Stops the simulation: `simulate` then throws the signal's reason. */
  readonly signal?: AbortSignal;
}

/** What `simulate` plays in time. */
export interface TimedOptions extends Omit<SimulateOptions, 'protocols' | 'rounds'> {
  /** Custom exchange protocols and timed protocols by name. `protocol` may name them. */
  readonly protocols?: Readonly<Record<string, Protocol | AnyTimed>>;
}

// biome-ignore lint/suspicious/noExplicitAny: each protocol has its own state, messages, timers and parameters
type AnyTimed = TimedProtocol<any, any, any, any> | MembershipProtocol<any, any, any, any>;
