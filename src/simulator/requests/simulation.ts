import type { Place } from '../../base/errors/index.ts';
import { UNCOMPILED } from '../../base/schema/index.ts';
import { DEFAULT_REPETITIONS } from '../../node/defaults.ts';
import { type SimulationSpec, simulationSpec } from '../model/settings.ts';
import type { DeploymentSpec } from './deployment.ts';

/** The largest seed. JavaScript numbers represent all integers up to it exactly. */
export const MAXIMUM_SEED = Number.MAX_SAFE_INTEGER;

/**
 * Maximum length of a simulation's name. File systems allow 255 bytes per file name, and the suffixes that are appended
 * to the name take up to 24 bytes.
 */
export const MAX_SIMULATION_NAME_LENGTH = 230;

/** A Simulation that was read from a file, or made from flags. */
export interface SimulationSource {
  readonly name: string;
  readonly spec: SimulationSpec;
  /** The settings for a cluster; absent for the defaults. */
  readonly deployment?: DeploymentSpec;
  /** The labels of its resource, not validated. Only a cluster reads them. */
  readonly labels?: unknown;
  /**
   * Set if the user did not specify `repetitions`. If an override then makes the simulation live, `repetitions` changes
   * to the default for live runs.
   */
  readonly hasDefaultRepetitions?: true;
  /** Set if the user did not specify `redraw`, whose default depends on the other settings. */
  readonly hasDefaultRedraw?: true;
  /** Set if `latency` only makes an exchange protocol timed, beside broadcast protocols. The graph's latencies replace it. */
  readonly hasDefaultLatency?: true;
  /** Set if the user specified `schedule`. The spec alone cannot tell `ascending` from the default. */
  readonly hasGivenSchedule?: true;
  /** Set if no file defines it. Its name then always gets the algorithm's, even the default's. */
  readonly isPlain?: true;
  /** Set if the spec comes from a manifest. Its region table is then used unchanged. */
  readonly isStored?: true;
  /** The origin of the spec, for messages: a location in a file, or a phrase such as "the command line". */
  readonly place: Place | string;
}

/**
 * Returns a Simulation that selects all graphs and has the command line's defaults. `place` identifies it in messages.
 */
export function plainSimulation(name: string, place: string): SimulationSource {
  const spec = simulationSpec.parse(
    { graphSelector: { matchLabels: {} }, repetitions: DEFAULT_REPETITIONS },
    UNCOMPILED,
  );
  return { name, place, spec, hasDefaultRepetitions: true, hasDefaultRedraw: true, isPlain: true };
}
