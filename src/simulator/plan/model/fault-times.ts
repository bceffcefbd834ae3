/** The times that the faults of a spec name, from which planning derives the length of a run. */
import { amountText, microseconds } from '../../../base/schema/units.ts';
import { changeFaults, type ListedFault, listFaults } from '../../model/faults/fault-list.ts';
import type { FaultSpec } from '../../model/faults/fault-spec.ts';
import { countAffected, timeRollout } from '../../model/faults/rollout.ts';
import { flattenPaths } from '../../model/notation/lists.ts';
import type { SimulationSpec } from '../../model/settings.ts';

/** A number of rounds, or a duration. */
export type Time = number | string;

/** Converts a time to a number: rounds stay as they are, and a duration becomes microseconds. */
export function parseTime(time: Time): number {
  return typeof time === 'number' ? time : microseconds(time);
}

/** A time of a fault. */
export interface FaultTime {
  readonly listed: ListedFault;
  /** The path of the field that gives the time, such as `faults.crash.at`. */
  readonly field: string;
  readonly value: Time;
  /**
   * `last` is when a fault that takes its nodes in turn is through with them. A staggered rollout has two such times,
   * the earliest and the latest. All but `length` are points in time.
   */
  readonly role: 'start' | 'end' | 'last' | 'length';
}

const ROLES: Readonly<Record<string, FaultTime['role']>> = {
  at: 'start',
  from: 'start',
  until: 'end',
  recover: 'length',
  'session.mean': 'length',
  'pause.mean': 'length',
  length: 'length',
  every: 'length',
  delay: 'length',
};

/**
 * Returns the times of a spec's faults. If the spec does not say how many nodes a rolling restart has, it counts as one
 * batch: see `withRolloutSizes`.
 */
export function faultTimes({ faults, nodes = 1 }: Partial<SimulationSpec>): FaultTime[] {
  return listFaults(faults).flatMap((listed): FaultTime[] => {
    const times = Object.entries(flattenPaths(listed.fault))
      .filter(([name]) => name in ROLES)
      .map(([name, value]) => ({
        listed,
        field: `${listed.path}.${name}`,
        value: value as Time,
        role: ROLES[name],
      }));
    const lasts = findLasts(listed, nodes).map(
      (last): FaultTime => ({
        listed,
        field: listed.path,
        value: amountText(last, 'duration'),
        role: 'last',
      }),
    );
    return [...times, ...lasts];
  });
}

function findLasts({ kind, fault }: ListedFault, nodeCount: number): number[] {
  if (kind !== 'rollingRestart')
    return kind === 'join' && fault.over ? [parseTime(fault.at) + parseTime(fault.over)] : [];
  const { earliestEnd, end } = timeRollout(fault, fault.where ? 1 : nodeCount);
  return earliestEnd < end ? [earliestEnd, end] : [end];
}

/**
 * Gives each rolling restart the number of nodes that it has on the graph on which it lasts longest. If its batch is a
 * percentage, that may not be the largest graph. The result is only meant for `faultTimes`.
 */
export function withRolloutSizes(
  faults: FaultSpec | undefined,
  nodeCounts: readonly number[],
): FaultSpec | undefined {
  return changeFaults(faults, ({ kind, fault }) => {
    if (kind !== 'rollingRestart') return undefined;
    const endOn = (nodeCount: number) => timeRollout(fault, nodeCount).end;
    const [slowest = 0] = nodeCounts.toSorted((a, b) => endOn(b) - endOn(a) || b - a);
    return { count: countAffected(fault, slowest) };
  });
}
