/**
 * Converts a simulation's `Setup` to and from the fields of a Configure request. When a host receives a request, it
 * validates the converted fields with the `Setup` schema.
 */

import { inputError } from '../../base/errors/index.ts';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import { mapValues, toRecord } from '../../base/schema/record.ts';
import { splitCamelCase } from '../../base/text/index.ts';
import { type Graph, numberOf } from '../../graph/index.ts';
import type {
  BehaviorOrigin,
  Duration,
  FaultSettings,
  HostConfiguration,
  Selection,
} from '../../simulator/model/index.ts';
import { parseSetup, type Setup, toSetup } from '../../simulator/model/setup.ts';
import type { LearningOrigin } from '../../strategies/learning-origin.ts';
import {
  AGGREGATE_CODES,
  DURATION_CODES,
  findEnumName,
  MEMORY_CODES,
  SCHEDULE_CODES,
} from './enums.ts';
import { parsePlainData, stringifyPlainData } from './plain-data.ts';

/**
 * Returns the part of a Configure request that is the same for all hosts. Each host's nodes and the addresses of its
 * peers are added later.
 *
 * @param secret the token with which hosts authenticate to each other
 */
export function configureRequest(configuration: HostConfiguration, epoch: number, secret: string) {
  const { graph, graphWords, seed, weights, memory, priorPartnerFactor, ...others } =
    toSetup(configuration);
  // For round-based runs, the start and stop settings are not sent: the runner sends the start values of each run, and
  // decides when the run ends.
  const {
    start,
    redraw,
    tolerance,
    until,
    endsCutOff,
    aggregate,
    schedule,
    rates,
    behavior,
    faults,
    time,
    runningFor,
    underflows,
    runsPerCluster,
    ...unsent
  } = others;
  unsent satisfies Record<string, never>;
  if (runningFor !== undefined)
    throw inputError('hosts do not support a running cluster: run this simulation in memory');
  if (time !== undefined && !time.isLive)
    throw inputError('hosts support only round-based and live runs: run this simulation in memory');
  // A host's copy of the graph does not include the node numbers. If each node's start value is its node number, the
  // start values must therefore be sent explicitly.
  const numbers = () =>
    Float64Array.from({ length: graph.nodeCount }, (_, at) => numberOf(graph, at));
  const listed = () => (start.kind === 'numbers' ? { kind: 'values', values: numbers() } : start);
  const degrees = Array.from(
    { length: graph.nodeCount },
    (_, node) => graph.offsets[node + 1] - graph.offsets[node],
  );
  return {
    epoch: BigInt(epoch),
    token: secret,
    graph: { degrees, neighbors: Array.from(graph.neighbors) },
    graphWords: [...graphWords],
    names: Array.from(graph.numbers ?? [], String),
    seed: BigInt(seed),
    weights: Array.from(weights ?? []),
    memory: MEMORY_CODES[memory],
    priorPartnerFactor,
    underflows,
    aggregate: AGGREGATE_CODES[aggregate],
    schedule: SCHEDULE_CODES[schedule],
    rates: Array.from(rates ?? []),
    behavior: behavior && toBehaviorMessage(behavior),
    ...(time === undefined
      ? { faults: faults && toFaultsMessage(faults) }
      : { live: stringifyPlainData({ time, start: listed(), redraw, tolerance, faults }) }),
  };
}

/**
 * Parses and validates the setup in a Configure request.
 *
 * @throws GossipError `input`, naming the invalid field
 */
export function parseSetupFromRequest(request: proto.ConfigureRequest): Setup {
  const { graphWords, priorPartnerFactor, rates, behavior, faults } = request;
  if (graphWords.length !== 4) throw inputError('graph_words must be four words');
  const given = {
    graph: parseGraph(request.graph),
    graphWords,
    seed: Number(request.seed),
    weights: toFloat64ArrayOrNull(request.weights),
    memory: findEnumName(MEMORY_CODES, request.memory),
    priorPartnerFactor,
    ...(request.underflows && { underflows: true }),
    aggregate: findEnumName(AGGREGATE_CODES, request.aggregate),
    schedule: findEnumName(SCHEDULE_CODES, request.schedule),
    // The schema requires these three fields, but hosts do not use them in round-based runs, so they get placeholder
    // values.
    start: { kind: 'numbers' },
    redraw: 'graph',
    tolerance: 0,
    ...(rates.length > 0 && { rates: toFloat64ArrayOrNull(rates) }),
    ...(behavior !== undefined && { behavior: fromBehaviorMessage(behavior) }),
    ...(faults !== undefined && { faults: fromFaultsMessage(faults) }),
    ...(request.live !== '' && parseLiveSettings(request.live)),
  };
  return parseSetup(given, toRequestField);
}

function parseLiveSettings(text: string): object {
  try {
    const { time, start, redraw, tolerance, faults } = toRecord(parsePlainData(text));
    if (toRecord(time).isLive)
      return { time, start, redraw, tolerance, ...(faults ? { faults } : {}) };
  } catch {
    // Fall through to the error below.
  }
  throw inputError('the field "live" must be JSON-encoded plain data in which time.isLive is true');
}

/** Maps the path of a setup field to the name of the corresponding request field, for error messages. */
function toRequestField(path: readonly PropertyKey[]): string {
  const field = path.filter((name) => typeof name === 'string').join('.');
  if (path[0] === 'faults') return field.replace(/\.(rounds|mean|minimum)$/, '.scale');
  // Do not convert paths under `learning` to snake case, because they contain user-defined names of measures and
  // attributes.
  return path[1] === 'learning'
    ? field.replace('strategy.name', 'strategy').replace('.edgeAttributes', '.edge_attributes')
    : splitCamelCase(field.replace('protocol.name', 'protocol'), '_');
}

function toFloat64ArrayOrNull(values: readonly number[]): Float64Array | null {
  return values.length === 0 ? null : Float64Array.from(values);
}

function toBehaviorMessage({ protocol, fanOut, interest, learning, ...others }: BehaviorOrigin) {
  return {
    protocol: protocol.name,
    protocolSha256: protocol.sha256 ?? '',
    fanOut,
    interest:
      interest === null
        ? undefined
        : { blind: interest.after === 'blind', coin: interest.by === 'coin', k: interest.k },
    learning: learning && toLearningMessage(learning),
    settings: JSON.stringify(others),
  };
}

function fromBehaviorMessage({
  protocol,
  protocolSha256,
  fanOut,
  interest,
  learning,
  settings,
}: proto.Behavior): object {
  const { blind, coin, k } = interest ?? {};
  return {
    ...parseBehaviorSettings(settings),
    protocol: { name: protocol, file: null, sha256: protocolSha256 || null },
    fanOut,
    interest: interest && { after: blind ? 'blind' : 'feedback', by: coin ? 'coin' : 'counter', k },
    ...(learning !== undefined && { learning: fromLearningMessage(learning) }),
  };
}

const MAX_SETTINGS_LENGTH = 10_000;

function parseBehaviorSettings(json: string): object {
  try {
    const settings = json.length > MAX_SETTINGS_LENGTH ? null : JSON.parse(json || '{}');
    if (settings instanceof Object) return settings;
  } catch {
    // Fall through to the error below.
  }
  throw inputError(
    `behavior.settings must be a JSON object of at most ${MAX_SETTINGS_LENGTH} characters`,
  );
}

function toLearningMessage({
  strategy,
  parameters,
  measures,
  attributes,
  edgeAttributes = {},
  numbers,
}: LearningOrigin) {
  const listed = (array: Float64Array) => ({ values: Array.from(array) });
  return {
    strategy: strategy.name,
    strategySha256: strategy.sha256 ?? '',
    parameters: mapValues(parameters, (value) => ({
      value:
        typeof value === 'number'
          ? { case: 'number' as const, value }
          : { case: 'word' as const, value },
    })),
    measures: mapValues(measures, listed),
    attributes: mapValues(attributes, listed),
    edgeAttributes: mapValues(edgeAttributes, listed),
    numbers: Array.from(numbers ?? []),
  };
}

function fromLearningMessage(learning: proto.Learning): LearningOrigin {
  const toArray = ({ values }: proto.Numbers) => Float64Array.from(values);
  return {
    strategy: { name: learning.strategy, file: null, sha256: learning.strategySha256 || null },
    parameters: mapValues(learning.parameters, ({ value }) => value.value ?? 0),
    measures: mapValues(learning.measures, toArray),
    attributes: mapValues(learning.attributes, toArray),
    ...(Object.keys(learning.edgeAttributes).length > 0 && {
      edgeAttributes: mapValues(learning.edgeAttributes, toArray),
    }),
    numbers: toFloat64ArrayOrNull(learning.numbers),
  };
}

function toFaultsMessage({ loss, outages, partitions }: FaultSettings) {
  return {
    loss,
    outages: outages.map(({ nodes, first, down, up, forgets }) => ({
      nodes: toSelectionMessage(nodes),
      first: toDurationMessage(first),
      down: toDurationMessage(down),
      up: toDurationMessage(up),
      forgets,
    })),
    partitions: partitions.map(({ nodes, from, until, isOneWay }) => ({
      nodes: toSelectionMessage(nodes),
      from,
      until,
      oneWay: isOneWay,
    })),
  };
}

function fromFaultsMessage({ loss, outages, partitions }: proto.Faults): object {
  return {
    loss,
    outages: outages.map(({ nodes, first, down, up, forgets }) => ({
      nodes: fromSelectionMessage(nodes, 'faults.outages.nodes'),
      first: fromDurationMessage(first),
      down: fromDurationMessage(down),
      up: fromDurationMessage(up),
      forgets,
    })),
    partitions: partitions.map(({ nodes, from, until, oneWay }) => ({
      nodes: fromSelectionMessage(nodes, 'faults.partitions.nodes'),
      from,
      until,
      isOneWay: oneWay,
    })),
  };
}

function toSelectionMessage(selection: Selection) {
  return selection.kind === 'random'
    ? { random: selection.count, spared: [...(selection.spared ?? [])] }
    : { nodes: [...selection.nodes] };
}

function fromSelectionMessage(selection: proto.Selection | undefined, field: string): Selection {
  const { nodes, random, spared } = selection ?? { nodes: [], random: 0, spared: [] };
  if (random > 0 && nodes.length > 0)
    throw inputError(`${field} must set either "nodes" or "random", not both`);
  if (nodes.length > 0) return { kind: 'nodes', nodes };
  return { kind: 'random', count: random, ...(spared.length > 0 && { spared }) };
}

function toDurationMessage(duration: Duration) {
  const kind = DURATION_CODES[duration.kind];
  switch (duration.kind) {
    case 'fixed':
      return { kind, scale: duration.rounds };
    case 'exponential':
      return { kind, scale: duration.mean };
    case 'weibull':
      return { kind, scale: duration.scale, shape: duration.shape };
    case 'pareto':
      return { kind, scale: duration.minimum, shape: duration.shape };
  }
}

function fromDurationMessage(duration: proto.Duration | undefined): object {
  const { kind: code, scale, shape } = duration ?? { kind: 0, scale: 0, shape: 0 };
  const kind = findEnumName(DURATION_CODES, code);
  if (kind === 'fixed') return { kind, rounds: scale };
  if (kind === 'exponential') return { kind, mean: scale };
  return kind === 'weibull' ? { kind, shape, scale } : { kind, shape, minimum: scale };
}

function parseGraph(graph: proto.Graph | undefined): Graph {
  const { degrees, neighbors } = graph ?? { degrees: [], neighbors: [] };
  const nodeCount = degrees.length;
  if (nodeCount === 0) throw inputError('graph has no nodes');
  if (degrees.reduce((sum, degree) => sum + degree, 0) !== neighbors.length) {
    throw inputError('the sum of graph.degrees does not equal the length of graph.neighbors');
  }
  const offsets = new Uint32Array(nodeCount + 1);
  for (let node = 0; node < nodeCount; node++) offsets[node + 1] = offsets[node] + degrees[node];
  for (let node = 0; node < nodeCount; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      const isAscending = slot === offsets[node] || neighbors[slot] > neighbors[slot - 1];
      if (neighbors[slot] >= nodeCount || neighbors[slot] === node || !isAscending) {
        throw inputError(
          `graph.neighbors of node ${node} must be other nodes of the graph, listed in ascending order`,
        );
      }
    }
  }
  // Check that every edge is listed in both directions. `next` holds one cursor into each node's neighbor list. The
  // lists are sorted and the nodes are visited in ascending order, so the reverse of each edge must be at the
  // neighbor's cursor.
  const next = offsets.slice();
  for (let node = 0; node < nodeCount; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      const back = next[neighbors[slot]]++;
      if (back >= offsets[neighbors[slot] + 1] || neighbors[back] !== node) {
        throw inputError(
          `graph.neighbors: each edge must appear in the neighbor lists of both its nodes, but one edge is listed at one end only. It is either the edge between nodes ${node} and ${neighbors[slot]}, or an earlier edge of node ${neighbors[slot]}`,
        );
      }
    }
  }
  return {
    nodeCount,
    edgeCount: neighbors.length / 2,
    offsets,
    neighbors: Uint32Array.from(neighbors),
    numbers: null,
    labels: null,
  };
}
