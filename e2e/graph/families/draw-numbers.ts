import { mean, standardDeviation } from '../../../src/base/statistics/index.ts';
import { type FamilyParameters, generate } from '../../../src/graph/generators/index.ts';
import { degreeOf, type Graph } from '../../../src/graph/index.ts';
import { distancesFrom } from '../../../src/graph/measures/distances.ts';
import { allNodes } from '../../../src/graph/measures/pivots.ts';
import { transitivity } from '../../../src/graph/measures/triangles.ts';

/** The measures of each graph, as in reference.py. */
export const NAMES = [
  'numEdges',
  'largestDegree',
  'stdevNodeDegree',
  'transitivity',
  'averagePathLength',
] as const;
type Name = (typeof NAMES)[number];

export type Numbers = Readonly<Record<Name, readonly number[]>>;

/** Measures the graphs of the seeds 1 to count. */
export function drawNumbers(family: string, parameters: FamilyParameters, count: number): Numbers {
  const rows = Array.from({ length: count }, (_, i) =>
    measure(generate({ family, parameters, seed: i + 1, connect: 'none' }).graph),
  );
  const all = (name: Name) => rows.map((row) => row[name]);
  return Object.fromEntries(NAMES.map((name) => [name, all(name)])) as Record<Name, number[]>;
}

export function measure(graph: Graph): Record<Name, number> {
  const degrees = Array.from({ length: graph.nodeCount }, (_, node) => degreeOf(graph, node));
  return {
    numEdges: graph.edgeCount,
    largestDegree: Math.max(...degrees),
    stdevNodeDegree: Number(standardDeviation(degrees).toFixed(2)),
    transitivity: Number(transitivity(graph).toFixed(3)),
    averagePathLength: Number(averagePathLength(graph).toFixed(2)),
  };
}

/** Averages over the pairs of connected nodes. */
function averagePathLength(graph: Graph): number {
  const { sums, reached } = distancesFrom(graph, allNodes(graph.nodeCount));
  return mean(sums) / mean(reached);
}
