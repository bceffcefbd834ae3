import type { MessageInitShape } from '@bufbuild/protobuf';
import pMap from 'p-map';
import { createTable, selectColumns } from '../../../../analysis/answer/answer.ts';
import type { OutcomeRow } from '../../../../analysis/compare/answers/columns.ts';
import { presentationOf } from '../../../../analysis/compare/answers/rows.ts';
import { buildSamples, parametersText } from '../../../../analysis/compare/index.ts';
import { summarizeSamples } from '../../../../analysis/compare/questions/summarize.ts';
import { readRecords, type StoredSimulation } from '../../../../analysis/results/index.ts';
import type {
  ExecutionSchema,
  GetSimulationRequest,
  GetSimulationResponseSchema,
  GraphSummarySchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { curveTime } from '../../../../simulator/engine/events/measurements.ts';
import { describeRuns, listLeadingColumns } from '../../../../simulator/index.ts';
import {
  type Manifest,
  manifestText,
  withoutPaths,
} from '../../../../simulator/manifests/index.ts';
import { absentCell, tidyRow, tidyRuns } from '../../../../simulator/record/tidy-runs.ts';
import {
  csvRecords,
  type DescribedRow,
  type PartialRunRow,
  runsCsvLine,
} from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import type { FindSimulation } from './find.ts';
import { simulationMessage, summaryMessage, uint32, wellFormed } from './messages.ts';
import { type LoadRows, simulationCacheKey } from './rows.ts';
import type { LoadGraph } from './stored-graphs.ts';

type Response = MessageInitShape<typeof GetSimulationResponseSchema>;
type GraphSummary = MessageInitShape<typeof GraphSummarySchema>;
type Execution = MessageInitShape<typeof ExecutionSchema>;

/** The maximum number of cached responses. Most responses are a few kilobytes in size. */
const MAX_CACHED = 32;
/** Several graphs are read at once, because the storage can be slow. */
const READ_CONCURRENCY = 8;

/** Implements SimulationService.getSimulation. */
export function getSimulation(
  storage: Storage,
  find: FindSimulation,
  loadRows: LoadRows,
  loadGraph: LoadGraph,
) {
  const answers = createCache<Response>({ most: MAX_CACHED, sizeOf: () => 1 });

  async function answer(simulation: StoredSimulation): Promise<Response> {
    const { manifest, graphs } = simulation;
    const summaries: ReturnType<typeof summaryMessage>[] = [];
    const executions = new Map(manifestExecutions(simulation));
    const { columns, tidyColumns, cellsOf } = createRunCells(simulation);
    const rows: OutcomeRow[] = [];
    for await (const runs of groupRows(loadRows(simulation, null))) {
      const [first] = runs;
      const { graph, execution } = first;
      const [sample] = buildSamples(simulation, null, runs);
      const row = { ...sample, ...summarizeSamples([sample]) };
      rows.push(row);
      summaries.push({ ...summaryMessage(graph, execution, row), ...cellsOf(first) });
      if (!executions.has(execution)) {
        executions.set(execution, { execution, parameters: formatRunParameters(first) });
      }
    }
    const graphSummaries =
      manifest?.graphs.map(graphSummary) ??
      (await pMap(graphs, (graph) => summarizeLegacyGraph(simulation, graph), {
        concurrency: READ_CONCURRENCY,
      }));
    return {
      simulation: simulationMessage(simulation),
      manifest: manifest === null ? '' : manifestText(withoutPaths(manifest)),
      graphs: graphSummaries,
      executions: [...executions.values()].sort((a, b) => a.execution! - b.execution!),
      summaries,
      columns,
      tidyColumns,
      outcomes:
        rows.length === 0
          ? ''
          : JSON.stringify(createTable('', presentationOf(rows[0]).columns(rows), rows)),
      curve: await firstCurve(storage, simulation, graphSummaries[0]?.nodes),
    };
  }

  async function summarizeLegacyGraph(
    simulation: StoredSimulation,
    name: string,
  ): Promise<GraphSummary> {
    const found = await loadGraph(simulation, name).catch(() => null);
    // The results do not always contain the graph.
    if (found === null) return { name: wellFormed(name) };
    const { nodeCount, edgeCount } = found.source.graph;
    return { name: wellFormed(name), nodes: nodeCount, edges: edgeCount, sha256: found.sha256 };
  }

  return async ({ folder, isBrief }: GetSimulationRequest): Promise<Response> => {
    const simulation = await find(folder);
    const whole = await answers.get(simulationCacheKey(simulation), () => answer(simulation));
    if (!isBrief) return whole;
    const { graphs, curve, outcomes } = whole;
    const main = outcomes && selectColumns(JSON.parse(outcomes), ({ priority }) => priority === 1);
    return { graphs, curve, outcomes: main && JSON.stringify(main, withoutDefinition) };
  };
}

const withoutDefinition = (key: string, value: unknown) =>
  key === 'definition' ? undefined : value;

function graphSummary(graph: Manifest['graphs'][number]): GraphSummary {
  const { name, nodes, edges, sha256 } = graph;
  const connection = 'connection' in graph ? graph.connection : undefined;
  return {
    name: wellFormed(name),
    nodes: uint32(nodes),
    edges: uint32(edges),
    sha256: wellFormed(sha256),
    leftOutNodes: uint32(connection?.leftOutNodes ?? 0),
    addedEdges: uint32(connection?.addedEdges ?? 0),
  };
}

function* manifestExecutions(simulation: StoredSimulation): Generator<[number, Execution]> {
  for (const index of simulation.manifest?.executions.keys() ?? []) {
    const execution = index + 1;
    yield [
      execution,
      { execution, parameters: wellFormed(formatManifestParameters(simulation, execution)!) },
    ];
  }
}

/** Groups sorted rows by graph and execution. To save memory, it holds only the current group. */
async function* groupRows(rows: ReturnType<LoadRows>): AsyncGenerator<PartialRunRow[]> {
  let group: PartialRunRow[] = [];
  for await (const row of rows) {
    const [first = row] = group;
    if (first.graph !== row.graph || first.execution !== row.execution) {
      yield group;
      group = [];
    }
    group.push(row);
  }
  if (group.length > 0) yield group;
}

/** The parameters that the original Python implementation stores with each run. */
type StoredParameters = Pick<
  PartialRunRow,
  'factor' | 'prior_partner_factor' | 'weighting_param_a'
>;

/**
 * Formats the parameters of an execution (numbered from 1) from the manifest. Returns null if there is no manifest or
 * no such execution.
 */
function formatManifestParameters(
  { manifest }: StoredSimulation,
  execution: number,
): string | null {
  const parameters = manifest?.executions[execution - 1];
  return parameters === undefined ? null : parametersText(parameters);
}

/** Formats the parameters of an execution from the row of one of its runs. */
function formatRunParameters(row: StoredParameters): string {
  const { factor, prior_partner_factor, weighting_param_a } = row;
  const named = {
    factor,
    priorPartnerFactor: prior_partner_factor,
    weightingParamA: weighting_param_a,
  };
  const known = Object.entries(named).filter(([, value]) => value !== null);
  return parametersText(Object.fromEntries(known) as Record<string, number>);
}

/** The maximum number of points in a curve. The sparkline that shows it is fewer pixels wide than this. */
const MAX_POINTS = 100;

/**
 * Returns the progress toward agreement by round, or the delivered share by time, for `GetSimulationResponse.curve`.
 * It uses the first finished run on the first graph, which has `nodeCount` nodes.
 */
async function firstCurve(
  storage: Storage,
  simulation: StoredSimulation,
  nodeCount?: number,
): Promise<number[]> {
  const { graphs, kind, finished } = simulation;
  // The summaries of the original Python implementation have no curves.
  if (nodeCount === undefined || kind === 'summary' || finished === 0) return [];
  for await (const { holding, spread, delivery } of readRecords(storage, simulation, graphs[0])) {
    if (delivery !== undefined) return atEvenTimes(delivery);
    if (holding !== undefined) return downsample(holding.map((nodes) => nodes / nodeCount));
    const [first = 0] = spread ?? [];
    return downsample((spread ?? []).map((distance) => (first === 0 ? 1 : 1 - distance / first)));
  }
  return [];
}

/** Samples a delivery curve, whose times grow geometrically, at even steps from 0 to its last delivery. */
function atEvenTimes(shares: readonly number[]): number[] {
  if (shares.length === 0) return [];
  const end = curveTime(shares.length - 1);
  return Array.from({ length: MAX_POINTS }, (_, index) => {
    const time = (end * index) / (MAX_POINTS - 1);
    return shares.findLast((_, entry) => curveTime(entry) <= time) ?? 0;
  });
}

/** Downsamples a curve to at most `MAX_POINTS` evenly spaced points, including the first and the last. */
function downsample(points: readonly number[]): number[] {
  if (points.length <= MAX_POINTS) return [...points];
  const step = (points.length - 1) / (MAX_POINTS - 1);
  return Array.from({ length: MAX_POINTS }, (_, index) => points[Math.round(index * step)]);
}

/**
 * Returns the column names for a simulation's runs, and a function that formats the cells of one run. Names and cells
 * are each provided in two table layouts: the layout of runs.csv, and the "tidy" layout that exports use.
 */
function createRunCells({ manifest }: StoredSimulation) {
  const description = manifest && describeRuns(manifest);
  const leading = listLeadingColumns([manifest]);
  const tidy = tidyRuns([manifest]);
  const further = [...tidy.described, ...tidy.appended];
  const stored = description?.stored ?? leading;
  const tidyNames = [...leading, ...further.map(({ name }) => name)];
  // Round-trip the row through CSV, so that numbers are formatted exactly as in the file.
  const formatCells = (row: DescribedRow, names: readonly string[]) => {
    const [cells] = csvRecords(runsCsvLine(row, names));
    return cells!.map(wellFormed);
  };
  return {
    columns: stored.map(wellFormed),
    tidyColumns: [
      ...leading.map((name) => ({ name })),
      ...further.map((column) => ({
        name: wellFormed(column.name),
        absent: `${absentCell(column) ?? ''}`,
      })),
    ],
    cellsOf(row: PartialRunRow) {
      const { graph, execution } = row;
      return {
        cells: formatCells({ ...row, ...description?.cellsOf(graph, execution) }, stored),
        tidyCells: formatCells(
          { ...tidyRow(row), ...tidy.cellsOf(0, graph, execution) },
          tidyNames,
        ),
      };
    },
  };
}
