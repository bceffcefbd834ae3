import type { Job } from '../api/index.ts';
import type { Acceptance } from './accept/accept.ts';
import type { Obstacle } from './diagnose/obstacle.ts';
import type { Unscheduled } from './diagnose/unscheduled.ts';
import type { NewEvent } from './events.ts';
import type { PlayProgress, RunnerEnding } from './runner-messages.ts';
import type { OperatorSettings } from './settings.ts';
import type { ParsedSimulation } from './simulation.ts';
import type { SimulationStatus } from './status.ts';

/** Everything that a decision about a Simulation depends on. */
export interface Observation
  extends Pick<
    OperatorSettings,
    'simulationsAtOnce' | 'results' | 'storageSecret' | 'installedAt'
  > {
  readonly simulation: ParsedSimulation;
  /** The Jobs that it owns. */
  readonly jobs: readonly Job[];
  /** All other Simulations. */
  readonly others: readonly ParsedSimulation[];
  /** The last progress of its runner or workers; null if there is none. */
  readonly progress: PlayProgress | null;
  readonly now: Date;
  /** The seed to use if the spec has none. */
  readonly drawnSeed: number;
  /** The results of the lookups that earlier decisions needed. */
  readonly lookups: {
    readonly acceptance?: Acceptance;
    /** Why hosts (or workers) are missing. */
    readonly missing?: string;
    /** What prevents pods from starting, other than a lack of room; null if nothing does. */
    readonly obstacle?: Obstacle | null;
    /** Whether hosts wait for machines. */
    readonly unscheduled?: Unscheduled;
    /** The last message of the runner or the workers; null if there is none. */
    readonly ending?: RunnerEnding | null;
    /** Why their pods have failed, if there is no such message. */
    readonly crash?: string;
    /** Why the API server refused an object. */
    readonly refusal?: string;
  };
}

/** Something that has to be looked up before a decision. */
export type Lookup = 'acceptance' | 'missing' | 'obstacle' | 'unscheduled' | 'ending' | 'crash';

/** The objects of a graph to remove, if they exist. */
export interface Removal {
  readonly graph: number;
  /** The Job of hosts or workers, and the Service of the hosts. */
  readonly hosts: boolean;
  readonly runner: boolean;
  /** The NetworkPolicy, and the Secret that it owns. */
  readonly policy: boolean;
}

/** The actions to take for a Simulation, in this order: removals, the status, new objects. */
export interface Decision {
  /** The whole new status; null if it stays the same. */
  readonly status: SimulationStatus | null;
  /** What to look up before deciding again. All other fields are empty then. */
  readonly lookup?: Lookup;
  readonly removals: readonly Removal[];
  /** The index of the graph whose missing objects are created. */
  readonly make?: number;
  /** A Job that may run more pods at once. */
  readonly widen?: { readonly job: Job; readonly parallelism: number };
  readonly event?: NewEvent;
  /** Milliseconds until the next reconciliation if nothing changes. */
  readonly again?: number;
}
