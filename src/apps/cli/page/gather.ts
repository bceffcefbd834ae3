import { create, toJson } from '@bufbuild/protobuf';
import {
  type Client,
  Code,
  ConnectError,
  createClient,
  createRouterTransport,
  type Interceptor,
} from '@connectrpc/connect';
import {
  type DescribedSample,
  describeSample,
  type SampledSimulation,
} from '../../../analysis/compare/index.ts';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import {
  ComparedSchema,
  type GetServerResponse,
  GetServerResponseSchema,
  GetSimulationResponseSchema,
  GraphPictureSchema,
  MeasureGraphResponseSchema,
  type Run,
  RunPlaceSchema,
  RunSchema,
  SimulationService,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import type { HostConfiguration } from '../../../model/index.ts';
import { parseManifest } from '../../../simulation/plan/index.ts';
import { type OpenRun, runHandlers } from '../../page/replay/index.ts';
import { openStoredReader, type StoredReaderOptions } from '../../page/server/stored/index.ts';
import type {
  Exported,
  ExportedCandidate,
  ExportedExecution,
  ExportedGraph,
  ExportedSimulation,
} from '../../page/web/offline/exported.ts';
import { findReplayProblem, serializeSetup } from '../../page/web/offline/replay-setup.ts';

/** The service that provides the exported simulations. */
interface ExportSource {
  readonly client: Pick<
    Client<typeof SimulationService>,
    'getSimulation' | 'listRuns' | 'getGraph' | 'getMeasure' | 'measureGraph' | 'compareSimulations'
  >;
  readonly openRun: OpenRun;
}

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
 * @throws GossipError `input` if a simulation cannot be exported; ConnectError if its results cannot be read
 */
export async function gatherExportData(
  { client, openRun }: ExportSource,
  server: GetServerResponse,
  folders: readonly string[],
  signal: AbortSignal,
): Promise<Exported> {
  let runCount = 0;
  let weightCount = 0;
  const graphs: ExportedGraph[] = [];
  const graphIndexByKey = new Map<string, number>();
  const simulations: ExportedSimulation[] = [];
  const candidates: ExportedCandidate[] = [];
  for (const folder of folders) {
    signal.throwIfAborted();
    const response = await client.getSimulation({ folder });
    checkExportable(folder, response.manifest, response.graphs);
    const manifest = parseManifest(Buffer.from(response.manifest), `${folder}/manifest.json`);
    const { maxRounds } = manifest.spec;
    const simulation = { folder, algorithm: response.simulation!.algorithm, manifest };
    const runs = await allRuns(folder);
    runCount += runs.length;
    if (runCount > MAX_RUNS) {
      throw inputError(
        `an exported page can have at most ${MAX_RUNS} runs: select fewer simulations`,
      );
    }
    const replays: ExportedExecution[] = [];
    for (const first of firstRuns(runs)) {
      const { graph, execution, run } = first;
      const { replay } = await openRun(create(RunPlaceSchema, { folder, graph, execution, run }));
      if ('problem' in replay) {
        throw inputError(`${folder} cannot be replayed on ${graph}: ${replay.problem}`);
      }
      const host = replay.configuration;
      const problem = findReplayProblem(host);
      if (problem !== null) {
        throw inputError(
          `${folder} cannot be exported, because ${problem}: select other simulations, or use gossip serve`,
        );
      }
      weightCount += host.weights?.length ?? 0;
      if (weightCount > MAX_WEIGHTS) {
        throw inputError(
          'these simulations have too many neighbor weights to fit in one HTML file: select fewer simulations',
        );
      }
      const on = await addGraph(folder, graph, host);
      replays.push({ graph, execution, on, maxRounds: maxRounds!, setup: serializeSetup(host) });
      candidates.push(await describeCandidate(simulation, first));
    }
    simulations.push({
      folder,
      told: toJson(GetSimulationResponseSchema, response),
      runs: runs.map((run) => toJson(RunSchema, run)),
      plays: replays,
    });
  }
  return {
    format: 1,
    server: toJson(GetServerResponseSchema, server),
    graphs,
    simulations,
    contestants: candidates,
  };

  async function allRuns(folder: string): Promise<Run[]> {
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

  /** Returns the index of a graph in `graphs`, adding the graph if it is new. */
  async function addGraph(folder: string, name: string, host: HostConfiguration): Promise<number> {
    const { graph: picture } = await client.getGraph({ folder, graph: name });
    const json = toJson(GraphPictureSchema, picture!);
    const key = JSON.stringify([json, host.graphWords]);
    if (!graphIndexByKey.has(key)) {
      const measures: Record<string, number[] | string> = {};
      for (const measure of MEASURES) measures[measure] = await measured(folder, name, measure);
      graphIndexByKey.set(key, graphs.length);
      const whole = toJson(
        MeasureGraphResponseSchema,
        await client.measureGraph({ folder, graph: name }),
      );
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

  /**
   * Returns the data that the page needs to compare one execution with others. `graph` and `execution` select the
   * execution, and all its runs are included.
   */
  async function describeCandidate(
    simulation: SampledSimulation,
    { graph, execution }: Run,
  ): Promise<ExportedCandidate> {
    const candidate = { folder: simulation.folder, graph, execution };
    const answer = await client.compareSimulations({ contestants: [candidate] });
    const [alone] = answer.contestants;
    const knows = (alone.knows || null) as DescribedSample['knows'];
    return {
      alone: toJson(ComparedSchema, alone),
      sample: describeSample(simulation, knows, candidate),
    };
  }
}

/** Rejects a simulation that cannot be exported. Throws GossipError `input`. */
function checkExportable(
  folder: string,
  manifest: string,
  graphs: readonly { readonly name: string; readonly nodes: number }[],
): void {
  if (manifest === '') {
    throw inputError(
      `${folder} has no manifest, so its seed is unknown and its runs cannot be replayed: select other simulations`,
    );
  }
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
  const { handlers, openRun } = openStoredReader({ ...options, graphs: new Map(), ended: () => 0 });
  const transport = createRouterTransport(
    ({ service }) => {
      service(SimulationService, { ...handlers, ...runHandlers({ open: openRun }) });
    },
    { router: { interceptors: [asConnectErrors] } },
  );
  return { client: createClient(SimulationService, transport), openRun };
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
    throw new ConnectError(error.message, Code.InvalidArgument, undefined, undefined, error);
  }
};
