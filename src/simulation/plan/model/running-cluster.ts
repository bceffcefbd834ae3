/** What the setting `runningFor` implies, and which settings contradict it. */
import { msg, setting } from '../../../base/errors/index.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import type { SimulationSource } from '../../requests/simulation.ts';
import { specError } from './workload.ts';

/**
 * Returns the spec of a simulation in rounds, with the schedule that a running cluster implies.
 *
 * @throws GossipError `input` if a running cluster has another schedule
 */
export function withRunningCluster({ spec, hasGivenSchedule }: SimulationSource): SimulationSpec {
  const { runningFor, schedule } = spec;
  if (runningFor === undefined || schedule === 'shuffled') return spec;
  if (schedule === 'ascending' && !hasGivenSchedule) return { ...spec, schedule: 'shuffled' };
  throw specError(
    'schedule',
    msg`with ${setting('runningFor')}, nodes take their turns in a random order that is drawn once per run: remove ${setting({ schedule })}`,
  );
}
