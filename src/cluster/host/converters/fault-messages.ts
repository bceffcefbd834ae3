import type { MessageInitShape } from '@bufbuild/protobuf';
import { inputError } from '../../../base/errors/index.ts';
import type * as proto from '../../../base/gen/gossip/v1/host_pb.ts';
import type { FaultsSchema } from '../../../base/gen/gossip/v1/host_pb.ts';
import type { Duration, FaultSettings, Selection } from '../../../model/index.ts';
import { DURATION_CODES, wordOf } from './enums.ts';

/** Maximum number of outages, and of partitions. Hosts compute each of them for each node in each round. */
const MOST = 16;
/** Minimum scale of the durations that follow each other. Shorter ones would take many draws per round. */
const SHORTEST = 0.001;
const SMALLEST_SHAPE = 0.1;

/** Returns faults as a message of HostService. */
export function faultsMessage({
  loss,
  outages,
  partitions,
}: FaultSettings): MessageInitShape<typeof FaultsSchema> {
  return {
    loss,
    outages: outages.map(({ nodes, first, down, up, forgets }) => ({
      nodes: selectionMessage(nodes),
      first: durationMessage(first),
      down: durationMessage(down),
      up: durationMessage(up),
      forgets,
    })),
    partitions: partitions.map(({ nodes, from, until, isOneWay }) => ({
      ...{ nodes: selectionMessage(nodes), from, until },
      oneWay: isOneWay,
    })),
  };
}

/**
 * Parses the message of `faultsMessage`.
 *
 * @throws GossipError `input`, naming the invalid field
 */
export function parseFaults(faults: proto.Faults, nodeCount: number): FaultSettings {
  const { loss, outages, partitions } = faults;
  if (!(loss >= 0 && loss <= 1)) throw inputError('faults.loss must be 0..1');
  if (outages.length > MOST) throw inputError(`faults.outages must have at most ${MOST} entries`);
  if (partitions.length > MOST)
    throw inputError(`faults.partitions must have at most ${MOST} entries`);
  return {
    loss,
    outages: outages.map(({ nodes, first, down, up, forgets }) => ({
      nodes: parseSelection(nodes, 'faults.outages.nodes', nodeCount),
      first: parseDuration(first, 'faults.outages.first', 0),
      down: parseDuration(down, 'faults.outages.down', SHORTEST),
      up: parseDuration(up, 'faults.outages.up', SHORTEST),
      forgets,
    })),
    partitions: partitions.map(({ nodes, from, until, oneWay }) => ({
      ...{ nodes: parseSelection(nodes, 'faults.partitions.nodes', nodeCount), from, until },
      isOneWay: oneWay,
    })),
  };
}

function selectionMessage(selection: Selection) {
  return selection.kind === 'random'
    ? { random: selection.count }
    : { nodes: [...selection.nodes] };
}

function parseSelection(
  selection: proto.Selection | undefined,
  field: string,
  nodeCount: number,
): Selection {
  const { nodes, random } = selection ?? { nodes: [], random: 0 };
  if (random > 0 && nodes.length > 0) throw inputError(`${field} must be either listed or random`);
  if (random > nodeCount || nodes.some((node) => node >= nodeCount)) {
    throw inputError(`${field} must be nodes of the graph, which has ${nodeCount}`);
  }
  return nodes.length > 0 ? { kind: 'nodes', nodes } : { kind: 'random', count: random };
}

function durationMessage(duration: Duration) {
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

function parseDuration(
  duration: proto.Duration | undefined,
  field: string,
  shortest: number,
): Duration {
  const { kind: code, scale, shape } = duration ?? { kind: 0, scale: 0, shape: 0 };
  const kind = wordOf(DURATION_CODES, code);
  if (kind === undefined) throw inputError(`${field}.kind is missing or unknown`);
  if (!(scale >= shortest)) throw inputError(`${field}.scale must be at least ${shortest}`);
  if (kind === 'fixed') return { kind, rounds: scale };
  if (!Number.isFinite(scale)) throw inputError(`${field}.scale must be finite`);
  if (kind === 'exponential') return { kind, mean: scale };
  if (!(shape >= SMALLEST_SHAPE && Number.isFinite(shape))) {
    throw inputError(`${field}.shape must be at least ${SMALLEST_SHAPE}`);
  }
  return kind === 'weibull' ? { kind, shape, scale } : { kind, shape, minimum: scale };
}
