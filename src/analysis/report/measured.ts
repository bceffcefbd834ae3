import type { GraphMeasures, MeasureName } from '../../graph/measures/index.ts';
import type { ComparedGraph, Comparison } from '../compare/index.ts';

/** Measures that are known to affect spreading and are fast to compute. */
const MEASURED = [
  'nodeCount',
  'averageNodeDegree',
  'averagePathLength',
  'transitivity',
  'assortativity',
  'modularity',
] as const satisfies readonly MeasureName[];

/** The values of one graph measure, such as modularity, for all graphs of a comparison. */
export interface ComparedMeasure {
  /** Name of the measure, such as "modularity". */
  readonly name: string;
  /** The value for each graph of the comparison, in the same order. Null if unknown. */
  readonly values: readonly (number | null)[];
}

/**
 * Computes graph measures for the graphs of a comparison. Returns an empty list if the comparison has no series of
 * graphs, because only figures that span several graphs use measures.
 *
 * @param measure returns the named measures of a graph, or null if the graph cannot be measured. It is called once per
 * graph.
 */
export async function measureCompared(
  { graphs, series }: Comparison,
  measure: (
    graph: ComparedGraph,
    names: readonly MeasureName[],
  ) => Promise<GraphMeasures['findings'] | null>,
): Promise<ComparedMeasure[]> {
  if (series.length === 0) return [];
  // A graph without a hash cannot be identified, so it has no measures.
  const known = new Map<string | null, GraphMeasures['findings'] | null>([[null, null]]);
  for (const graph of graphs) {
    const { sha256, isNetwork } = graph.conditions;
    // If timed runs specify only a node count, each protocol uses its own graph, so there is no single graph to
    // measure.
    if (isNetwork) known.set(sha256, null);
    if (!known.has(sha256)) known.set(sha256, await measure(graph, MEASURED));
  }
  return MEASURED.map((name) => ({
    name,
    values: graphs.map(({ conditions: { sha256, isNetwork, nodes } }) =>
      isNetwork && name === 'nodeCount' ? nodes : (known.get(sha256)?.get(name)?.value ?? null),
    ),
  }));
}
