import { readRecords, type StoredSimulation } from '../../../../analysis/results/index.ts';
import type { Storage } from '../../../../simulation/storage/index.ts';

/** Maximum number of points, more than a small chart has pixels. */
const MOST_POINTS = 100;

/** Returns GetSimulationResponse.curve, from the first finished run on the first graph. */
export async function firstCurve(
  storage: Storage,
  simulation: StoredSimulation,
): Promise<number[]> {
  const [graph] = simulation.manifest?.graphs ?? [];
  if (graph === undefined || simulation.finished === 0) return [];
  for await (const { holding, spread } of readRecords(storage, simulation, graph.name)) {
    if (holding !== undefined) return thinned(holding.map((nodes) => nodes / graph.nodes));
    const [first = 0] = spread ?? [];
    return thinned((spread ?? []).map((distance) => (first === 0 ? 1 : 1 - distance / first)));
  }
  return [];
}

/** Returns evenly spaced points, with the first and the last. */
function thinned(points: readonly number[]): number[] {
  if (points.length <= MOST_POINTS) return [...points];
  const step = (points.length - 1) / (MOST_POINTS - 1);
  return Array.from({ length: MOST_POINTS }, (_, index) => points[Math.round(index * step)]);
}
