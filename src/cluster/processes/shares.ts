import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import type { NodeRange } from '../../engine/index.ts';
import { addParts, type PlayedPart } from '../../model/index.ts';
import { NO_COUNTS } from '../../model/node/counters.ts';

/** A round of all nodes, as reported by their hosts. */
export interface Round extends PlayedPart {
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /** See ShardRound. */
  readonly held: Float64Array;
  readonly missing: Float64Array;
}

/**
 * Splits the nodes into hosts of nodesPerHost nodes and distributes them evenly, in order. Returns the ranges of each
 * process.
 */
export function share(nodeCount: number, nodesPerHost: number, processes: number): NodeRange[][] {
  const hosts: NodeRange[] = [];
  for (let first = 0; first < nodeCount; first += nodesPerHost) {
    hosts.push({ first, end: Math.min(first + nodesPerHost, nodeCount) });
  }
  return Array.from({ length: processes }, (_, index) =>
    hosts.slice(
      Math.floor((index * hosts.length) / processes),
      Math.floor(((index + 1) * hosts.length) / processes),
    ),
  );
}

/** Returns the number of nodes in these ranges. */
export function sizeOf(ranges: readonly NodeRange[]): number {
  return ranges.reduce((sum, { first, end }) => sum + end - first, 0);
}

/** Checks that a response contains the requested rounds, with all nodes of the host in each. */
export function isComplete(
  { rounds }: proto.PlayResponse,
  first: number,
  count: number,
  nodes: number,
  hasLedger: boolean,
): boolean {
  return (
    rounds.length === count &&
    rounds.every(
      ({ round, values, participations, held, missing }, index) =>
        round === first + index &&
        [values, participations].every(({ length }) => length === nodes) &&
        [held, missing].every(({ length }) => length === (hasLedger ? nodes : 0)),
    )
  );
}

/** Combines the parts of all processes to a round of all nodes. */
export function join(
  parts: readonly proto.PlayedRound[],
  shares: readonly (readonly NodeRange[])[],
  nodeCount: number,
): Round {
  const values = new Float64Array(nodeCount);
  const participations = new Uint32Array(nodeCount);
  for (const [index, part] of parts.entries()) {
    // The ranges of a process are adjacent.
    const first = shares[index][0]?.first ?? 0;
    values.set(part.values, first);
    participations.set(part.participations, first);
  }
  const ledgerOf = (name: 'held' | 'missing') =>
    Float64Array.from(parts.flatMap((part) => part[name]));
  const [held, missing] = [ledgerOf('held'), ledgerOf('missing')];
  const sum = addParts(parts.map((part) => ({ ...NO_COUNTS, ...part.counts, ...part })));
  return { ...sum, values, participations, held, missing };
}
