/**
 * The revisions of the simulation rules, and what each one changed.
 *
 * A correction that can be expressed as a recorded setting, such as a new default, needs no revision, because stored
 * specs keep their values. Every other correction gets an entry here. A manifest records the lowest revision that
 * reproduces its results, and a revision above 1 is part of the id. A simulation that no correction affects therefore
 * keeps its id, and an affected simulation gets a new folder. Stored simulations are verified, resumed and repeated
 * with the revision that they record.
 */
import type { SimulationSpec } from '../../model/settings.ts';
import type { Parameters } from '../../model/strategies/index.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';

/** A plan or a manifest. Whether a correction affects it can be decided without loading its code. */
interface Simulation {
  readonly spec: SimulationSpec;
  readonly timedKind?: TimedKind;
}

/** A change in the results that a given spec produces. */
export interface Correction {
  readonly revision: number;
  /** What is wrong with results of earlier revisions, as a clause. */
  readonly problem: string;
  affects(simulation: Simulation): boolean;
}

/** All corrections. Revision 1 has none. */
export const CORRECTIONS = {
  converged: {
    revision: 2,
    problem: 'its stored runs count as converged even if the value was not delivered',
    affects: ({ spec: { faults = {} }, timedKind }) =>
      timedKind?.isBroadcast === false &&
      !timedKind.isMean &&
      (faults.crash ?? faults.churn ?? faults.pause ?? faults.restart ?? faults.join) !== undefined,
  },
  backlog: {
    revision: 2,
    problem: 'its runs do not record the data that was still queued in the uplinks',
    affects: ({ spec }) => hasUplinks(spec),
  },
  updates: {
    revision: 2,
    problem: 'its runs do not distinguish superseded updates from lost ones',
    affects: ({ spec }) => spec.protocol === 'swim' && spec.items! > 1,
  },
} as const satisfies Record<string, Correction>;

/**
 * The parameters that were added to built-in protocols later, with the values to assume for stored executions that lack
 * them.
 */
export const ADDED_PARAMETERS: Parameters = { outboundQueue: 0, coordinates: 'false' };

/** Removes from the executions each of the `ADDED_PARAMETERS` that the stored executions lack, unless the spec sets it. */
export function withStoredParameters(
  { spec, executions }: Simulation & { readonly executions: readonly Parameters[] },
  [stored = {}]: readonly Parameters[],
): Parameters[] {
  const isKept = (name: string) =>
    !(name in ADDED_PARAMETERS) || name in stored || name in spec.parameters;
  return executions.map((execution) =>
    Object.fromEntries(Object.entries(execution).filter(([name]) => isKept(name))),
  );
}

const ALL: readonly Correction[] = Object.values(CORRECTIONS);

/** The latest revision that this version knows. */
export const LATEST_RULES: number = Math.max(...ALL.map(({ revision }) => revision));

/**
 * Checks whether the event engine simulates uplinks for a planned spec. False for live runs, whose traces do not record
 * uplinks.
 */
export function hasUplinks({ upload, live }: SimulationSpec): boolean {
  return upload !== undefined && !live;
}

/** Returns the corrections that affect a simulation and are newer than the revision `rules`. */
export function missingCorrections(simulation: Simulation, rules: number): Correction[] {
  return ALL.filter(({ revision, affects }) => revision > rules && affects(simulation));
}

/** Returns the lowest revision that includes all corrections that affect a simulation. */
export function currentRules(simulation: Simulation): number {
  return Math.max(1, ...missingCorrections(simulation, 1).map(({ revision }) => revision));
}
