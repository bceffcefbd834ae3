import { fromJson } from '@bufbuild/protobuf';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import {
  comparisonMessage,
  type Sample,
  trendMessage,
} from '../../../../analysis/compare/message.ts';
import { columnName } from '../../../../analysis/compare/statistic.ts';
import { GossipError } from '../../../../base/errors/index.ts';
import {
  ComparedSchema,
  type Contestant,
  GetServerResponseSchema,
  GetSimulationResponseSchema,
  type GraphMeasure,
  type GraphPicture,
  GraphPictureSchema,
  MeasureGraphResponseSchema,
  type Question,
  type Run,
  type RunPlace,
  RunSchema,
  type SimulationService,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type Graph, graphFromEdges } from '../../../../graph/index.ts';
import { OUTCOMES } from '../../../../simulation/record/outcomes.ts';
import { createReplay, type OpenedRun, openReplay, runHandlers } from '../../replay/index.ts';
import { outcomeIn } from '../../run-outcomes.ts';
import type { Exported } from './exported.ts';
import { deserializeSetup } from './replay-setup.ts';

const DEFAULT_SIMULATIONS_PER_PAGE = 200;
const DEFAULT_RUNS_PER_PAGE = 1000;

const missing = (text: string) => new ConnectError(text, Code.NotFound);

/**
 * Implements SimulationService in the browser, for the simulations in an exported page. Runs are replayed from their
 * seed, so the page can also show runs for which no results were stored. Methods that need a server are not
 * implemented.
 */
export function exportedHandlers(
  exported: Exported,
): Partial<ServiceImpl<typeof SimulationService>> {
  const simulations = exported.simulations.map(({ folder, told, runs, plays }) => ({
    folder,
    plays,
    told: fromJson(GetSimulationResponseSchema, told),
    runs: runs.map((run) => fromJson(RunSchema, run)),
  }));
  const pictures = exported.graphs.map(({ picture }) => fromJson(GraphPictureSchema, picture));
  const candidates = exported.contestants.map(({ alone }) => fromJson(ComparedSchema, alone));

  function findSimulation(folder: string) {
    const found = simulations.find((simulation) => simulation.folder === folder);
    if (found !== undefined) return found;
    throw missing(`this file has no simulation ${folder}`);
  }

  /** Returns the replay input of an execution on a graph. Defaults to the graph's first execution. */
  function findExecution({
    folder,
    graph,
    execution,
  }: Pick<RunPlace, 'folder' | 'graph'> & Partial<RunPlace>) {
    const found = findSimulation(folder).plays.find(
      (entry) => entry.graph === graph && (execution ?? entry.execution) === entry.execution,
    );
    if (found !== undefined) return found;
    throw missing(
      `${folder} has no finished run on ${graph}${execution === undefined ? '' : ` of execution ${execution}`}`,
    );
  }

  async function open(place: RunPlace): Promise<OpenedRun> {
    const exportedExecution = findExecution(place);
    const picture = pictures[exportedExecution.on];
    const host = await deserializeSetup(exportedExecution.setup, toGraph(picture));
    const replay = createReplay({ host, maxRounds: exportedExecution.maxRounds }, place.run);
    const row = findSimulation(place.folder).runs.find(
      ({ graph, execution, run }) =>
        graph === place.graph && execution === place.execution && run === place.run,
    );
    return openReplay(replay, picture.names, row?.rounds ?? null);
  }

  function findCandidateIndex({ folder, graph, execution }: Contestant): number {
    const index = candidates.findIndex(
      ({ contestant }) =>
        contestant?.folder === folder &&
        contestant.graph === graph &&
        contestant.execution === (execution || 1),
    );
    if (index >= 0) return index;
    throw missing(`${folder} has no finished run of execution ${execution || 1} on ${graph}`);
  }

  function sampleAt(index: number): Sample {
    const { folder, execution } = exported.contestants[index].sample;
    const { graph } = candidates[index].contestant!;
    const runs = findSimulation(folder).runs.filter(
      (run) => run.graph === graph && run.execution === execution,
    );
    return { ...exported.contestants[index].sample, runs: runs.map(comparedRun) };
  }

  /**
   * Returns the indices of all candidates that one entry of a trend request selects. An entry that does not name a
   * graph selects all candidates of its simulation.
   */
  function selectCandidateIndices(requested: Contestant): number[] {
    if (requested.graph !== '') return [findCandidateIndex(requested)];
    const { folder } = findSimulation(requested.folder);
    return candidates.flatMap(({ contestant }, at) => (contestant?.folder === folder ? at : []));
  }

  return {
    ...runHandlers({ open }),
    getServer: () => fromJson(GetServerResponseSchema, exported.server),
    listSimulations({ pageSize, pageToken }) {
      const page = paginate(simulations, pageSize || DEFAULT_SIMULATIONS_PER_PAGE, pageToken);
      return {
        simulations: page.items.flatMap(({ told }) => told.simulation ?? []),
        nextPageToken: page.nextPageToken,
      };
    },
    getSimulation: ({ folder }) => findSimulation(folder).told,
    listRuns({ folder, graph, execution, pageSize, pageToken }) {
      const runs = findSimulation(folder).runs.filter(
        (run) =>
          (graph === '' || run.graph === graph) && (execution === 0 || run.execution === execution),
      );
      const { items, nextPageToken } = paginate(runs, pageSize || DEFAULT_RUNS_PER_PAGE, pageToken);
      return { runs: items, nextPageToken };
    },
    compareSimulations({ contestants: requested, baseline }) {
      if (requested.length === 0) {
        throw new ConnectError('contestants: specify at least one', Code.InvalidArgument);
      }
      if (baseline > requested.length) {
        throw new ConnectError(
          `baseline: ${baseline} is out of range. Use 0 to ${requested.length}`,
          Code.InvalidArgument,
        );
      }
      const indices = requested.map(findCandidateIndex);
      const { comparison: _, ...response } = comparisonMessage(indices.map(sampleAt), baseline);
      return {
        ...response,
        contestants: indices.map((index, place) => {
          const { $typeName: _, ...alone } = candidates[index];
          return { ...alone, ...response.contestants[place] };
        }),
      };
    },
    getTrend: ({ contestants: requested, question }) =>
      computeTrend(
        exported,
        [...new Set(requested.flatMap(selectCandidateIndices))].map(sampleAt),
        question,
      ),
    getGraph: ({ folder, graph }) => ({ graph: pictures[findExecution({ folder, graph }).on] }),
    getMeasure({ folder, graph, measure }) {
      const { on } = findExecution({ folder, graph });
      if (measure === 'community') return { values: pictures[on].communities };
      const { measures } = exported.graphs[on];
      const values = Object.hasOwn(measures, measure)
        ? measures[measure]
        : `measure: unknown measure ${measure}`;
      if (typeof values === 'string') throw new ConnectError(values, Code.InvalidArgument);
      return { values: [...values] };
    },
    measureGraph({ folder, graph, measures }) {
      const { whole } = exported.graphs[findExecution({ folder, graph }).on];
      const all = fromJson(MeasureGraphResponseSchema, whole);
      const isRequested = ({ name }: GraphMeasure) =>
        measures.length === 0 || measures.includes(name);
      return { measures: all.measures.filter(isRequested), remarks: all.remarks };
    },
    listStrategies: () => ({}),
    startSimulations() {
      throw new ConnectError('an exported page cannot start simulations', Code.PermissionDenied);
    },
  };
}

function toGraph({ names, sources, targets }: GraphPicture): Graph {
  return graphFromEdges(names.length, Uint32Array.from(sources), Uint32Array.from(targets));
}

/** Implements GetTrend, without a figure: an exported page does not include the code that draws it. */
function computeTrend(
  exported: Exported,
  samples: readonly Sample[],
  question: Question | undefined,
) {
  try {
    const measured = collectMeasureValues(exported, samples, question?.by ?? '');
    const { comparison: _, ...response } = trendMessage(samples, question, measured);
    return response;
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw new ConnectError(error.message, Code.InvalidArgument);
  }
}

/**
 * Looks up the graph measure named `by` for the graph of each sample. Returns the values keyed by graph hash, or
 * undefined if `by` is not the name of a graph measure.
 */
function collectMeasureValues(
  { simulations, graphs }: Exported,
  samples: readonly Sample[],
  by: string,
) {
  const values = new Map<string | null, number | null>();
  for (const { folder, conditions } of samples) {
    if (values.has(conditions.sha256)) continue;
    const { plays } = simulations.find((simulation) => simulation.folder === folder)!;
    const { on } = plays.find(({ graph }) => graph === conditions.graph)!;
    const { measures } = fromJson(MeasureGraphResponseSchema, graphs[on].whole);
    const found = measures.find(({ name }) => columnName(name) === columnName(by));
    if (found === undefined) return undefined;
    values.set(conditions.sha256, found.value ?? null);
  }
  return values;
}

/** Converts a `Run` message to the row format that comparisons use. */
function comparedRun(message: Run): Sample['runs'][number] {
  const outcomes = OUTCOMES.flatMap(({ name, exists }) => {
    const value = outcomeIn(message, name);
    return value === null && exists ? [] : [[name, value]];
  });
  const { run, converged, value = null } = message;
  return { run, converged, value, ...Object.fromEntries(outcomes) };
}

/** Returns one page of items. A page token is the index of the page's first item. */
function paginate<T>(items: readonly T[], size: number, token: string) {
  const from = Number(token) || 0;
  const end = from + size;
  return { items: items.slice(from, end), nextPageToken: end < items.length ? `${end}` : '' };
}
