import type { SummaryRow } from '../../../analysis/compare/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import {
  type Finding,
  MEASURES,
  type MeasureName,
  measureGraph,
} from '../../../graph/measures/index.ts';
import { withAllEdges } from '../../../simulation/plan/graphs/of-nodes.ts';
import type { SimulationPlan } from '../../../simulation/plan/index.ts';
import { fits, plainTable } from '../terminal/table.ts';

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
  for (const [name, [first, ...others]] of Map.groupBy(graphs, ({ name }) => name)) {
    // Only --nodes gives one name to several generated graphs.
    if (others.some((other) => kindOf(other) !== kindOf(first))) {
      notice(
        `${name} is not measured, since it stands for several graphs: gossip results --with-measures measures that of each run`,
      );
      measured.set(name, new Map());
      continue;
    }
    const { seed } = first;
    const { findings, remarks } = await measureGraph(withAllEdges(first), { seed, jobs }, measures);
    for (const remark of remarks) notice(`${name}: ${remark}`);
    measured.set(name, findings);
  }
  return { measures, findings: measured };
}

function kindOf({ graphType, properties, origin }: GraphSource): string {
  return graphType === 'random-regular' ? JSON.stringify([properties, origin?.seed]) : graphType;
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

/** Returns one column per measure, for tables with rows of several graphs. */
export function measureColumns({ measures, findings }: MeasuredGraphs) {
  return measures.map((name) => ({
    head: name,
    narrowHead: onLines(name),
    isNumber: true,
    cell: ({ graph }: Pick<SummaryRow, 'graph'>) => findingText(findings.get(graph)?.get(name)),
  }));
}

/** Returns separate tables with one row per graph, as many as needed so that each fits `width`. */
export function measureTables({ measures, findings }: MeasuredGraphs, width: number): string[] {
  const rows = [...findings].map(([graph, found]) => [
    graph,
    ...measures.map((name) => findingText(found.get(name))),
  ]);
  const table = plainTable(['graph', ...measures.map(onLines)], rows, [
    'left',
    ...measures.map(() => 'right' as const),
  ]);
  if (measures.length === 1 || fits(table, width)) return [table];
  const half = Math.ceil(measures.length / 2);
  return [measures.slice(0, half), measures.slice(half)].flatMap((some) =>
    measureTables({ measures: some, findings }, width),
  );
}

/** Returns the measures of a single graph as a sentence: "karate: density 0.13904; diameter 5." */
export function measureLine({ measures, findings }: MeasuredGraphs): string[] {
  return [...findings].map(([graph, found]) => {
    const texts = measures.map((name) => `${name} ${findingText(found.get(name))}`);
    return `${graph}: ${texts.join('; ')}.`;
  });
}

/** Returns one line that explains the measures, or none without measures. */
export function measureMeanings({ measures }: MeasuredGraphs): string[] {
  if (measures.length === 0) return [];
  return [measures.map((name) => `${name}: ${MEASURES[name].meaning}.`).join(' ')];
}

/** Returns the errors of a graph's estimates, as in "averagePathLength ± 0.012"; empty if all values are exact. */
export function errorsText(found: ReadonlyMap<MeasureName, Finding>): string {
  return [...found]
    .filter(([, { error }]) => error > 0)
    .map(([name, { error }]) => `${name} ${errorText(error)}`)
    .join(', ');
}

/** Formats a value with 5 digits and, for an estimate, its error; "-" if there is no value. */
function findingText(finding: Finding | undefined): string {
  if (finding === undefined || finding.value === null) return '-';
  const value = String(Number(finding.value.toPrecision(5)));
  return finding.error > 0 ? `${value} ${errorText(finding.error)}` : value;
}

/** Breaks a camel-case name into one line per word. */
function onLines(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])/g, '\n');
}

function errorText(error: number): string {
  return `± ${Number(error.toPrecision(2))}`;
}
