import type { MessageInitShape } from '@bufbuild/protobuf';
import pMap from 'p-map';
import {
  type SummarizedRun,
  summarize,
  summarizedRun,
} from '../../../../analysis/compare/index.ts';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import type {
  ExecutionSchema,
  GetSimulationRequest,
  GetSimulationResponseSchema,
  GraphSummarySchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import {
  manifestKey,
  type PartialRunRow,
  type Storage,
} from '../../../../simulation/storage/index.ts';
import { parametersOf, parametersOfRun } from './executions.ts';
import type { FindSimulation } from './find.ts';
import { firstCurve } from './first-curve.ts';
import { simulationMessage, summaryMessage, uint32, wellFormed } from './messages.ts';
import { type RowsOf, stateOf } from './rows.ts';
import { createRunCells } from './run-cells.ts';
import type { GraphOf } from './stored-graphs.ts';

type Response = MessageInitShape<typeof GetSimulationResponseSchema>;
type GraphSummary = MessageInitShape<typeof GraphSummarySchema>;
type Execution = MessageInitShape<typeof ExecutionSchema>;

/** Number of cached responses; most have a few kilobytes. */
const MOST_REMEMBERED = 32;
/** Number of graphs read at the same time, since a storage can be slow. */
const AT_ONCE = 8;

/** Implements SimulationService.getSimulation. */
export function getSimulation(
  storage: Storage,
  find: FindSimulation,
  rowsOf: RowsOf,
  graphOf: GraphOf,
) {
  const answers = createCache<Response>({ most: MOST_REMEMBERED, weigh: () => 1 });

  async function answer(simulation: StoredSimulation): Promise<Response> {
    const { folder, manifest, graphs } = simulation;
    const summaries: ReturnType<typeof summaryMessage>[] = [];
    const executions = new Map(manifestExecutions(simulation));
    const { columns, cellsOf } = createRunCells(simulation);
    for await (const { first, runs } of groupsOf(rowsOf(simulation, null))) {
      const { graph, execution } = first;
      const summary = summaryMessage(graph, execution, summarize(runs));
      summaries.push({ ...summary, cells: cellsOf(first) });
      if (!executions.has(execution)) {
        executions.set(execution, { execution, parameters: parametersOfRun(first) });
      }
    }
    const text = manifest === null ? null : await storage.get(manifestKey(folder));
    return {
      simulation: simulationMessage(simulation),
      manifest: text === null ? '' : new TextDecoder().decode(text),
      graphs:
        manifest?.graphs.map(graphSummary) ??
        (await pMap(graphs, (graph) => publishedSummary(simulation, graph), {
          concurrency: AT_ONCE,
        })),
      executions: [...executions.values()].sort((a, b) => a.execution! - b.execution!),
      summaries,
      columns: [...columns],
      curve: await firstCurve(storage, simulation),
    };
  }

  async function publishedSummary(
    simulation: StoredSimulation,
    name: string,
  ): Promise<GraphSummary> {
    const found = await graphOf(simulation, name).catch(() => null);
    // The results do not always contain the graph.
    if (found === null) return { name: wellFormed(name) };
    const { nodeCount, edgeCount } = found.source.graph;
    return { name: wellFormed(name), nodes: nodeCount, edges: edgeCount, sha256: found.sha256 };
  }

  return async ({ folder }: GetSimulationRequest): Promise<Response> => {
    const simulation = await find(folder);
    return answers.get(stateOf(simulation), () => answer(simulation));
  };
}

function graphSummary({
  name,
  nodes,
  edges,
  sha256,
}: {
  name: string;
  nodes: number;
  edges: number;
  sha256: string;
}): GraphSummary {
  return {
    name: wellFormed(name),
    nodes: uint32(nodes),
    edges: uint32(edges),
    sha256: wellFormed(sha256),
  };
}

function* manifestExecutions(simulation: StoredSimulation): Generator<[number, Execution]> {
  for (const index of simulation.manifest?.executions.keys() ?? []) {
    const execution = index + 1;
    yield [execution, { execution, parameters: wellFormed(parametersOf(simulation, execution)!) }];
  }
}

/** Runs of one execution on one graph. */
interface Group {
  readonly first: PartialRunRow;
  readonly runs: SummarizedRun[];
}

/** Groups sorted rows. Keeps only one group in memory, with the fields that a summary needs. */
async function* groupsOf(rows: ReturnType<RowsOf>): AsyncGenerator<Group> {
  let group: Group | null = null;
  for await (const row of rows) {
    const { graph, execution } = row;
    if (group === null || group.first.graph !== graph || group.first.execution !== execution) {
      if (group !== null) yield group;
      group = { first: row, runs: [] };
    }
    group.runs.push(summarizedRun(row));
  }
  if (group !== null) yield group;
}
