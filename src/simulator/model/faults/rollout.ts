/** The size and timing of rolling restarts, which planning and analysis share. */
import { microseconds } from '../../../base/schema/units.ts';
import { changeFaults, type FaultOf } from './fault-list.ts';
import type { FaultSpec, SelectionSpec } from './fault-spec.ts';
import { DEFAULT_GRACE, DEFAULT_STAGGER } from './settings.ts';

/** The times of a rolling restart, in microseconds. */
export interface RolloutTimes {
  /** The number of nodes in each batch but the last. */
  readonly batch: number;
  /** 0 unless the nodes leave. */
  readonly grace: number;
  /** The time between the beginnings of two batches, without the random delay of up to `stagger`. */
  readonly interval: number;
  readonly stagger: number;
  /** When the first batch begins at the latest. At the earliest, it begins at `at`. */
  readonly latestStart: number;
  /** When the last batch starts again: at the earliest, and at the latest. */
  readonly earliestEnd: number;
  readonly end: number;
}

/** A rolling restart of a spec, and the rules by which to time it. */
type Rollout = FaultOf<'rollingRestart'> & {
  /** Whether the first batch has no random delay, as before revision 10 of the rules. No spec stores this field. */
  readonly hasExactStart?: boolean;
};

/** Returns the times of a rolling restart on a network of `nodeCount` nodes. */
export function timeRollout(rollout: Rollout, nodeCount: number): RolloutTimes {
  const [at, down, wait] = [rollout.at, rollout.down, rollout.wait].map(microseconds);
  const grace = rollout.leave ? microseconds(rollout.grace ?? DEFAULT_GRACE) : 0;
  const interval = grace + down + wait;
  const stagger = microseconds(rollout.stagger ?? '0s');
  const affected = countAffected(rollout, nodeCount);
  // Kubernetes rounds the maxUnavailable of a Deployment down too.
  const batch =
    typeof rollout.batch === 'number'
      ? rollout.batch
      : Math.max(1, Math.floor((Number.parseInt(rollout.batch, 10) * affected) / 100));
  const batches = Math.max(1, Math.ceil(affected / batch));
  const firstStagger = rollout.hasExactStart ? 0 : stagger;
  const earliestEnd = at + batches * interval - wait;
  const end = earliestEnd + firstStagger + (batches - 1) * stagger;
  return { batch, grace, interval, stagger, latestStart: at + firstStagger, earliestEnd, end };
}

/** Gives the rolling restarts of a new simulation the default `stagger`. In a stored spec, its absence means 0. */
export function withDefaultStagger(faults: FaultSpec | undefined): FaultSpec | undefined {
  return changeFaults(faults, ({ kind, fault }) =>
    kind === 'rollingRestart' ? { stagger: fault.stagger ?? DEFAULT_STAGGER } : undefined,
  );
}

/** Returns how many nodes a fault selects. A selection by attribute counts as all nodes until planning counts it. */
export function countAffected(
  { count, nodes, share = 1 }: SelectionSpec,
  nodeCount: number,
): number {
  return count ?? (nodes ? new Set(nodes).size : Math.round(share * nodeCount));
}
