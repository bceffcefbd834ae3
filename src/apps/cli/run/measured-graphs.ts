import {
  type Answer,
  type Cell,
  type ColumnSpec,
  createTable,
} from '../../../analysis/answer/answer.ts';
import { EMPTY_CELL, textCell } from '../../../analysis/answer/format.ts';
import type { Message } from '../../../base/errors/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import {
  type Finding,
  MEASURES,
  type MeasureName,
  measureGraph,
} from '../../../graph/measures/index.ts';
import { withAllEdges } from '../../../simulation/networks/nodes-graph.ts';
import type { SimulationPlan } from '../../../simulation/plan/index.ts';

/** The measures of all graphs that one command simulated. */
export interface MeasuredGraphs {
  /** The measures in the order of the command line. */
  readonly measures: readonly MeasureName[];
  /** The results by graph name, which is unique within a command. */
  readonly findings: ReadonlyMap<string, ReadonlyMap<MeasureName, Finding>>;
}

/**
 * Measures each graph once, with the seed of the first simulation that uses it.
 *
 * @param notice called with the reason if a value is missing or estimated
 * @throws GossipError the errors of `measureGraph`
 */
export async function measureGraphs(
  plans: readonly Pick<SimulationPlan, 'graphs' | 'seed'>[],
  measures: readonly MeasureName[],
  { jobs, notice }: { readonly jobs: number; readonly notice: (text: Message) => void },
): Promise<MeasuredGraphs> {
  const measured = new Map<string, ReadonlyMap<MeasureName, Finding>>();
  const graphs = plans.flatMap(({ graphs, seed }) =>
    measures.length === 0 ? [] : graphs.map(({ source }) => ({ ...source, seed })),
  );
  for (const [name, [first, ...others]] of Map.groupBy(graphs, ({ name }) => name)) {
    // Several different graphs can share a name only if --nodes generated them.
    if (others.some((other) => computeGraphIdentity(other) !== computeGraphIdentity(first))) {
      notice(
        `${name} is not measured, because the name refers to several graphs: use gossip results --with-measures to measure the graph of each run`,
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

function computeGraphIdentity({ graphType, properties, origin }: GraphSource): string {
  return graphType === 'random-regular' ? JSON.stringify([properties, origin?.seed]) : graphType;
}

/**
 * Returns the measured values of a graph, keyed by measure name. A value is null if the measure is undefined for the
 * graph, or if `graph` stands for several graphs, as in the summary row "all 3 graphs".
 */
export function getMeasureValues(
  { measures, findings }: MeasuredGraphs,
  graph: string,
): Record<string, number | null> {
  const found = findings.get(graph);
  return Object.fromEntries(measures.map((name) => [name, found?.get(name)?.value ?? null]));
}

/** Returns the measures as a table with a row for each graph. */
export function measuresAnswer({ measures, findings }: MeasuredGraphs): Answer {
  const columns: ColumnSpec<string>[] = [
    { id: 'graph', label: 'graph', type: 'name', priority: 1, cell: (graph) => textCell(graph) },
    ...measures.map(
      (name): ColumnSpec<string> => ({
        id: name,
        label: name,
        type: 'number',
        priority: 1,
        definition: `${name}: ${MEASURES[name].meaning}.`,
        cell: (graph) => findingCell(findings.get(graph)!.get(name)),
      }),
    ),
  ];
  return { headline: [], tables: [createTable('', columns, [...findings.keys()])], notes: [] };
}

/**
 * Formats the error margins of a graph's estimated measures, as in "averagePathLength ± 0.012". Returns an empty string
 * if all values are exact.
 */
export function errorsText(found: ReadonlyMap<MeasureName, Finding>): string {
  return [...found]
    .filter(([, { error }]) => error > 0)
    .map(([name, { error }]) => `${name} ${errorText(error)}`)
    .join(', ');
}

/**
 * Returns a table cell with the value rounded to 5 significant digits. For an estimate, the cell also shows the error
 * margin.
 */
function findingCell(finding: Finding | undefined): Cell {
  if (finding === undefined || finding.value === null) return EMPTY_CELL;
  const { value, error } = finding;
  const lines = [String(Number(value.toPrecision(5))), ...(error > 0 ? [errorText(error)] : [])];
  return { value, text: lines.join(' '), lines };
}

function errorText(error: number): string {
  return `± ${Number(error.toPrecision(2))}`;
}
