import {
  type Answer,
  type Cell,
  type ColumnSpec,
  createTable,
} from '../../../analysis/answer/answer.ts';
import { EMPTY_CELL, textCell } from '../../../analysis/answer/format.ts';
import type { Message } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import {
  type Finding,
  MEASURES,
  type MeasureName,
  measureGraph,
} from '../../../graph/measures/index.ts';
import { drawRunGraph } from '../../../simulator/model/time/run-graph.ts';
import { withAllEdges } from '../../../simulator/networks/nodes-graph.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';

/** The measures of all graphs that one command simulated. */
export interface MeasuredGraphs {
  /** The measures in the order of the command line. */
  readonly measures: readonly MeasureName[];
  /** The results by graph name, which is unique within a command. If each run draws its graph, they are means. */
  readonly findings: ReadonlyMap<string, Findings>;
  /** The results by graph name and then by run, for the graphs that each run draws. */
  readonly ofRuns: ReadonlyMap<string, readonly Findings[]>;
}

type Findings = ReadonlyMap<MeasureName, Finding>;

/**
 * Measures each graph once, with the seed of the first simulation that uses it.
 *
 * @param notice called with the reason if a value is missing or estimated
 * @throws GossipError the errors of `measureGraph`
 */
export async function measureGraphs(
  plans: readonly Pick<SimulationPlan, 'graphs' | 'seed' | 'spec' | 'runGraphs'>[],
  measures: readonly MeasureName[],
  { jobs, notice }: { readonly jobs: number; readonly notice: (text: Message) => void },
): Promise<MeasuredGraphs> {
  const measured = new Map<string, Findings>();
  const ofRuns = new Map<string, Findings[]>();
  const graphs = plans.flatMap(({ graphs, seed, spec, runGraphs }) => {
    const drawn = { seed, peers: spec.peers, count: runGraphs ? spec.repetitions : 1 };
    return measures.length === 0 ? [] : graphs.map(({ source }) => ({ ...source, ...drawn }));
  });
  for (const [name, [first, ...others]] of Map.groupBy(graphs, ({ name }) => name)) {
    // Several different graphs can share a name only if --nodes generated them.
    if (others.some((other) => computeGraphIdentity(other) !== computeGraphIdentity(first))) {
      notice(
        `${name} is not measured, because the name refers to several graphs: use gossip results --with-measures to measure the graph of each run`,
      );
      measured.set(name, new Map());
      continue;
    }
    const { seed, peers, count } = first;
    const results = [];
    for (let run = 1; run <= count; run++) {
      const graph = drawRunGraph(withAllEdges(first), peers!, seed, run);
      results.push(await measureGraph(graph, { seed, jobs }, measures));
    }
    for (const remark of new Set(results.flatMap(({ remarks }) => remarks)))
      notice(`${name}: ${remark}`);
    const all = results.map(({ findings }) => findings);
    measured.set(name, new Map(measures.map((measure) => [measure, average(all, measure)])));
    if (count > 1) ofRuns.set(name, all);
  }
  return { measures, findings: measured, ofRuns };
}

function computeGraphIdentity(source: GraphSource & { readonly count: number }): string {
  const { graphType, properties, origin, count } = source;
  if (graphType !== 'random-regular') return graphType;
  return JSON.stringify([properties, origin?.seed, count]);
}

/** Returns the mean of a measure over graphs. It has no value unless each graph has one. */
function average(all: readonly Findings[], measure: MeasureName): Finding {
  const found = all.map((findings) => findings.get(measure)!);
  return (
    found.find(({ value }) => value === null) ?? {
      value: mean(found.map(({ value }) => value!)),
      error: mean(found.map(({ error }) => error)),
      remark: null,
    }
  );
}

/**
 * Returns the measured values of a graph, keyed by measure name. A value is null if the measure is undefined for the
 * graph, or if `graph` stands for several graphs, as in the summary row "all 3 graphs".
 *
 * @param run selects the graph of that run, if each run draws its own. Default: the mean over these graphs.
 */
export function getMeasureValues(
  { measures, findings, ofRuns }: MeasuredGraphs,
  graph: string,
  run = 0,
): Record<string, number | null> {
  const found = ofRuns.get(graph)?.[run - 1] ?? findings.get(graph);
  return Object.fromEntries(measures.map((name) => [name, found?.get(name)?.value ?? null]));
}

/** Returns the measures as a table with a row for each graph. */
export function measuresAnswer({ measures, findings, ofRuns }: MeasuredGraphs): Answer {
  const nameCell = (graph: string) =>
    textCell(ofRuns.has(graph) ? `${graph} (mean of ${ofRuns.get(graph)!.length} graphs)` : graph);
  const columns: ColumnSpec<string>[] = [
    { id: 'graph', label: 'graph', type: 'name', priority: 1, cell: nameCell },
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
export function errorsText(found: Findings): string {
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
