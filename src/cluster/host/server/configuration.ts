import { inputError } from '../../../base/errors/index.ts';
import type * as proto from '../../../base/gen/gossip/v1/host_pb.ts';
import type { NodeRange, ShardsConfiguration } from '../../../engine/index.ts';
import type { Graph } from '../../../graph/index.ts';
import {
  type BehaviorOrigin,
  type BehaviorSettings,
  type Interest,
  mostTicks,
} from '../../../model/index.ts';
import { parseAddress } from '../../transport/address.ts';
import {
  AGGREGATE_CODES,
  MEMORY_CODES,
  parseFaults,
  SCHEDULE_CODES,
  wordOf,
} from '../converters/index.ts';
import { parseLearning } from './learning.ts';

/** A validated Configure request. */
export interface Configured extends ShardsConfiguration {
  readonly epoch: bigint;
  readonly token: string;
  /** Maximum number of parallel runs, from 1. */
  readonly runsAtOnce: number;
  /** The labels of the nodes; null: their indices. */
  readonly names: readonly string[] | null;
  /** All hosts in the order of their nodes. Together they hold each node once. */
  readonly peers: readonly (NodeRange & { readonly address: string })[];
}

const MOST_RUNS_AT_ONCE = 64;
/**
 * Maximum lead of an epoch over this host's clock, in milliseconds. A later epoch would lock out runners that use the
 * current time.
 */
const DAY = 86_400_000;

/**
 * Validates a request.
 *
 * @param behavior the loaded behavior of the request; null: the plain exchange
 * @throws GossipError `input`, naming the invalid field
 */
export function parseConfiguration(
  request: proto.ConfigureRequest,
  behavior: BehaviorSettings | null = null,
): Configured {
  const { epoch, seed, weights, priorPartnerFactor } = request;
  const limit = BigInt(Number.MAX_SAFE_INTEGER);
  if (epoch < 1n) throw inputError('epoch must be 1 or greater');
  if (epoch > Date.now() + DAY) {
    throw inputError(
      `epoch ${epoch} is more than a day ahead of this host's clock: use the current time, in milliseconds since 1970`,
    );
  }
  if (seed > limit) throw inputError('seed must be 0..2^53-1');
  if (request.graphWords.length !== 4) throw inputError('graph_words must be four words');
  const graph = parseGraph(request.graph);
  if (weights.length > 0 && weights.length !== graph.neighbors.length) {
    throw inputError(
      `weights has ${weights.length} numbers, but graph.neighbors has ${graph.neighbors.length}`,
    );
  }
  if (!weights.every((weight) => weight >= 0 && Number.isFinite(weight))) {
    throw inputError('weights must be finite and not negative');
  }
  if (!(priorPartnerFactor >= 0 && priorPartnerFactor <= 1)) {
    throw inputError('prior_partner_factor must be 0..1');
  }
  if (request.names.length > 0 && request.names.length !== graph.nodeCount) {
    throw inputError(
      `names has ${request.names.length} entries, but the graph has ${graph.nodeCount} nodes`,
    );
  }
  if (request.runsAtOnce > MOST_RUNS_AT_ONCE) {
    throw inputError(`runs_at_once must be 0..${MOST_RUNS_AT_ONCE}`);
  }
  const memory = known(MEMORY_CODES, request.memory, 'memory');
  const schedule = known(SCHEDULE_CODES, request.schedule, 'schedule');
  const aggregate = known(AGGREGATE_CODES, request.aggregate, 'aggregate');
  if (schedule === 'synchronous' && aggregate === 'mean' && memory !== 'none') {
    throw inputError(
      'memory must be none for a synchronous mean, since hosts could not count the contacts of a round',
    );
  }
  if (schedule === 'synchronous' && aggregate === 'mean' && behavior?.createLearner) {
    throw inputError(
      'a synchronous mean cannot have behavior.learning, since hosts could not count the contacts of a round',
    );
  }
  const { rates } = request;
  if (rates.length > 0 && rates.length !== graph.nodeCount) {
    throw inputError(
      `rates has ${rates.length} numbers, but the graph has ${graph.nodeCount} nodes`,
    );
  }
  if (!rates.every((rate) => rate >= 0 && Number.isFinite(rate))) {
    throw inputError('rates must be finite and not negative');
  }
  const ticks = rates.reduce((sum, rate) => sum + rate, 0);
  if (ticks > mostTicks(graph)) {
    throw inputError(`rates add up to ${ticks}, but this graph has at most ${mostTicks(graph)}`);
  }
  const ranges = request.nodes.map((range) => parseRange(range, 'nodes', graph.nodeCount));
  const peers = request.peers.map(({ nodes, address }) => {
    parseAddress(address);
    return { ...parseRange(nodes, 'peers.nodes', graph.nodeCount), address };
  });
  refuseGaps(peers, graph.nodeCount);
  for (const { first, end } of ranges) {
    if (!peers.some((peer) => peer.first === first && peer.end === end)) {
      throw inputError(`nodes ${first}..${end - 1} are not the range of a peer`);
    }
    if (ranges.filter((range) => range.first === first).length > 1) {
      throw inputError(`nodes: ${first}..${end - 1} is given twice`);
    }
  }
  return {
    epoch,
    token: request.token,
    runsAtOnce: Math.max(1, request.runsAtOnce),
    graph,
    graphWords: request.graphWords,
    seed: Number(seed),
    weights: weights.length === 0 ? null : Float64Array.from(weights),
    memory,
    priorPartnerFactor,
    aggregate,
    schedule,
    ...(rates.length > 0 && { rates: Float64Array.from(rates) }),
    ...(behavior !== null && { behavior }),
    ...(request.faults !== undefined && { faults: parseFaults(request.faults, graph.nodeCount) }),
    names: request.names.length === 0 ? null : request.names,
    ranges,
    peers,
  };
}

/**
 * Validates the behavior of a request. Its code is loaded later.
 *
 * @throws GossipError `input`, naming the invalid field
 */
export function parseBehavior(
  behavior: proto.Behavior,
  graph: proto.Graph | undefined,
): BehaviorOrigin {
  const { protocol, protocolSha256, fanOut, interest, learning } = behavior;
  if (protocol === '') throw inputError('behavior.protocol must be the name of a protocol');
  if (fanOut < 1 || fanOut > 1000) {
    throw inputError(`behavior.fan_out must be 1..${1000}`);
  }
  if (interest !== undefined && interest.k < 1) {
    throw inputError('behavior.interest.k must be 1 or greater');
  }
  const { blind, coin, k } = interest ?? {};
  const rule = {
    after: blind ? 'blind' : 'feedback',
    by: coin ? 'coin' : 'counter',
    k,
  } as Interest;
  return {
    protocol: { name: protocol, file: null, sha256: protocolSha256 || null },
    fanOut,
    interest: interest === undefined ? null : rule,
    ...(learning !== undefined && { learning: parseLearning(learning, graph) }),
  };
}

function known<Word extends string>(
  codes: Readonly<Record<Word, number>>,
  code: number,
  field: string,
): Word {
  const word = wordOf(codes, code);
  if (word === undefined) throw inputError(`${field} is missing or unknown`);
  return word;
}

function parseGraph(graph: proto.Graph | undefined): Graph {
  const { degrees, neighbors } = graph ?? { degrees: [], neighbors: [] };
  const nodeCount = degrees.length;
  if (nodeCount === 0) throw inputError('graph has no nodes');
  if (degrees.reduce((sum, degree) => sum + degree, 0) !== neighbors.length) {
    throw inputError('the sum of graph.degrees is not the length of graph.neighbors');
  }
  const offsets = new Uint32Array(nodeCount + 1);
  for (let node = 0; node < nodeCount; node++) offsets[node + 1] = offsets[node] + degrees[node];
  for (let node = 0; node < nodeCount; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      const isAscending = slot === offsets[node] || neighbors[slot] > neighbors[slot - 1];
      if (neighbors[slot] >= nodeCount || neighbors[slot] === node || !isAscending) {
        throw inputError(`graph.neighbors of node ${node} must be other nodes in ascending order`);
      }
    }
  }
  // Rows are in ascending order. Therefore the reverse edges of a row are met in the row's order too.
  const next = offsets.slice();
  for (let node = 0; node < nodeCount; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      const back = next[neighbors[slot]]++;
      if (back >= offsets[neighbors[slot] + 1] || neighbors[back] !== node) {
        throw inputError(
          `graph.neighbors: the edge between nodes ${node} and ${neighbors[slot]}, or an earlier edge of node ${neighbors[slot]}, is listed at one end only`,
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

function parseRange(
  range: proto.NodeRange | undefined,
  field: string,
  nodeCount: number,
): NodeRange {
  const { first, end } = range ?? { first: 0, end: 0 };
  if (first < end && end <= nodeCount) return { first, end };
  throw inputError(`${field}: ${first}..${end} is not a range of the graph's ${nodeCount} nodes`);
}

function refuseGaps(peers: readonly NodeRange[], nodeCount: number): void {
  const ordered = [...peers].sort((a, b) => a.first - b.first);
  let next = 0;
  for (const { first, end } of ordered) {
    if (first > next) throw inputError(`peers: no host holds node ${next}`);
    if (first < next) throw inputError(`peers: two hosts hold node ${first}`);
    next = end;
  }
  if (next < nodeCount) throw inputError(`peers: no host holds node ${next}`);
}
