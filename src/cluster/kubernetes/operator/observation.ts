import type { DeploymentSpec, SimulationSpec } from '../../../simulation/plan/index.ts';
import type { Job } from '../api/index.ts';
import type { Acceptance } from './accept/acceptance.ts';
import type { Happening } from './events.ts';
import type { Obstacle, Unscheduled } from './pods/index.ts';
import type { PlayProgress, RunnerEnding } from './runner-messages.ts';
import type { SimulationStatus } from './status.ts';

/** A parsed Simulation from the API server. */
export interface SeenSimulation {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly generation: number;
  /** ISO 8601. */
  readonly created: string;
  /** Whether it is being deleted. */
  readonly going: boolean;
  /** Whether its annotation allows it to be played although it is older than the operator. */
  readonly mayPlay: boolean;
  /** Its labels for Kueue, which are copied to its Jobs. */
  readonly kueue: Readonly<Record<string, string>>;
  /** The parsed spec, or a message that explains why it is invalid. */
  readonly asked: { readonly spec: SimulationSpec; readonly deployment: DeploymentSpec } | string;
  /** The valid fields of the status. Others were edited, or written by another version. */
  readonly status: SimulationStatus;
}

/** Everything that a decision about a Simulation depends on. */
export interface Observation {
  readonly simulation: SeenSimulation;
  /** The Jobs that it owns. */
  readonly jobs: readonly Job[];
  /** All other Simulations. */
  readonly others: readonly SeenSimulation[];
  /** The last progress of its runner or workers; null if there is none. */
  readonly progress: PlayProgress | null;
  readonly now: Date;
  /** The seed to use if the spec has none. */
  readonly drawnSeed: number;
  readonly simulationsAtOnce: number;
  /** Where results go, such as s3://simulations. */
  readonly results: string;
  /** The Secret with the settings of that storage. */
  readonly storageSecret: string;
  /** Simulations that are older than this are not played. Null: all are played. */
  readonly installedAt: string | null;
  /** The answers to questions of earlier decisions. */
  readonly answers: {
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
export type Question = 'acceptance' | 'missing' | 'obstacle' | 'unscheduled' | 'ending' | 'crash';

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
  /** A question to answer before deciding again. All other fields are empty then. */
  readonly question?: Question;
  readonly removals: readonly Removal[];
  /** The index of the graph whose missing objects are created. */
  readonly make?: number;
  /** A Job that may run more pods at once. */
  readonly widen?: { readonly job: Job; readonly parallelism: number };
  readonly happening?: Happening;
  /** Milliseconds until the next look if nothing changes. */
  readonly again?: number;
}
