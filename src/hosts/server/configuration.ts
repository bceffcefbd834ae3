import { inputError } from '../../base/errors/index.ts';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import { parseAddress } from '../../server/address.ts';
import type { NodeRange } from '../../simulator/engine/index.ts';
import type { HostConfiguration } from '../../simulator/model/index.ts';
import type { Setup } from '../../simulator/model/setup.ts';
import { parseSetupFromRequest } from '../converters/setup-message.ts';

/** The part of a Configure request that assigns nodes to hosts. */
interface Placement {
  /** The nodes of this process. */
  readonly ranges: readonly NodeRange[];
  readonly epoch: bigint;
  readonly token: string;
  /** The maximum number of concurrent runs; at least 1. */
  readonly runsAtOnce: number;
  /** The labels of the nodes, or null if nodes are named by their indices. */
  readonly names: readonly string[] | null;
  /** All hosts of the simulation, ordered by their node ranges. Every node belongs to exactly one host. */
  readonly peers: readonly (NodeRange & { readonly address: string })[];
}

/** A validated Configure request whose custom code has been loaded. */
export interface Configured extends HostConfiguration, Placement {}

const MAX_RUNS_AT_ONCE = 64;
/**
 * How far an epoch (the timestamp that identifies a configuration) may be ahead of this host's clock, in milliseconds.
 * Each new epoch must be greater than the last, so an epoch far in the future would lock out runners that use the
 * current time.
 */
const MAX_EPOCH_LEAD_MS = 86_400_000;

/**
 * Parses and validates a Configure request.
 *
 * @throws GossipError `input`, naming the invalid field
 */
export function parseConfiguration(request: proto.ConfigureRequest): Setup & Placement {
  const { epoch } = request;
  if (epoch < 1n) throw inputError('epoch must be 1 or greater');
  if (epoch > Date.now() + MAX_EPOCH_LEAD_MS) {
    throw inputError(
      `epoch ${epoch} is more than a day ahead of this host's clock: use the current time, in milliseconds since 1970`,
    );
  }
  const setup = parseSetupFromRequest(request);
  const { graph, schedule, aggregate, memory, behavior } = setup;
  if (request.names.length > 0 && request.names.length !== graph.nodeCount) {
    throw inputError(
      `the field "names" has ${request.names.length} entries, but the graph has ${graph.nodeCount} nodes`,
    );
  }
  if (request.runsAtOnce > MAX_RUNS_AT_ONCE) {
    throw inputError(`runs_at_once must be 0..${MAX_RUNS_AT_ONCE}`);
  }
  if (schedule === 'synchronous' && aggregate === 'mean' && memory !== 'none') {
    throw inputError(
      'the field "memory" must be "none" if the schedule is "synchronous" and the aggregate is "mean". Otherwise, hosts cannot work out how many exchanges each node has in a round',
    );
  }
  if (schedule === 'synchronous' && aggregate === 'mean' && behavior?.learning) {
    throw inputError(
      'behavior.learning cannot be set if the schedule is "synchronous" and the aggregate is "mean". With learning, hosts cannot work out how many exchanges each node has in a round',
    );
  }
  if (setup.time && request.token === '') {
    throw inputError(
      'the field "token" must not be empty for live runs: peers must present the token to send messages',
    );
  }
  const ranges = request.nodes.map((range) => parseRange(range, 'nodes', graph.nodeCount));
  const peers = request.peers.map(({ nodes, address }) => {
    parseAddress(address);
    return { ...parseRange(nodes, 'peers.nodes', graph.nodeCount), address };
  });
  checkCoverage(peers, graph.nodeCount);
  for (const { first, end } of ranges) {
    if (!peers.some((peer) => peer.first === first && peer.end === end)) {
      throw inputError(
        `nodes ${first}..${end - 1} do not match the node range of any entry in the field "peers"`,
      );
    }
    if (ranges.filter((range) => range.first === first).length > 1) {
      throw inputError(`nodes: ${first}..${end - 1} is given twice`);
    }
  }
  return {
    ...setup,
    epoch,
    token: request.token,
    runsAtOnce: Math.max(1, request.runsAtOnce),
    names: request.names.length === 0 ? null : request.names,
    ranges,
    peers,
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

function checkCoverage(peers: readonly NodeRange[], nodeCount: number): void {
  const ordered = [...peers].sort((a, b) => a.first - b.first);
  let next = 0;
  for (const { first, end } of ordered) {
    if (first > next) throw inputError(`peers: no host holds node ${next}`);
    if (first < next) throw inputError(`peers: two hosts hold node ${first}`);
    next = end;
  }
  if (next < nodeCount) throw inputError(`peers: no host holds node ${next}`);
}
