import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { findMinimum } from '../../../../../node/state.ts';
import { findComponents } from '../../../node-components.ts';
import { findShownWrite } from './spread.ts';

/** Lists the nodes that are up, but outside the largest component that has the shown write, or else the minimum. */
export function listCutOff(report: WatchedNodes): number[] {
  const { up, componentOf } = findComponents(report);
  const minimum = findMinimum(up.map((node) => report.nodes[node]));
  const sizes = new Map<number, number>();
  for (const component of up.map(componentOf))
    sizes.set(component, (sizes.get(component) ?? 0) + 1);
  const arrivals = findShownWrite(report)?.arrivedAtMs ?? [];
  const hasWrite = arrivals.some(Boolean);
  const [main] = up
    .filter((node) => (hasWrite ? arrivals[node] > 0 : report.nodes[node].value === minimum))
    .map(componentOf)
    .sort((a, b) => sizes.get(b)! - sizes.get(a)!);
  return up.filter((node) => componentOf(node) !== main);
}
