/** Lets trials share the earlier rounds of a running cluster, which cost more than the news itself. */
import { hasRandomStart } from '../../simulator/networks/start.ts';
import type { SimulationPlan } from '../../simulator/plan/plan.ts';

const TRIALS_PER_CLUSTER = 4;

/**
 * Returns how many consecutive trials are news in the same cluster. The race takes them for independent, so each needs
 * its own cluster if they would have the same start, or the same nodes that are down or cut off.
 */
export function countTrialsPerCluster({
  spec,
  graphs: [{ source, faults }],
}: SimulationPlan): number {
  if (!spec.runningFor || spec.redraw !== 'run' || !hasRandomStart(source, spec)) return 1;
  if (faults !== null && faults.outages.length + faults.partitions.length > 0) return 1;
  return TRIALS_PER_CLUSTER;
}
