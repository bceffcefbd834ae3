import { type Finding, type MeasureName, measureGraph } from '../../../graph/measures/index.ts';
import type { SimulationPlan } from '../../../simulation/plan/index.ts';

/** The measures of a command's graphs. */
export interface MeasuredGraphs {
  /** The measures in the order of the command line. */
  readonly measures: readonly MeasureName[];
  /** The results by graph name, which is unique within a command. */
  readonly findings: ReadonlyMap<string, ReadonlyMap<MeasureName, Finding>>;
}

/**
 * Measures each graph once, with the seed of the first simulation on it.
 *
 * @param notice called with the reason if a number is missing or an estimate
 * @throws GossipError as measureGraph
 */
export async function measureGraphs(
  plans: readonly Pick<SimulationPlan, 'graphs' | 'seed'>[],
  measures: readonly MeasureName[],
  { jobs, notice }: { readonly jobs: number; readonly notice: (text: string) => void },
): Promise<MeasuredGraphs> {
  const measured = new Map<string, ReadonlyMap<MeasureName, Finding>>();
  const graphs = plans.flatMap(({ graphs, seed }) =>
    measures.length === 0 ? [] : graphs.map(({ source }) => ({ ...source, seed })),
  );
  for (const { name, graph, seed } of graphs) {
    if (measured.has(name)) continue;
    const { findings, remarks } = await measureGraph(graph, { seed, jobs }, measures);
    for (const remark of remarks) notice(`${name}: ${remark}`);
    measured.set(name, findings);
  }
  return { measures, findings: measured };
}

/**
 * Returns the values of a graph by measure name. A value is null if it is undefined, or if a row covers several graphs.
 */
export function valuesOf(
  { measures, findings }: MeasuredGraphs,
  graph: string,
): Record<string, number | null> {
  const found = findings.get(graph);
  return Object.fromEntries(measures.map((name) => [name, found?.get(name)?.value ?? null]));
}
