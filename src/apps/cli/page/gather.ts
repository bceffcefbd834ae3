import { create, toJson } from '@bufbuild/protobuf';
import {
  Code,
  ConnectError,
  createClient,
  createRouterTransport,
  type Interceptor,
} from '@connectrpc/connect';
import { readSearch } from '../../../analysis/results/searches.ts';
import { GossipError, inputError, type Message, spellError } from '../../../base/errors/index.ts';
import {
  GetSearchAnswerResponseSchema,
  SearchSchema,
} from '../../../base/gen/gossip/v1/best_pb.ts';
import {
  ComparedSchema,
  type GetServerResponse,
  GetServerResponseSchema,
  GetSimulationResponseSchema,
  GetTimedSimulationResponseSchema,
  GraphPictureSchema,
  MeasureGraphResponseSchema,
  type Run,
  RunSchema,
  SimulationService,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { parseManifest, timedKindOf } from '../../../simulator/manifests/index.ts';
import type { HostConfiguration } from '../../../simulator/model/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { Storage } from '../../../storage/index.ts';
import { executionMessage } from '../../web-ui/server/stored/compare.ts';
import { openStoredReader, type StoredReaderOptions } from '../../web-ui/server/stored/index.ts';
import {
  listSearches,
  toAnswerMessage,
  toSearchMessage,
} from '../../web-ui/server/stored/searches.ts';
import type {
  Exported,
  ExportedCandidate,
  ExportedExecution,
  ExportedGraph,
  ExportedSearch,
  ExportedSimulation,
} from '../../web-ui/web/offline/exported.ts';
import { findReplayProblem, serializeSetup } from '../../web-ui/web/offline/replay-setup.ts';

/** The service that provides the exported simulations. */
type ExportSource = ReturnType<typeof openSource>;

/** Maximum number of nodes per graph, so that a browser can replay a run without noticeable delay. */
const MAX_NODES = 20_000;
/**
 * Limits on the total number of runs and the total number of neighbor weights in all exported simulations. Above these
 * limits, the page would far exceed its maximum file size.
 */
const MAX_RUNS = 100_000;
const MAX_WEIGHTS = 4_000_000;
const MEASURES = ['degree', 'betweenness', 'eigenvector', 'hubScore'] as const;

/**
 * Collects all data that a page needs to show these simulations and replay their runs without a server.
 *
 * @param folders the folders of the simulations
 * @param notice is told of each timed simulation of which the page gets only the outcomes
 * @throws GossipError `input` if a simulation cannot be exported; ConnectError if its results cannot be read
 */
export async function gatherExportData(
  source: ExportSource,
  server: GetServerResponse,
  folders: readonly string[],
  signal: AbortSignal,
  notice: (text: Message) => void,
): Promise<Exported> {
  const { client, prepare } = source;
  let runCount = 0;
  let weightCount = 0;
  const { graphs, addGraph } = createGraphTable(client);
  const simulations: ExportedSimulation[] = [];
  const candidates: ExportedCandidate[] = [];
  for (const folder of folders) {
    signal.throwIfAborted();
    const response = await client.getSimulation({ folder });
    if (response.manifest === '') {
      throw inputError(
        `${folder} has no manifest, so its seed is unknown and its runs cannot be replayed: select other simulations`,
      );
    }
    const manifest = parseManifest(Buffer.from(response.manifest), `${folder}/manifest.json`);
    const { maxRounds = 0, regions, nodes } = manifest.spec;
    const timedKind = timedKindOf(manifest);
    if (!timedKind) checkSize(folder, response.graphs);
    const runs = await listAllRuns(client, folder);
    runCount += runs.length;
    if (runCount > MAX_RUNS) {
      throw inputError(
        `an exported page can have at most ${MAX_RUNS} runs: select fewer simulations`,
      );
    }
    const replays: ExportedExecution[] = [];
    const problems = new Set<string>();
    for (const { graph, execution } of firstRuns(runs)) {
      const place = { folder, graph, execution };
      candidates.push(await describeCandidate(source, place));
      const size = response.graphs.find(({ name }) => name === graph)!.nodes;
      const host = await findHost(prepare, place, size, timedKind !== undefined);
      if ('problem' in host) {
        problems.add(host.problem);
        replays.push({ graph, execution, maxRounds, setup: host });
        continue;
      }
      weightCount += countWeights(host);
      if (weightCount > MAX_WEIGHTS) {
        throw inputError(
          'these simulations have too many neighbor weights to fit in one HTML file: select fewer simulations',
        );
      }
      const on = await addGraph(folder, graph, host, nodes !== undefined);
      replays.push({ graph, execution, on, maxRounds, setup: serializeSetup(host) });
    }
    for (const problem of problems)
      notice(
        `the file has only the outcomes of ${folder}, because ${problem}: to watch its runs, use gossip serve`,
      );
    simulations.push({
      folder,
      told: toJson(GetSimulationResponseSchema, response),
      runs: runs.map((run) => toJson(RunSchema, run)),
      plays: replays,
      ...(timedKind && {
        timed: toJson(
          GetTimedSimulationResponseSchema,
          await client.getTimedSimulation({ folder }),
        ),
        timedKind,
        regions: regions?.names,
      }),
    });
  }
  return {
    format: 1,
    server: toJson(GetServerResponseSchema, server),
    graphs,
    simulations,
    contestants: candidates,
    searches: await gatherSearches(source.storage, folders),
  };
}

/** Returns the finished searches whose finalists are all among these folders, because their pages link to them. */
async function gatherSearches(
  storage: Storage,
  folders: readonly string[],
): Promise<ExportedSearch[]> {
  const exported: ExportedSearch[] = [];
  for (const search of await listSearches(storage)) {
    if (search.answer === null || !search.folders.every((folder) => folders.includes(folder)))
      continue;
    const answer = create(
      GetSearchAnswerResponseSchema,
      toAnswerMessage(search.answer, search.folders),
    );
    exported.push({
      search: toJson(SearchSchema, create(SearchSchema, toSearchMessage(search))),
      answer: toJson(GetSearchAnswerResponseSchema, answer),
      yaml: (await readSearch(storage, search.id))?.graphYaml?.toWellFormed() ?? '',
    });
  }
  return exported;
}

/** Counts the neighbor weights of a configuration, or the measures from which a strategy that learns computes them. */
function countWeights({ weights, behavior }: HostConfiguration): number {
  const measures = Object.values(behavior?.origin.learning?.measures ?? {});
  return measures.reduce((sum, { length }) => sum + length, weights?.length ?? 0);
}

async function listAllRuns(client: ExportSource['client'], folder: string): Promise<Run[]> {
  const all: Run[] = [];
  let pageToken = '';
  do {
    const { runs, nextPageToken } = await client.listRuns({
      folder,
      pageSize: 10_000,
      pageToken,
    });
    all.push(...runs);
    pageToken = nextPageToken;
  } while (pageToken !== '');
  return all;
}

/** Creates the table of a page's graphs, in which simulations on the same graph share one entry. */
function createGraphTable(client: ExportSource['client']) {
  const graphs: ExportedGraph[] = [];
  const graphIndexByKey = new Map<string, number>();

  /**
   * Returns the index of a graph in `graphs`, adding the graph if it is new. Timed runs are drawn without a stored
   * layout or the measures of nodes. If they were given only a number of nodes, their graph has no measures at all.
   */
  async function addGraph(
    folder: string,
    name: string,
    host: HostConfiguration,
    isGenerated: boolean,
  ): Promise<number> {
    const isTimed = host.time !== undefined;
    const { graph: picture } = await client.getGraph({
      folder,
      graph: name,
      withoutLayout: isTimed,
    });
    const json = toJson(GraphPictureSchema, picture!);
    const key = JSON.stringify([json, host.graphWords]);
    if (!graphIndexByKey.has(key)) {
      const measures: Record<string, number[] | string> = {};
      for (const measure of isTimed ? [] : MEASURES)
        measures[measure] = await measured(folder, name, measure);
      graphIndexByKey.set(key, graphs.length);
      const whole =
        isTimed && isGenerated
          ? {}
          : toJson(MeasureGraphResponseSchema, await client.measureGraph({ folder, graph: name }));
      graphs.push({ picture: json, measures, whole });
    }
    return graphIndexByKey.get(key)!;
  }

  async function measured(folder: string, graph: string, measure: string) {
    try {
      return (await client.getMeasure({ folder, graph, measure })).values;
    } catch (error) {
      // Some measures are undefined for some graphs.
      if (error instanceof ConnectError && error.code === Code.InvalidArgument) {
        return error.rawMessage;
      }
      throw error;
    }
  }

  return { graphs, addGraph };
}

/** Returns the data that the page needs to compare one execution with others. */
async function describeCandidate(
  { client, loadCandidate }: ExportSource,
  place: Place,
): Promise<ExportedCandidate> {
  const candidate = await loadCandidate(place);
  const { sample } = candidate;
  const alone = sample.timedKind
    ? create(ComparedSchema, executionMessage(candidate))
    : (await client.compareSimulations({ contestants: [place] })).contestants[0];
  return { alone: toJson(ComparedSchema, alone), sample };
}

/** One execution on one graph. */
type Place = Parameters<ExportSource['prepare']>[0];

/** Returns the configuration that replays an execution. If there is none, a timed one gets the reason instead. */
async function findHost(
  prepare: ExportSource['prepare'],
  place: Place,
  nodes: number,
  isTimed: boolean,
): Promise<HostConfiguration | { problem: string }> {
  if (nodes > MAX_NODES) return { problem: `it has more than ${MAX_NODES} nodes` };
  const prepared = await prepare(place).catch((error) => {
    if (isTimed && error instanceof ConnectError) return { problem: error.rawMessage };
    throw error;
  });
  if ('problem' in prepared) {
    if (isTimed) return prepared;
    throw inputError(`${place.folder} cannot be replayed on ${place.graph}: ${prepared.problem}`);
  }
  const problem = findReplayProblem(prepared.host);
  if (problem === null) return prepared.host;
  if (isTimed) return { problem };
  throw inputError(
    `${place.folder} cannot be exported, because ${problem}: select other simulations, or use gossip serve`,
  );
}

/** Rejects a simulation with a graph that is too large. Throws GossipError `input`. */
function checkSize(
  folder: string,
  graphs: readonly { readonly name: string; readonly nodes: number }[],
): void {
  const large = graphs.find(({ nodes }) => nodes > MAX_NODES);
  if (large === undefined) return;
  throw inputError(
    `${folder} has runs on the graph ${large.name} with ${large.nodes} nodes, but an exported page supports at most ${MAX_NODES}: select other simulations, or use gossip serve`,
  );
}

/** Returns the first run of each execution on each graph, in order. */
function firstRuns(runs: readonly Run[]): Run[] {
  return runs.filter(({ graph, execution }, index) => {
    const before = runs[index - 1];
    return before?.graph !== graph || before.execution !== execution;
  });
}

/**
 * Opens the simulations in a storage for reading. It uses the same service as the web UI, but calls it within this
 * process.
 */
export function openSource(options: Omit<StoredReaderOptions, 'graphs' | 'ended'>) {
  const { handlers, prepare, loadCandidate } = openStoredReader({
    ...options,
    graphs: new Map(),
    ended: () => 0,
  });
  const transport = createRouterTransport(
    ({ service }) => {
      service(SimulationService, handlers);
    },
    { router: { interceptors: [asConnectErrors] } },
  );
  return {
    client: createClient(SimulationService, transport),
    prepare,
    loadCandidate,
    storage: options.storage,
  };
}

/**
 * Converts GossipErrors to ConnectErrors with the same message. Otherwise the service would replace the message with a
 * generic one.
 */
const asConnectErrors: Interceptor = (next) => async (request) => {
  try {
    return await next(request);
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw new ConnectError(
      spellError(error, spellFlag).message,
      Code.InvalidArgument,
      undefined,
      undefined,
      error,
    );
  }
};
