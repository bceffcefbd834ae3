/** The RPC handlers for timed simulations. */
import type { MessageInitShape } from '@bufbuild/protobuf';
import type { HandlerContext } from '@connectrpc/connect';
import pLimit from 'p-limit';
import { wordingOf } from '../../../../analysis/compare/answers/rows.ts';
import { type Sample, samplesOf } from '../../../../analysis/compare/index.ts';
import { summarizeSamples } from '../../../../analysis/compare/summarize.ts';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import { GossipError } from '../../../../base/errors/index.ts';
import type { Recording } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import type {
  GetRecordingRequest,
  GetTimedSimulationRequest,
  GetTimedSimulationResponseSchema,
  RunPlace,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { createFactList, onHosts, type TraceSoFar } from '../../../../engine/live/trace.ts';
import { hasFullViews } from '../../../../model/protocols/timed-protocol.ts';
import { timedKindOf } from '../../../../simulation/plan/index.ts';
import type { FeedReader } from '../../../../simulation/record/live-feed.ts';
import type { RunOutcome } from '../../../../simulation/record/outcomes.ts';
import { outcomesOf } from '../../../../simulation/record/record-of.ts';
import { openTrace } from '../../../../simulation/run/live.ts';
import type { Storage } from '../../../../simulation/storage/index.ts';
import { traceKey } from '../../../../simulation/storage/layout.ts';
import { recordRun, recordTrace } from '../../replay/time/record.ts';
import { type FindSimulation, refuseGraph } from './find.ts';
import { fieldsMessage, simulationMessage, uint32, wellFormed } from './messages.ts';
import { described, placeOf, refuseRun } from './open-run.ts';
import type { PrepareRuns } from './prepared-runs.ts';
import { impossible, invalid, tooLarge } from './refusals.ts';
import { allOf, type RowsOf } from './rows.ts';
import { type GraphOf, namesOf } from './stored-graphs.ts';

/** Implements SimulationService.getTimedSimulation. */
export function getTimedSimulation(find: FindSimulation, rowsOf: RowsOf) {
  return async ({
    folder,
  }: GetTimedSimulationRequest): Promise<
    MessageInitShape<typeof GetTimedSimulationResponseSchema>
  > => {
    const simulation = await find(folder, 'time');
    const manifest = simulation.manifest!;
    const rows = await allOf(rowsOf(simulation, null));
    const groups = Map.groupBy(rows, ({ graph, execution }) => `${execution} ${graph}`);
    const summaries = manifest.graphs.flatMap(({ name: graph, nodes }) =>
      manifest.executions.map((_, index) => {
        const execution = index + 1;
        const runs = groups.get(`${execution} ${graph}`) ?? [];
        return {
          ...{ graph: wellFormed(graph), execution, nodes: uint32(nodes), runs: runs.length },
          fields: fieldsMessage(simulation, { graph, execution }),
          ...(runs.length > 0 && estimatesMessage(samplesOf(simulation, null, runs)[0])),
        };
      }),
    );
    return {
      ...{ simulation: simulationMessage(simulation), summaries },
      repetitions: uint32(manifest.spec.repetitions),
      isLive: timedKindOf(manifest)!.isLive,
    };
  };
}

/** Returns the mean outcomes of a sample, and the cells of the sample's row in the table that `gossip run` prints. */
function estimatesMessage(sample: Sample) {
  const row = { ...sample, ...summarizeSamples([sample]) };
  const means = Object.entries(row.outcomes ?? {}).filter(([, { mean }]) => mean !== null);
  const columns = wordingOf(row).columns([row]);
  return {
    outcomes: Object.fromEntries(means.map(([name, { mean }]) => [name, mean!])),
    cells: Object.fromEntries(columns.map(({ id, cell }) => [id, cell(row).text])),
  };
}

/** The capacity of the cache, counted in messages plus nodes. Each takes about 60 bytes. */
const MOST_CACHED = 2_000_000;
/**
 * `AT_ONCE` is the number of runs that are replayed concurrently. `MOST_MEMBERS` limits the number of nodes if every
 * node has a full membership view, because memory then grows with the number of node pairs.
 */
const AT_ONCE = 2;
const MOST_MEMBERS = 3000;

/** Implements SimulationService.getRecording. */
export function getRecording(
  storage: Storage,
  find: FindSimulation,
  rowsOf: RowsOf,
  graphOf: GraphOf,
  prepareRuns: PrepareRuns,
  feeds: FeedReader,
) {
  const limit = pLimit(AT_ONCE);
  const recordings = createCache<Recording>({
    most: MOST_CACHED,
    weigh: ({ messages, network }) => messages!.left.length + network!.names.length,
  });

  async function record(
    simulation: StoredSimulation,
    asked: RunPlace,
    { item, predicted }: GetRecordingRequest,
    signal: AbortSignal,
    soFar: TraceSoFar | null = null,
  ): Promise<Recording> {
    const manifest = simulation.manifest!;
    const place = placeOf(simulation, asked);
    const rows = await allOf(rowsOf(simulation, asked.graph));
    const row = rows.find(
      ({ execution, run }) => execution === asked.execution && run === asked.run,
    );
    // The trace of a live run is stored before its row.
    const isOver = row !== undefined || (await storage.get(traceKey(place))) !== null;
    if (!isOver && soFar === null) throw impossible(`${described(asked)} is not finished yet`);
    const graph = await graphOf(simulation, asked.graph);
    const setup = await prepareRuns(simulation, graph, asked.execution);
    if ('problem' in setup)
      throw impossible(`${described(asked)} cannot be shown: ${setup.problem}`);
    const { host } = setup;
    const { nodeCount } = host.graph;
    if (hasFullViews(host.timedProtocol) && nodeCount > MOST_MEMBERS) {
      throw tooLarge(
        `the run has ${nodeCount} nodes: full membership views can be shown for up to ${MOST_MEMBERS} nodes`,
      );
    }
    const outcomes = outcomesIn(simulation, predicted);
    const regions = manifest.spec.regions?.names.map(wellFormed);
    const options = { item, outcomes, regions, signal, names: namesOf(graph) };
    if (!isOver) return recordTrace(host, asked.run, soFar!, options);
    const facts = createFactList();
    const head = host.time!.isLive && (await openTrace(storage, place, nodeCount, facts));
    if (head && predicted) return recordRun(onHosts(host, head.hosts), asked.run, options);
    const recording = await (head
      ? recordTrace(host, asked.run, { ...head, facts: facts.take() }, options)
      : recordRun(host, asked.run, options));
    const other = outcomes.find(
      ({ name }) => !isAlike(recording.outcomes[name], cellOf(row ?? {}, name)),
    );
    if (other === undefined) return recording;
    throw impossible(
      `${described(asked)} cannot be shown: replaying it gives a value of ${other.name} that differs from the stored value. Check it with gossip verify`,
    );
  }

  async function answer(request: GetRecordingRequest, signal: AbortSignal): Promise<Recording> {
    const { item, predicted, place } = request;
    if (place === undefined)
      throw invalid('place: this field is required. Specify a folder and a graph');
    const asked = { ...place, execution: place.execution || 1, run: place.run || 1 };
    const simulation = await find(asked.folder, 'time');
    refuseGraph(simulation, asked.graph);
    refuseRun(simulation, asked);
    const { isLive } = timedKindOf(simulation.manifest)!;
    if (predicted && !isLive)
      throw invalid('predicted: only live runs have a prediction. Leave it out');
    const soFar = isLive && !predicted ? await feeds.read(asked) : null;
    if (soFar !== null) return limit(record, simulation, asked, request, signal, soFar);
    const key = JSON.stringify([asked, simulation.timestamp, item, predicted]);
    let isOwn = false;
    try {
      return await recordings.get(key, () => {
        isOwn = true;
        return limit(record, simulation, asked, request, signal);
      });
    } catch (error) {
      // This call was waiting for a computation that another caller started. That caller may have disconnected and
      // aborted it, so retry.
      if (!isOwn) return answer(request, signal);
      if (!(error instanceof GossipError) || error.code !== 'input') throw error;
      throw invalid(withoutPaths(error.message));
    }
  }

  return async (request: GetRecordingRequest, { signal }: HandlerContext) => ({
    recording: await answer(request, signal),
  });
}

/** Returns the outcomes of a simulation's runs, or of their predictions. */
function outcomesIn({ manifest }: StoredSimulation, predicted = false): RunOutcome[] {
  const timedKind = { ...timedKindOf(manifest)!, ...(predicted && { isLive: undefined }) };
  return outcomesOf({ spec: manifest!.spec, timedKind });
}

function cellOf(row: object, name: string): number | undefined {
  return (row as Readonly<Record<string, number | null>>)[name] ?? undefined;
}

/**
 * Checks whether a replayed outcome matches the stored value. Rows store at least 4 decimal places. Rows from earlier
 * releases lack some outcomes, which counts as a match.
 */
function isAlike(played: number | undefined, stored: number | undefined): boolean {
  return stored === undefined || Math.abs((played ?? Number.NaN) - stored) <= 1e-4;
}

/**
 * Strips the folder from the start of an error message. The errors of a custom protocol begin with its path, which must
 * not be revealed to callers.
 */
function withoutPaths(message: string): string {
  return message.replace(/^(?:[A-Z]:)?[^:,]*[/\\]/, '');
}
