/** What the setting `runningFor` implies, and which settings contradict it. */
import { msg, setting } from '../../../base/errors/index.ts';
import type { LoadedStrategy } from '../../../strategies/index.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { isTimedProtocol } from '../../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import type { SimulationSource } from '../../requests/simulation.ts';
import { specError } from './workload.ts';

/**
 * Returns the spec of a simulation in rounds, with the schedule that a running cluster implies.
 *
 * @throws GossipError `input` if a running cluster has another schedule, or clocks
 */
export function withRunningCluster({ spec, hasGivenSchedule }: SimulationSource): SimulationSpec {
  const { runningFor, schedule, clock } = spec;
  if (runningFor === undefined) return spec;
  const reason = msg`with ${setting('runningFor')}, nodes take their turns in a random order that is drawn once per run`;
  if (clock !== undefined) throw specError('clock', msg`${reason}: remove ${setting('clock')}`);
  if (schedule !== 'shuffled' && (schedule !== 'ascending' || hasGivenSchedule))
    throw specError('schedule', msg`${reason}: remove ${setting({ schedule })}`);
  return { ...spec, schedule: 'shuffled' };
}

/** Returns how many rounds a run simulates before round 1. Without memory or learning, they have no effect and are skipped. */
export function countEarlierRounds(
  { runningFor = 0 }: SimulationSpec,
  { memory, strategy }: LoadedStrategy,
): number {
  return memory === 'none' && strategy.learning === undefined ? 0 : runningFor;
}

/** Whether nodes call nobody in the earlier rounds, because they only push a rumor, and have none yet. */
export function isIdleBeforeNews(
  { interest }: SimulationSpec,
  { protocol }: LoadedProtocol,
): boolean {
  return interest !== undefined && !isTimedProtocol(protocol) && protocol.speakers === 'initiator';
}

/** Whether faults in rounds take nodes down. A running cluster then replaces a random source in runs in which it is down. */
export function hasOutages(faults: SimulationSpec['faults']): boolean {
  return (faults?.crash ?? faults?.churn ?? faults?.pause) !== undefined;
}
