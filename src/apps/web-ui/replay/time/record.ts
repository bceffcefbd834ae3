/**
 * Creates recordings of timed runs, on the server and in browsers, by simulating a run from its seed or by reading the
 * trace of a live run.
 */

import { create } from '@bufbuild/protobuf';
import { drawDiagram } from '../../../../analysis/explain/diagram.ts';
import { explain } from '../../../../analysis/explain/explanation.ts';
import { GossipError, inputError } from '../../../../base/errors/index.ts';
import { type Recording, RecordingSchema } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import { formatDelays } from '../../../../base/statistics/delays.ts';
import { EXCHANGE_KINDS } from '../../../../simulator/engine/events/exchanges.ts';
import type { TimedMeasurements } from '../../../../simulator/engine/events/measurements.ts';
import { createTimedRun } from '../../../../simulator/engine/events/run.ts';
import { createJudge } from '../../../../simulator/engine/live/judge.ts';
import {
  FACT,
  type Trace,
  type TraceSoFar,
  WIDTH,
  withMeasuredLatencies,
} from '../../../../simulator/engine/live/trace.ts';
import type { HostConfiguration } from '../../../../simulator/model/index.ts';
import { isMembership } from '../../../../simulator/model/protocols/timed-protocol.ts';
import { createDelay } from '../../../../simulator/model/time/latency.ts';
import { withRunGraph } from '../../../../simulator/model/time/run-graph.ts';
import { isPooled, type RunOutcome } from '../../../../simulator/record/outcomes.ts';
import { listEdgeEndpoints } from '../edges.ts';
import { createYield } from '../yield.ts';
import { followCauses, listKinds } from './causes.ts';
import { countItems, createRecorder, type Recorder, type RecordingFields } from './recorder.ts';

/** What to record of a run. */
export interface RecordOptions {
  /**
   * The number (starting at 1) of the item whose spread is recorded. The value 0 records the whole run. See
   * GetRecordingRequest.
   */
  readonly item?: number;
  /**
   * `names` contains the names of the nodes. `regions` contains the names of the regions, in the order of the latency
   * table. By default, nodes and regions are named by their numbers.
   */
  readonly names?: readonly string[];
  readonly regions?: readonly string[];
  /** The outcomes to include in Recording.outcomes. Default: none. */
  readonly outcomes?: readonly RunOutcome[];
  readonly signal?: AbortSignal;
}

/**
 * `EVENTS_PER_SLICE` is the number of events to simulate before checking whether to yield to other tasks. `MAX_EVENTS`
 * is the limit for a whole run; simulating that many events takes about a minute.
 */
const EVENTS_PER_SLICE = 2048;
const MAX_EVENTS = 2 ** 25;
const MAX_DIAGRAM_NODES = 16;

/**
 * Simulates a repetition (numbered from 1) of a timed configuration, and returns its recording.
 *
 * @throws GossipError `input` if there is no such item, the run is too long, or a handler throws. If the signal aborts,
 * throws its reason.
 */
export async function recordRun(...given: Parameters<typeof recordFields>): Promise<Recording> {
  const recording = create(RecordingSchema, await recordFields(...given));
  recording.diagrams = await drawMisses(recording, ...given);
  recording.hopsWithoutLoss = await recordHopsWithoutLoss(recording, ...given);
  return recording;
}

/**
 * Simulates the run again without loss. A copy that is lost leaves no trace on the path by which a node gets the item,
 * so only a comparison shows what the loss has cost.
 */
async function recordHopsWithoutLoss(
  { item, hasUnknownSenders }: Recording,
  host: HostConfiguration,
  repetition: number,
  { signal }: RecordOptions = {},
): Promise<Recording['hops']> {
  const { faults } = host;
  if (item === 0 || hasUnknownSenders || !(faults?.loss || faults?.bursts?.length)) return [];
  const lossless = { ...host, faults: { ...faults, loss: 0, bursts: [] } };
  try {
    const { hops } = await recordFields(lossless, repetition, { item, signal });
    return create(RecordingSchema, { hops }).hops;
  } catch (error) {
    // The run that was asked for can still be shown if the other one fails.
    if (error instanceof GossipError && !signal?.aborted) return [];
    throw error;
  }
}

/** Returns a sequence diagram for each node that never got the recorded item, if the run is small. */
async function drawMisses(
  { item: number, hops, network }: Recording,
  host: HostConfiguration,
  repetition: number,
  { signal }: RecordOptions = {},
): Promise<Recording['diagrams']> {
  const { names } = network!;
  if (number === 0 || names.length > MAX_DIAGRAM_NODES || !host.timedProtocol) return {};
  const item = number - 1;
  const misses = [...names.keys()]
    .filter((node) => !hops.some((hop) => hop.node === node))
    .map((node) => ({
      kind: 'missing' as const,
      text: `node ${names[node]} never got item ${item}`,
      node,
      item,
    }));
  if (misses.length === 0) return {};
  const explanations = await explain(
    { host, repetition, nameOf: (node) => names[node] },
    misses,
    signal,
  );
  return Object.fromEntries(
    explanations.map((explanation, at) => [misses[at].node, drawDiagram(explanation)]),
  );
}

/**
 * Like `recordRun`, but returns a plain object without diagrams and `hopsWithoutLoss`.
 * A worker that calls only this function needs no protobuf runtime.
 */
export async function recordFields(
  host: HostConfiguration,
  repetition: number,
  options: RecordOptions = {},
): Promise<RecordingFields> {
  const configuration = withRunGraph(host, repetition);
  const recorder = createRecorder(
    configuration,
    repetition,
    resolveItem(configuration, options.item),
  );
  const observer = { meters: recorder.meters, instrument: followCauses(recorder) };
  const run = createTimedRun(configuration, repetition, undefined, observer);
  const yieldIfDue = createYield(options.signal);
  try {
    for (let events = 0; events < MAX_EVENTS; events += EVENTS_PER_SLICE) {
      const measured = run.advance(EVENTS_PER_SLICE);
      if (measured !== null) return finishRecording(configuration, recorder, measured, options);
      await yieldIfDue();
    }
  } finally {
    run.close();
  }
  throw inputError(
    `the run has more than ${MAX_EVENTS} events, which is the limit for visualization: use fewer nodes or items, or a shorter duration`,
  );
}

/**
 * Returns the recording of a live run from its trace. While the run is in progress, call it again with the longer
 * trace: only the new facts are processed. After it has thrown, it must not be called again.
 *
 * @throws GossipError `input` if the trace contains an impossible event. If the signal aborts, throws its reason.
 */
export type TraceRecorder = (trace: Trace | TraceSoFar) => Promise<Recording>;

/**
 * Creates the recorder for the trace of one live run.
 *
 * @param hosts the hosts of that trace
 * @throws GossipError `input` if there is no such item
 */
export function createTraceRecorder(
  configuration: HostConfiguration,
  repetition: number,
  hosts: Parameters<typeof withMeasuredLatencies>[1],
  options: RecordOptions = {},
): TraceRecorder {
  const item = resolveItem(configuration, options.item);
  const recorder = createRecorder(configuration, repetition, item);
  const measured = withMeasuredLatencies(configuration, hosts);
  const addMessages = followFacts(measured, repetition, recorder);
  const judge = createJudge(configuration, repetition, 1, recorder);
  const yieldIfDue = createYield(options.signal);
  let pieces = 0;
  let until = -Infinity;
  return async (trace) => {
    while (pieces < trace.facts.length) {
      const piece = trace.facts[pieces++];
      addMessages(piece);
      if (piece.length > 0) judge.add(0, piece, piece.at(-WIDTH)!);
      await yieldIfDue();
    }
    // Requests can overtake each other, so a trace can be shorter than an earlier one.
    until = Math.max(until, 'until' in trace ? trace.until : Infinity);
    judge.add(0, new Float64Array(0), until);
    const reached = 'until' in trace ? until : judge.end(trace);
    const fields = finishRecording(configuration, recorder, reached, options);
    return create(RecordingSchema, { ...fields, edgesName: '', isLive: true });
  };
}

function resolveItem(configuration: HostConfiguration, wanted: number | undefined): number {
  const count = countItems(configuration);
  const { timedProtocol, faults } = configuration;
  const isAboutViews = isMembership(timedProtocol) && (faults?.outages.length ?? 0) > 0;
  if (wanted === undefined) return count === 0 || isAboutViews ? 0 : 1;
  if (wanted <= count) return wanted;
  throw inputError(
    `item: ${wanted} is beyond the run's items: use 1 for the first and at most ${count}, or 0 for the whole run`,
  );
}

/**
 * Returns a function that takes a batch of trace events (facts) and records the messages among them. A trace does not
 * say when messages arrive. So when a node receives a copy of an item, the copy is matched to one of the sender's
 * messages: the message whose modeled arrival time is closest to the time of receipt.
 */
function followFacts(configuration: HostConfiguration, repetition: number, recorder: Recorder) {
  const { latency, measured } = configuration.time!.network;
  const { nodeCount } = configuration.graph;
  const [modeled, real] = [latency, measured!].map((model) =>
    createDelay(configuration, model, repetition),
  );
  /** The sent messages that have not yet been matched to a received copy of an item, keyed by sender and receiver. */
  const open = new Map<number, { index: number; left: number; due: number }[]>();
  recorder.explainBy({
    sender: () => null,
    steps: () => [],
    message(node, from, time) {
      const sent = open.get(from * nodeCount + node) ?? [];
      const distance = (at: number) => Math.abs(sent[at].due - time);
      let nearest = sent.findLastIndex(({ left }) => left < time);
      while (nearest > 0 && distance(nearest - 1) <= distance(nearest)) nearest--;
      if (nearest === -1) return -1;
      const [{ index }] = sent.splice(nearest, 1);
      recorder.messages.arrive(index, time);
      return index;
    },
  });
  return (facts: Float64Array): void => {
    for (let at = 0; at < facts.length; at += WIDTH) {
      const [left, type, from, to, kind] = facts.subarray(at, at + WIDTH);
      // Skip facts that are not messages. Also skip facts with an out-of-range node index, which the judge reports as
      // an error.
      if (type >= FACT.publish || from >= nodeCount || to >= nodeCount) continue;
      const due = left + modeled(from, to) + real(from, to);
      const index = recorder.messages.add(from, to, kind, left, due, false);
      const pair = from * nodeCount + to;
      if (index === -1) continue;
      if (!open.has(pair)) open.set(pair, []);
      open.get(pair)!.push({ index, left, due });
    }
  };
}

/**
 * Completes a recording by adding the network and the outcomes to it.
 *
 * @param reached for a finished run, its measurements. For a live run in progress, the time up to which its events are
 * known.
 */
function finishRecording(
  { graph, time, timedProtocol }: HostConfiguration,
  recorder: Recorder,
  reached: TimedMeasurements | number,
  { names, regions, outcomes = [] }: RecordOptions,
): RecordingFields {
  const { network, warmUp, workload } = time!;
  const { latency } = network;
  const isOver = typeof reached !== 'number';
  const recording = recorder.end(
    isOver ? warmUp + Math.round(reached.duration * 1000) : reached,
    isOver,
  );
  const kinds = workload.kind === 'exchanges' ? EXCHANGE_KINDS : listKinds(timedProtocol!);
  recording.isRunning = !isOver;
  recording.messages!.kindNames = [...kinds];
  recording.network = {
    names: Array.from({ length: graph.nodeCount }, (_, node) => names?.[node] ?? `${node}`),
    ...listEdgeEndpoints(graph),
    ...(latency.kind === 'regions' && {
      regions: Array.from(
        { length: latency.count },
        (_, at) => regions?.[at] ?? `Region ${at + 1}`,
      ),
      regionOf: Array.from(latency.regionOf),
    }),
    ...(latency.kind === 'distance' && {
      latitudes: Array.from(latency.latitudes),
      longitudes: Array.from(latency.longitudes),
    }),
  };
  recording.outcomes = {};
  for (const { name, of } of isOver ? outcomes : []) {
    const value = of(reached as never);
    if (value !== null) recording.outcomes[name] = value;
  }
  if (isOver && outcomes.some(isPooled))
    recording.deliveryHistogram = formatDelays(reached.spread.delays);
  return recording;
}
