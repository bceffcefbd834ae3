import type { Graph } from '../graph.ts';
import { createComputations, type GraphMeasureOptions } from './computations.ts';
import type { Finding } from './finding.ts';
import { MEASURES, type Measure, type MeasureName } from './table.ts';

/** Measures of a whole graph in full precision, in the order in which they were computed. */
export interface GraphMeasures<Name extends string = MeasureName> {
  readonly findings: ReadonlyMap<Name, Finding>;
  /** Why values are missing or estimated, one sentence each. */
  readonly remarks: readonly string[];
}

/**
 * Computes built-in measures of a graph, in the order of `MEASURES`.
 *
 * @param only the measures to compute (default: all). Only the intermediate results that they need are computed
 * @throws GossipError if communities or betweenness cannot be computed
 */
export function measureGraph(
  graph: Graph,
  options: GraphMeasureOptions,
  only: readonly MeasureName[] = Object.keys(MEASURES) as MeasureName[],
): Promise<GraphMeasures> {
  const wanted = Object.entries(MEASURES).filter(([name]) => only.includes(name as MeasureName));
  return measureBy(graph, options, Object.fromEntries(wanted) as Record<MeasureName, Measure>);
}

/**
 * Computes the given measures of a graph, which may include custom measures.
 *
 * @throws whatever the measures throw
 */
export async function measureBy<Name extends string>(
  graph: Graph,
  options: GraphMeasureOptions,
  measures: Readonly<Record<Name, Measure>>,
): Promise<GraphMeasures<Name>> {
  const computations = createComputations(graph, options);
  const findings = new Map<Name, Finding>();
  for (const name of Object.keys(measures) as Name[])
    findings.set(name, await measures[name].find(computations));
  const found = [...findings.values()];
  const remarks = new Set(found.map(({ remark }) => remark).filter((remark) => remark !== null));
  if (found.some(({ error }) => error > 0)) {
    remarks.add(
      `values shown with an error bound are estimated from ${computations.pivots} of ${graph.nodeCount} nodes; with 95 % probability, the actual error is smaller than that bound`,
    );
  }
  return { findings, remarks: [...remarks] };
}
