import { fromJson } from '@bufbuild/protobuf';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { columnName } from '../../../../analysis/compare/data/parse-statistic.ts';
import {
  answerMessage,
  comparisonMessage,
  type Sample,
  trendMessage,
} from '../../../../analysis/compare/output/message.ts';
import { GossipError, spellError } from '../../../../base/errors/index.ts';
import {
  type BestService,
  GetSearchAnswerResponseSchema,
  SearchSchema,
} from '../../../../base/gen/gossip/v1/best_pb.ts';
import {
  ComparedSchema,
  type Contestant,
  GetServerResponseSchema,
  GetSimulationResponseSchema,
  GetTimedSimulationResponseSchema,
  type GraphMeasure,
  type GraphPicture,
  GraphPictureSchema,
  MeasureGraphResponseSchema,
  type RunPlace,
  RunSchema,
  type SimulationService,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type Graph, graphFromEdges } from '../../../../graph/index.ts';
import { recordedOutcomes } from '../../../../simulator/record/outcomes.ts';
import { createReplay, type OpenedRun, openReplay, runHandlers } from '../../replay/index.ts';
import { recordRun } from '../../replay/time/record.ts';
import { spellLabel } from '../labels.ts';
import type { Exported } from './exported.ts';
import { deserializeSetup } from './replay-setup.ts';

const DEFAULT_SIMULATIONS_PER_PAGE = 200;
const DEFAULT_RUNS_PER_PAGE = 1000;

const missing = (text: string) => new ConnectError(text, Code.NotFound);

function parseSearches({ searches }: Exported) {
  return searches.map(({ search, answer, yaml }) => ({
    search: fromJson(SearchSchema, search),
    answer: fromJson(GetSearchAnswerResponseSchema, answer),
    yaml,
  }));
}

/** Implements the methods of BestService that read the searches of an exported page. */
export function exportedSearchHandlers(
  exported: Exported,
): Partial<ServiceImpl<typeof BestService>> {
  const searches = parseSearches(exported);
  function findSearch(id: string) {
    const found = searches.find(({ search }) => search.id === id);
    if (found !== undefined) return found;
    throw missing(`this file has no search ${id}`);
  }
  return {
    async *watchSearches() {
      yield { searches: searches.map(({ search }) => search) };
    },
    getSearchAnswer: ({ id }) => findSearch(id).answer,
    getSearchGraph: ({ id }) => ({ yaml: findSearch(id).yaml }),
  };
}

/**
 * Implements SimulationService in the browser, for the simulations in an exported page. Runs are replayed from their
 * seed, so the page can also show runs for which no results were stored. Methods that need a server are not
 * implemented.
 */
export function exportedHandlers(
  exported: Exported,
): Partial<ServiceImpl<typeof SimulationService>> {
  const simulations = exported.simulations.map(({ told, runs, ...rest }) => ({
    ...rest,
    told: fromJson(GetSimulationResponseSchema, told),
    runs: runs.map((run) => fromJson(RunSchema, run)),
  }));
  const pictures = exported.graphs.map(({ picture }) => fromJson(GraphPictureSchema, picture));

  const searches = parseSearches(exported);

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
    if (typeof found?.setup === 'object') {
      throw new ConnectError(
        `this file has only the outcomes of ${folder}, because ${found.setup.problem}: to watch its runs, use gossip serve`,
        Code.FailedPrecondition,
      );
    }
    if (found !== undefined) return { ...found, on: found.on!, setup: found.setup };
    throw missing(
      `${folder} has no finished run on ${graph}${execution === undefined ? '' : ` of execution ${execution}`}`,
    );
  }

  async function loadHost(place: RunPlace, isTimed: boolean) {
    const { on, setup, maxRounds } = findExecution(place);
    const picture = pictures[on];
    const host = await deserializeSetup(setup, toGraph(picture));
    if (isTimed === (host.time !== undefined)) return { host, picture, maxRounds };
    throw missing(
      `${place.folder} is ${isTimed ? 'not ' : ''}a timed simulation: open it from the overview page`,
    );
  }

  async function open(place: RunPlace): Promise<OpenedRun> {
    const { host, picture, maxRounds } = await loadHost(place, false);
    const replay = createReplay({ host, maxRounds }, place.run);
    const row = findSimulation(place.folder).runs.find(
      ({ graph, execution, run }) =>
        graph === place.graph && execution === place.execution && run === place.run,
    );
    return openReplay(replay, picture.names, row?.rounds ?? null);
  }

  return {
    ...runHandlers({ open }),
    ...comparisonHandlers(exported),
    getServer: () => fromJson(GetServerResponseSchema, exported.server),
    listSimulations({ pageSize, pageToken }) {
      const page = paginate(simulations, pageSize || DEFAULT_SIMULATIONS_PER_PAGE, pageToken);
      const all = page.items.map(({ folder, told }) => ({
        ...told.simulation!,
        search: searches.find(({ answer }) => answer.folders.includes(folder))?.search.id ?? '',
      }));
      const timed = all.filter(({ isTimed }) => isTimed);
      const inRounds = all.filter(({ isTimed }) => !isTimed);
      return {
        simulations: inRounds,
        timed,
        inTime: timed.length,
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
    getTimedSimulation({ folder }) {
      const { timed } = findSimulation(folder);
      if (timed === undefined) throw missing(`${folder} is not a timed simulation`);
      return fromJson(GetTimedSimulationResponseSchema, timed);
    },
    async getRecording({ place, item }, { signal }) {
      if (place === undefined)
        throw new ConnectError('place: specify a folder and a graph', Code.InvalidArgument);
      const { host, picture } = await loadHost({ ...place, execution: place.execution || 1 }, true);
      const { timedKind, regions } = findSimulation(place.folder);
      const options = {
        item,
        signal,
        regions,
        names: picture.names,
        outcomes: recordedOutcomes(timedKind!),
      };
      return { recording: await recordRun(host, place.run || 1, options).catch(throwInvalid) };
    },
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

/** Implements the methods that compare simulations. */
function comparisonHandlers(exported: Exported): Partial<ServiceImpl<typeof SimulationService>> {
  const candidates = exported.contestants.map(({ alone }) => fromJson(ComparedSchema, alone));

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

  const sampleAt = (index: number): Sample => exported.contestants[index].sample;

  /**
   * Returns the indices of all candidates that one entry of a request selects. An entry that does not name a
   * graph selects all candidates of its simulation, and one without an execution selects all on its graph.
   */
  function selectCandidateIndices(requested: Contestant): number[] {
    const { folder, graph, execution } = requested;
    if (graph !== '' && execution > 0) return [findCandidateIndex(requested)];
    if (!exported.simulations.some((simulation) => simulation.folder === folder))
      throw missing(`this file has no simulation ${folder}`);
    const indices = candidates.flatMap(({ contestant }, at) =>
      contestant?.folder === folder && (graph === '' || contestant.graph === graph) ? at : [],
    );
    if (graph !== '' && indices.length === 0)
      throw missing(`${folder} has no finished run on ${graph}`);
    return indices;
  }

  return {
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
      const { comparison: _, ...response } = comparisonMessage(
        indices.map(sampleAt),
        baseline,
        spellLabel,
      );
      return {
        ...response,
        contestants: indices.map((index, place) => {
          const { $typeName: _, ...alone } = candidates[index];
          return { ...alone, ...response.contestants[place] };
        }),
      };
    },
    getAnswer(request) {
      const { contestants, baseline, question } = request;
      const indices = [...new Set(contestants.flatMap(selectCandidateIndices))];
      const samples = indices.map(sampleAt);
      const named = baseline && sampleAt(findCandidateIndex(baseline));
      const chosen = samples.find((sample) => sample === named);
      const measured = collectMeasureValues(exported, samples, question?.by ?? '');
      const response = respond(() => answerMessage(samples, request, spellLabel, chosen, measured));
      return { ...response, executions: indices.map((index) => candidates[index]) };
    },
    getTrend({ contestants, question }) {
      const samples = [...new Set(contestants.flatMap(selectCandidateIndices))].map(sampleAt);
      const measured = collectMeasureValues(exported, samples, question?.by ?? '');
      return respond(() => trendMessage(samples, question, spellLabel, measured));
    },
  };
}

function toGraph({ names, sources, targets }: GraphPicture): Graph {
  return graphFromEdges(names.length, Uint32Array.from(sources), Uint32Array.from(targets));
}

/** Returns the response of a comparison. It has no figures: an exported page lacks the code that draws them. */
function respond<Response>(compare: () => Response & { comparison: unknown }) {
  try {
    const { comparison: _, ...response } = compare();
    return response;
  } catch (error) {
    throwInvalid(error);
  }
}

function throwInvalid(error: unknown): never {
  throw error instanceof GossipError
    ? new ConnectError(spellError(error, spellLabel).message, Code.InvalidArgument)
    : error;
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
  for (const { folder, conditions, graph: name = conditions.graph } of samples) {
    if (values.has(conditions.sha256)) continue;
    const { plays } = simulations.find((simulation) => simulation.folder === folder)!;
    const { on } = plays.find(({ graph }) => graph === name)!;
    if (on === undefined) return undefined;
    const { measures } = fromJson(MeasureGraphResponseSchema, graphs[on].whole);
    const found = measures.find(({ name }) => columnName(name) === columnName(by));
    if (found === undefined) return undefined;
    values.set(conditions.sha256, found.value ?? null);
  }
  return values;
}

/** Returns one page of items. A page token is the index of the page's first item. */
function paginate<T>(items: readonly T[], size: number, token: string) {
  const from = Number(token) || 0;
  const end = from + size;
  return { items: items.slice(from, end), nextPageToken: end < items.length ? `${end}` : '' };
}
