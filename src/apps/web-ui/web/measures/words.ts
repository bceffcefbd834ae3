import type { GraphMeasure } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { count } from '../format.ts';

/** The main graph measures, as a map from measure name to display label. */
export const MAIN_MEASURES: Readonly<Record<string, string>> = {
  nodeCount: 'nodes',
  numEdges: 'edges',
  averageNodeDegree: 'mean degree',
  density: 'density',
  transitivity: 'transitivity',
  assortativity: 'assortativity',
  modularity: 'modularity',
  numCommunities: 'communities',
  averagePathLength: 'mean path length',
  diameter: 'diameter',
};

/**
 * Formats the value of a graph measure. An estimate is followed by its margin of error, as in "4.57 ± 0.012". Returns
 * "–" for a missing value.
 */
export function measureText(
  { value, error }: Pick<GraphMeasure, 'value' | 'error'>,
  digits = 3,
): string {
  if (value === undefined) return '–';
  const text = Number.isInteger(value) ? count(value) : short(value, digits);
  return error > 0 ? `${text} ± ${short(error, 2)}` : text;
}

function short(value: number, digits: number): string {
  return `${Number(value.toPrecision(digits))}`.replace('-', '−');
}
