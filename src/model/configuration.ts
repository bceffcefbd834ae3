import type { Graph } from '../graph/index.ts';
import type { FaultSettings } from './faults/settings.ts';
import type { Aggregate } from './node/aggregate.ts';
import type { BehaviorSettings } from './node/settings.ts';
import type { Start } from './node/start.ts';
import type { MemoryKind } from './partners/memory.ts';
import type { TimedProtocol } from './protocols/timed-protocol.ts';
import type { Schedule } from './schedule/schedule.ts';
import type { TimeSettings } from './time/settings.ts';

/** How nodes weigh their neighbors: their start weights (null: all 1), and how contacts change them. */
export interface ChoiceSettings {
  readonly weights: Float64Array | null;
  readonly memory: MemoryKind;
  /** The factor by which a contact multiplies a weight, in [0, 1]; not used without memory. */
  readonly priorPartnerFactor: number;
}

/** The configuration of a host for a simulation. It stays the same for all runs. */
export interface HostConfiguration extends ChoiceSettings {
  readonly graph: Graph;
  /** Words of the hash of the graph's content, which enter every draw. */
  readonly graphWords: readonly number[];
  /** An integer 0..2^53-1. */
  readonly seed: number;
  readonly aggregate: Aggregate;
  readonly schedule: Schedule;
  readonly start: Start;
  /** `graph` draws start values once for all runs, `run` draws new ones for each repetition. */
  readonly redraw: 'graph' | 'run';
  /** For mean: a run has converged when max - min is at most this share of max - min at the start. */
  readonly tolerance: number;
  /** With the schedule asynchronous, the mean number of turns per round of each node; by default 1. */
  readonly rates?: Float64Array;
  /** What nodes do beyond the plain exchange; by default nothing. */
  readonly behavior?: BehaviorSettings;
  /** Simulated faults; by default none. */
  readonly faults?: FaultSettings;
  /** When a run ends; by default when all nodes that are up agree. */
  readonly until?: Until;
  /** Whether a run also ends when its nodes are cut off from each other for good, and no value can change any more. */
  readonly endsCutOff?: true;
  /** Present if runs are played in time, by the event engine, and not in rounds. */
  readonly time?: TimeSettings;
  /** The code of the protocol that `time` names, if its workload is a broadcast. */
  readonly timedProtocol?: TimedProtocol;
}

/** When a run ends, unless all nodes that are up agree once. */
export type Until =
  /** When nodes agree for this many rounds in a row: those that are up, or all. */
  | { readonly kind: 'agreement'; readonly among: 'up' | 'all'; readonly rounds: number }
  /** When this share of all nodes holds the final value; for mean, a value within the tolerance. */
  | { readonly kind: 'coverage'; readonly share: number }
  /** After this number of rounds. */
  | { readonly kind: 'rounds'; readonly rounds: number };
