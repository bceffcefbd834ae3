/** The size and timing of rolling restarts, which planning and analysis share. */
import { microseconds } from '../../base/schema/units.ts';
import type { FaultSpec, SelectionSpec } from './fault-spec.ts';
import { DEFAULT_GRACE } from './settings.ts';

/** The times of a rolling restart, in microseconds. */
export interface RolloutTimes {
  /** 0 unless the nodes leave. */
  readonly grace: number;
  /** The time between the beginnings of two batches. */
  readonly interval: number;
  /** When the last batch starts again. */
  readonly end: number;
}

/** Returns the times of a rolling restart on a network of `nodeCount` nodes. */
export function timeRollout(
  rollout: NonNullable<FaultSpec['rollingRestart']>,
  nodeCount: number,
): RolloutTimes {
  const [at, down, wait] = [rollout.at, rollout.down, rollout.wait].map(microseconds);
  const grace = rollout.leave ? microseconds(rollout.grace ?? DEFAULT_GRACE) : 0;
  const interval = grace + down + wait;
  const batches = Math.max(1, Math.ceil(countAffected(rollout, nodeCount) / rollout.batch));
  return { grace, interval, end: at + batches * interval - wait };
}

/** Returns how many nodes a fault selects. A selection by attribute counts as all nodes until planning counts it. */
export function countAffected(
  { count, nodes, share = 1 }: SelectionSpec,
  nodeCount: number,
): number {
  return count ?? (nodes ? new Set(nodes).size : Math.round(share * nodeCount));
}
