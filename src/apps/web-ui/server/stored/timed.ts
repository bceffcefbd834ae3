/** The RPC handlers for timed simulations. */

import type { MessageInitShape } from '@bufbuild/protobuf';
import type { HandlerContext } from '@connectrpc/connect';
import pLimit from 'p-limit';
import { presentationOf } from '../../../../analysis/compare/answers/rows.ts';
import { buildSamples, type Sample } from '../../../../analysis/compare/index.ts';
import { summarizeSamples } from '../../../../analysis/compare/questions/summarize.ts';
import { matchesStored } from '../../../../analysis/results/index.ts';
import { GossipError, spellError } from '../../../../base/errors/index.ts';
import type { Recording } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import type {
  GetRecordingRequest,
  GetTimedSimulationRequest,
  GetTimedSimulationResponseSchema,
  RunPlace,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import {
  createFactList,
  type TraceSoFar,
  withMeasuredLatencies,
} from '../../../../simulator/engine/live/trace.ts';
import { rulesOf } from '../../../../simulator/manifests/index.ts';
import { hasFullViews } from '../../../../simulator/model/protocols/timed-protocol.ts';
import { listPossibleConfigurations } from '../../../../simulator/plan/rules.ts';
import { listRunOutcomes } from '../../../../simulator/record/create-record.ts';
import type { FeedReader } from '../../../../simulator/record/live-feed.ts';
import type { RunOutcome } from '../../../../simulator/record/outcomes.ts';
import { traceKey } from '../../../../simulator/results/layout.ts';
import { openTrace } from '../../../../simulator/run/live.ts';
import type { Storage } from '../../../../storage/index.ts';
import { createTraceRecorder, recordRun, type TraceRecorder } from '../../replay/time/record.ts';
import { spellLabel } from '../../web/labels.ts';
import {
  checkGraphExists,
  checkIsTimed,
  type FindSimulation,
  type TimedSimulation,
} from './find.ts';
import { fieldsMessage, simulationMessage, uint32, wellFormed } from './messages.ts';
import { checkRunExists, describeRunPlace, toRunPlace } from './open-run.ts';
import type { PrepareRuns } from './prepared-runs.ts';
import { collectAll, type LoadRows } from './rows.ts';
import { failedPrecondition, invalid, tooLarge } from './rpc-errors.ts';
import { type LoadGraph, listNodeNames } from './stored-graphs.ts';

/** Implements SimulationService.getTimedSimulation. */
export function getTimedSimulation(find: FindSimulation, loadRows: LoadRows) {
  return async ({
    folder,
  }: GetTimedSimulationRequest): Promise<
    MessageInitShape<typeof GetTimedSimulationResponseSchema>
  > => {
    const simulation = await find(folder);
    checkIsTimed(simulation);
    const { manifest } = simulation;
    const rows = await collectAll(loadRows(simulation, null));
    const groups = Map.groupBy(rows, ({ graph, execution }) => `${execution} ${graph}`);
    const summaries = manifest.graphs.flatMap(({ name: graph, nodes }) =>
      manifest.executions.map((_, index) => {
        const execution = index + 1;
        const runs = groups.get(`${execution} ${graph}`) ?? [];
        return {
          graph: wellFormed(graph),
          execution,
          nodes: uint32(nodes),
          runs: runs.length,
          fields: fieldsMessage(simulation, { graph, execution }),
          ...(runs.length > 0 && estimatesMessage(buildSamples(simulation, null, runs)[0])),
        };
      }),
    );
    return {
      simulation: simulationMessage(simulation),
      summaries,
      repetitions: uint32(manifest.spec.repetitions),
      isLive: manifest.timedKind.isLive,
    };
  };
}

/**
 * Returns the mean or pooled value of each outcome in a sample. Also returns the formatted cells that the command `gossip
 * run` prints for this sample in its results table.
 */
function estimatesMessage(sample: Sample) {
  const row = { ...sample, ...summarizeSamples([sample]) };
  const means = Object.entries(row.outcomes ?? {}).filter(([, { mean }]) => mean !== null);
  const columns = presentationOf(row).columns([row]);
  return {
    outcomes: Object.fromEntries(means.map(([name, { mean }]) => [name, mean!])),
    cells: Object.fromEntries(columns.map(({ id, cell }) => [id, cell(row).text])),
  };
}

/**
 * The capacity of the cache, as the total number of messages and nodes in the cached recordings. Each message or node
 * takes about 60 bytes.
 */
const MAX_CACHED = 2_000_000;
/**
 * `REPLAY_CONCURRENCY` is the number of runs that are replayed concurrently. `MAX_MEMBERS` is the maximum number of
 * nodes in a run in which each node tracks all other nodes (full membership views). The memory for such a run grows
 * quadratically with the number of nodes.
 */
const REPLAY_CONCURRENCY = 2;
const MAX_MEMBERS = 3000;
/** The maximum number of recorders that are kept for one live run in progress. */
const MAX_FOLLOWED = 4;

/** Implements SimulationService.getRecording. */
export function getRecording(
  storage: Storage,
  find: FindSimulation,
  loadRows: LoadRows,
  loadGraph: LoadGraph,
  prepareRuns: PrepareRuns,
  feeds: FeedReader,
) {
  const limit = pLimit(REPLAY_CONCURRENCY);
  const recordings = createCache<Recording>({
    most: MAX_CACHED,
    sizeOf: ({ messages, network }) => messages!.left.length + network!.names.length,
  });

  /**
   * The recorders of live runs in progress, by item. They are kept with the first piece of the run's feed, so a run
   * that starts over gets new ones, and they are freed with the feed.
   */
  const inProgress = new WeakMap<Float64Array, Map<number, TraceRecorder>>();

  async function record(
    simulation: TimedSimulation,
    requested: RunPlace,
    { item, predicted }: GetRecordingRequest,
    signal: AbortSignal,
    soFar: TraceSoFar | null = null,
  ): Promise<Recording> {
    const { manifest } = simulation;
    const place = toRunPlace(simulation, requested);
    const rows = await collectAll(loadRows(simulation, requested.graph));
    const row = rows.find(
      ({ execution, run }) => execution === requested.execution && run === requested.run,
    );
    // A live run stores its trace before its result row, so the run is also finished if only the trace exists.
    const isOver = row !== undefined || (await storage.get(traceKey(place))) !== null;
    if (!isOver && soFar === null)
      throw failedPrecondition(`${describeRunPlace(requested)} is not finished yet`);
    const graph = await loadGraph(simulation, requested.graph);
    const setup = await prepareRuns(simulation, graph, requested.execution);
    if ('problem' in setup)
      throw failedPrecondition(`${describeRunPlace(requested)} cannot be shown: ${setup.problem}`);
    const { host } = setup;
    const { nodeCount } = host.graph;
    if (hasFullViews(host.timedProtocol) && nodeCount > MAX_MEMBERS) {
      throw tooLarge(
        `the run has ${nodeCount} nodes: full membership views can be shown for up to ${MAX_MEMBERS} nodes`,
      );
    }
    const outcomes = outcomesIn(simulation, predicted);
    const regions = manifest.spec.regions?.names.map(wellFormed);
    const options = { item, outcomes, regions, signal, names: listNodeNames(graph) };
    if (!isOver) {
      const { facts, hosts } = soFar!;
      const recorders = inProgress.get(facts[0]) ?? new Map<number, TraceRecorder>();
      // By default, show the whole run, because a single item would finish spreading too quickly to watch.
      const shown = item ?? 0;
      // Several callers share the recorder, so no caller's signal may stop it.
      const recorder =
        recorders.get(shown) ??
        createTraceRecorder(host, requested.run, hosts, {
          ...options,
          item: shown,
          signal: undefined,
        });
      if (recorders.size === MAX_FOLLOWED && !recorders.has(shown)) recorders.clear();
      inProgress.set(facts[0], recorders.set(shown, recorder));
      return recorder(soFar!).catch((error) => {
        recorders.delete(shown);
        throw error;
      });
    }
    const facts = createFactList();
    const head = host.time!.isLive && (await openTrace(storage, place, nodeCount, facts));
    if (head && predicted)
      return recordRun(withMeasuredLatencies(host, head.hosts), requested.run, options);
    const trace = head && { ...head, facts: facts.take() };
    let other: RunOutcome | undefined;
    for (const possible of listPossibleConfigurations(host, manifest, rulesOf(manifest))) {
      const recording = await (trace
        ? createTraceRecorder(possible, requested.run, trace.hosts, options)(trace)
        : recordRun(possible, requested.run, options));
      other = outcomes.find(
        ({ name }) => !matchesStored(row ?? {}, name, recording.outcomes[name]),
      );
      if (other === undefined) return recording;
    }
    throw failedPrecondition(
      `${describeRunPlace(requested)} cannot be shown: the replayed value of "${other!.name}" differs from the stored value. Run gossip verify to check the stored results`,
    );
  }

  async function answer(request: GetRecordingRequest, signal: AbortSignal): Promise<Recording> {
    const { item, predicted, place } = request;
    if (place === undefined)
      throw invalid('place: this field is required. Specify a folder and a graph');
    const requested = { ...place, execution: place.execution || 1, run: place.run || 1 };
    const simulation = await find(requested.folder);
    checkIsTimed(simulation);
    checkGraphExists(simulation, requested.graph);
    checkRunExists(simulation, requested);
    const { isLive } = simulation.manifest.timedKind;
    if (predicted && !isLive)
      throw invalid('predicted: only live runs have a prediction. Leave this field out');
    const soFar = isLive && !predicted ? await feeds.read(requested) : null;
    if (soFar !== null) return limit(record, simulation, requested, request, signal, soFar);
    const key = JSON.stringify([requested, simulation.timestamp, item, predicted]);
    let startedHere = false;
    try {
      return await recordings.get(key, () => {
        startedHere = true;
        return limit(record, simulation, requested, request, signal);
      });
    } catch (error) {
      // If another caller started the shared computation, it may have failed only because that caller left, so retry.
      if (!startedHere) return answer(request, signal);
      if (!(error instanceof GossipError) || error.code !== 'input') throw error;
      throw invalid(withoutPaths(spellError(error, spellLabel).message));
    }
  }

  return async (request: GetRecordingRequest, { signal }: HandlerContext) => ({
    recording: await answer(request, signal),
  });
}

/**
 * Returns the definitions of the outcomes of a simulation's runs. If `predicted` is true, returns the outcomes of the
 * predictions instead. A prediction is the simulated counterpart of a live run.
 */
function outcomesIn({ manifest }: TimedSimulation, predicted = false): RunOutcome[] {
  const timedKind = { ...manifest.timedKind, ...(predicted && { isLive: undefined }) };
  return listRunOutcomes({ spec: manifest.spec, timedKind });
}

/**
 * Removes the directory from a file path at the start of an error message. The errors of a custom protocol begin with
 * the path of its file, and this server's paths must not be revealed to callers.
 */
function withoutPaths(message: string): string {
  return message.replace(/^(?:[A-Z]:)?[^:,]*[/\\]/, '');
}
