import type { MessageInitShape } from '@bufbuild/protobuf';
import type { ServiceImpl } from '@connectrpc/connect';
import { GossipError } from '../../../../base/errors/index.ts';
import type {
  PreviewGraphResponseSchema,
  SimulationService,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import type { Strategies } from '../../../../simulator/model/strategies.ts';
import { createFeedReader, type FeedReader } from '../../../../simulator/record/live-feed.ts';
import type { Storage } from '../../../../storage/index.ts';
import { createKnowledgeLookup } from '../../../../strategies/index.ts';
import type { OpenRun } from '../../replay/index.ts';
import { type CandidateLoader, compareSimulations, createCandidateLoader } from './compare.ts';
import { createFindSimulation } from './find.ts';
import { createPreviewGraph, getGraph, getMeasure, measureGraph } from './get-graph.ts';
import { getSimulation } from './get-simulation.ts';
import { createGraphAnalyzer, createGraphWorker } from './graph-analyzer.ts';
import { listStrategies } from './list-strategies.ts';
import { listRuns, listSimulations } from './lists.ts';
import { createOpenRun } from './open-run.ts';
import { createPrepareRuns, type Prepared } from './prepared-runs.ts';
import { createMeasureCandidate, getAnswer, getTrend } from './report/get-answer.ts';
import { createReportWorker, getReport } from './report/get-report.ts';
import { createRowLoader } from './rows.ts';
import { createGraphLoader } from './stored-graphs.ts';
import { getRecording, getTimedSimulation } from './timed.ts';

/** The options for reading stored simulations. */
export interface StoredReaderOptions {
  readonly storage: Storage;
  readonly strategies: Strategies;
  /**
   * Graphs that are already in memory, keyed by `sourceHash`. A graph in this map is used instead of being rebuilt from
   * the stored results, which may not contain all its data. Entries can be added at any time.
   */
  readonly graphs: ReadonlyMap<string, GraphSource>;
  /** Returns the number of simulations that have ended on this server. Any change invalidates cached data. */
  readonly ended: () => number;
  /** Stops the worker threads when it aborts. */
  readonly signal: AbortSignal;
  /** Receives log messages for the server's administrator. */
  readonly notice: (text: string) => void;
}

/** Read access to stored simulations. */
interface StoredReader {
  readonly handlers: Pick<
    ServiceImpl<typeof SimulationService>,
    | 'listSimulations'
    | 'getSimulation'
    | 'listRuns'
    | 'compareSimulations'
    | 'getAnswer'
    | 'getTrend'
    | 'getReport'
    | 'getGraph'
    | 'getMeasure'
    | 'measureGraph'
    | 'listStrategies'
    | 'getTimedSimulation'
    | 'getRecording'
  >;
  /** The storage, read-only and with errors that do not reveal its location. */
  readonly storage: Storage;
  readonly openRun: OpenRun;
  /** Returns the setup with which the runs of an execution are replayed. */
  prepare(place: Parameters<CandidateLoader['load']>[0]): Promise<Prepared>;
  readonly loadCandidate: CandidateLoader['load'];
  readonly liveRuns: FeedReader['list'];
  /** Draws and measures a graph that is not stored, for PreviewGraph. */
  preview(source: GraphSource): Promise<MessageInitShape<typeof PreviewGraphResponseSchema>>;
  /** Loads a graph of a stored simulation for reuse in a new simulation. Throws the same errors as `getGraph`. */
  graphOf(folder: string, graph: string): Promise<GraphSource>;
}

/**
 * Creates the read-only handlers of SimulationService, and the `openRun` function that the handlers in
 * src/apps/web-ui/replay use. The handlers throw ConnectError, or GossipError `input` if the stored results are invalid.
 * They read nothing outside the storage.
 */
export function openStoredReader(options: StoredReaderOptions): StoredReader {
  const { strategies, graphs, ended, signal, notice } = options;
  const storage = readOnly(options.storage);
  const find = createFindSimulation(storage, ended);
  const loadRows = createRowLoader(storage);
  const loadGraph = createGraphLoader(storage, graphs);
  const candidateLoader = createCandidateLoader(find, loadRows, createKnowledgeLookup(strategies));
  const analyzer = createGraphAnalyzer(createGraphWorker(signal));
  const measure = createMeasureCandidate(loadGraph, analyzer);
  const feeds = createFeedReader(storage);
  const prepareRuns = createPrepareRuns(strategies, analyzer);
  return {
    handlers: {
      listSimulations: listSimulations(storage, ended),
      getSimulation: getSimulation(storage, find, loadRows, loadGraph),
      listRuns: listRuns(find, loadRows),
      compareSimulations: compareSimulations(candidateLoader),
      getAnswer: getAnswer(candidateLoader, measure),
      getTrend: getTrend(candidateLoader, measure),
      getReport: getReport(
        storage,
        candidateLoader,
        measure,
        loadGraph,
        prepareRuns,
        createReportWorker(signal),
        signal,
      ),
      getGraph: getGraph(find, loadGraph, analyzer),
      getMeasure: getMeasure(find, loadGraph, analyzer),
      measureGraph: measureGraph(find, loadGraph, analyzer),
      listStrategies: listStrategies(strategies, notice),
      getTimedSimulation: getTimedSimulation(find, loadRows),
      getRecording: getRecording(storage, find, loadRows, loadGraph, prepareRuns, feeds),
    },
    storage,
    openRun: createOpenRun(storage, find, loadGraph, prepareRuns),
    async prepare({ folder, graph, execution }) {
      const simulation = await find(folder);
      return prepareRuns(simulation, await loadGraph(simulation, graph), execution);
    },
    loadCandidate: candidateLoader.load,
    liveRuns: feeds.list,
    preview: createPreviewGraph(analyzer),
    graphOf: async (folder, graph) => (await loadGraph(await find(folder), graph)).source,
  };
}

/**
 * Returns a read-only view of a storage for remote callers. Its error messages do not reveal the storage's location,
 * and read failures become internal errors.
 */
function readOnly(storage: Storage): Storage {
  const rejectWrite = async (key: string) => {
    throw new GossipError('failed', `${key} cannot be changed: the storage is read-only`);
  };
  return {
    put: rejectWrite,
    remove: rejectWrite,
    get: (key) => storage.get(key).catch(throwSanitized),
    list: (prefix) => withSanitizedErrors(storage.list(prefix)),
    folders: (prefix) => withSanitizedErrors(storage.folders(prefix)),
    describe: () => 'results',
  };
}

async function* withSanitizedErrors(keys: AsyncIterable<string>): AsyncGenerator<string> {
  try {
    yield* keys;
  } catch (error) {
    throwSanitized(error);
  }
}

function throwSanitized(error: unknown): never {
  // An invalid key is the caller's mistake, so pass that error through.
  if (error instanceof GossipError && error.code === 'input' && error.cause === undefined) {
    throw error;
  }
  throw new GossipError('failed', 'cannot read the results', { cause: error });
}
