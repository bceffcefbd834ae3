import type { Graph } from '../../graph/index.ts';
import type { ChoiceSettings } from '../../strategies/partners/choice.ts';
import type { FaultSettings } from './faults/settings.ts';
import type { Aggregate } from './node/aggregate.ts';
import type { BehaviorSettings } from './node/settings.ts';
import type { Start } from './node/start.ts';
import type { TimedProtocol } from './protocols/timed-protocol.ts';
import type { Schedule } from './schedule/schedule.ts';
import type { TimeSettings } from './time/settings.ts';

/** The configuration of a host for a simulation. It stays the same for all runs. */
export interface HostConfiguration extends ChoiceSettings {
  /** If each run of a timed simulation draws its own edges, the graph of the first run. See `withRunGraph`. */
  readonly graph: Graph;
  /** The graph's content hash, as 32-bit words. They are mixed into the key of every random draw. */
  readonly graphWords: readonly number[];
  /** An integer from 0 to 2^53 - 1. */
  readonly seed: number;
  readonly aggregate: Aggregate;
  readonly schedule: Schedule;
  readonly start: Start;
  /** When start values are drawn: once for all runs (`graph`), or again for each run (`run`). */
  readonly redraw: 'graph' | 'run';
  /**
   * For the mean: a run has converged when the spread of the values (max - min) is at most this fraction of the initial
   * spread.
   */
  readonly tolerance: number;
  /** For the `asynchronous` schedule: each node's mean number of turns per round. Defaults to 1. */
  readonly rates?: Float64Array;
  /**
   * Set for a running cluster: the number of rounds before round 1, in which all nodes hold the same old news. The
   * schedule must be `shuffled`, and then has the same order in all rounds of a run, even if this is 0.
   */
  readonly runningFor?: number;
  /**
   * For a running cluster without outages or partitions: this many consecutive runs share their order of turns and their
   * earlier rounds, which are those of the first of them. Defaults to 1.
   */
  readonly runsPerCluster?: number;
  /** The protocol and node settings. Defaults to plain push-pull (`PLAIN`). */
  readonly behavior?: BehaviorSettings;
  /** Simulated faults; by default none. */
  readonly faults?: FaultSettings;
  /** The stopping rule. By default, a run ends when all running nodes agree. */
  readonly until?: Until;
  /** If set, a run also ends when its nodes are permanently cut off from each other and no value can change anymore. */
  readonly endsCutOff?: true;
  /** Set for a timed simulation, which runs on the event engine instead of in rounds. */
  readonly time?: TimeSettings;
  /** The implementation of the protocol that the field `time` names. Set if the workload is a broadcast. */
  readonly timedProtocol?: TimedProtocol;
}

/** The configuration of a timed simulation. */
export interface TimedConfiguration extends HostConfiguration {
  readonly time: TimeSettings;
}

/** Checks whether a configuration is that of a timed simulation. */
export function isTimed(configuration: HostConfiguration): configuration is TimedConfiguration {
  return configuration.time !== undefined;
}

/** A stopping rule that replaces the default, which ends a run as soon as all running nodes agree. */
export type Until =
  /** Stop when the nodes (running nodes only, or all nodes) have agreed for `rounds` consecutive rounds. */
  | { readonly kind: 'agreement'; readonly among: 'up' | 'all'; readonly rounds: number }
  /**
   * Stop when the fraction `share` of all nodes holds the final value. When computing the mean, any value within the
   * tolerance of the final value counts.
   */
  | { readonly kind: 'coverage'; readonly share: number }
  /** Stop after a fixed number of rounds. */
  | { readonly kind: 'rounds'; readonly rounds: number };
