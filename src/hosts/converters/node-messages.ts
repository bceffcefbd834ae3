import type { MessageInitShape } from '@bufbuild/protobuf';
import type {
  ExplainResponseSchema,
  LastExchangeSchema,
  NeighborSchema,
} from '../../base/gen/gossip/v1/host_pb.ts';
import type { Graph } from '../../graph/index.ts';
import type { ExplainedPick, LastExchange } from '../../simulator/engine/index.ts';
import type { PickWeights } from '../../strategies/partners/partners.ts';
import { FATE_CODES } from './enums.ts';

/** A graph with the names of its nodes. If `names` is null, nodes are named by their indices. */
export interface NamedGraph {
  readonly graph: Graph;
  readonly names: readonly string[] | null;
}

export function nameOf({ names }: NamedGraph, node: number): string {
  return names?.[node] ?? String(node);
}

export function toNeighborMessages(
  named: NamedGraph,
  node: number,
  weights: PickWeights,
): MessageInitShape<typeof NeighborSchema>[] {
  const { offsets, neighbors } = named.graph;
  return Array.from(weights, (weight, index) => {
    const neighbor = neighbors[offsets[node] + index];
    const strategyWeight = weights.ofStrategy?.[index];
    return { node: neighbor, name: nameOf(named, neighbor), weight, strategyWeight };
  });
}

/**
 * Converts an exchange that a node took part in to its protobuf message.
 *
 * @param initiated the last exchange that the node initiated, used to tell whether the node initiated this exchange
 */
export function toExchangeMessage(
  named: NamedGraph,
  { round, turn, other, before, after, fate }: LastExchange,
  initiated: LastExchange | null,
): MessageInitShape<typeof LastExchangeSchema> {
  return {
    round,
    turn,
    // Each turn has a single initiator, so round and turn identify the exchange.
    initiated: initiated?.round === round && initiated.turn === turn,
    other,
    otherName: nameOf(named, other),
    valueBefore: before,
    valueAfter: after,
    fate: FATE_CODES[fate],
  };
}

/** Builds the `Explain` response, which shows how a node picked its partner. */
export function toExplainResponse(
  named: NamedGraph,
  node: number,
  pick: ExplainedPick,
): MessageInitShape<typeof ExplainResponseSchema> {
  return {
    node,
    name: nameOf(named, node),
    exchange: toExchangeMessage(named, pick.exchange, pick.exchange),
    neighbors: toNeighborMessages(named, node, pick.weights),
    draws: [...pick.draws],
    derivation: pick.derivation,
  };
}
