/** Counts the nodes that ever had a rumor. If faults make nodes forget it, the values at the end do not tell. */
import type { RoundFaults } from '../../model/faults/faults.ts';
import type { Aggregate } from '../../model/index.ts';
import { rumorValue } from '../../model/node/start.ts';

/** The nodes that a run has reached so far. */
export interface Reach {
  /** Adds the nodes that have the rumor after a round. */
  add(values: Float64Array): void;
  count(): number;
}

/** Starts to track a run, given the faults of its first round. Returns null if no node can forget. */
export function trackReach(
  faults: RoundFaults | null | undefined,
  aggregate: Aggregate,
): Reach | null {
  if (!faults?.states.some((_, node) => faults.mayForget(node))) return null;
  const rumor = rumorValue(aggregate);
  const isReached = new Uint8Array(faults.states.length);
  return {
    add(values) {
      for (let node = 0; node < values.length; node++)
        if (values[node] === rumor) isReached[node] = 1;
    },
    count: () => isReached.reduce((sum, reached) => sum + reached, 0),
  };
}
