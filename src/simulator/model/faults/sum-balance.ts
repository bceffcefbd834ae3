import type { Participants } from '../node/participants.ts';
import type { Protocol } from '../protocols/index.ts';
import type { RoundFaults } from './faults.ts';

/**
 * Tracks where the sum of all start values has gone, for protocols that conserve this sum. After each round, the total
 * of `heldBy` and `missingAt` over all nodes equals the initial sum, up to rounding. Both methods use only a single
 * node's local state, so the result does not depend on how nodes are assigned to hosts.
 */
export interface Balance {
  /** Begins a run. */
  begin(): void;
  /** Returns how much of the sum of all start values a node currently holds. */
  heldBy(node: number): number;
  /**
   * Returns how much of the sum has been lost to faults at a node. The result is negative if faults have increased the
   * sum.
   */
  missingAt(node: number): number;
  /** Records that a node's request was lost. */
  loseRequest(node: number, request: Float64Array): void;
  /**
   * Records that a node has received a request.
   *
   * @param before the node's share of the sum before the request
   * @param reply null if the reply is lost
   */
  answer(node: number, before: number, request: Float64Array, reply: Float64Array | null): void;
  /** Records that a node has lost its state. `before` is its previous share of the sum. */
  forget(node: number, before: number): void;
}

/**
 * Creates the `Balance` for a protocol that conserves the sum of all values. The amount that faults remove from this
 * sum at each node is stored in `missing`.
 */
export function createBalance(
  { load }: Pick<Participants, 'load'>,
  { held, sent, repaired }: NonNullable<Protocol['sum']>,
  offsets: Uint32Array,
  missing: Float64Array,
): Balance {
  const heldBy = (node: number) => held(load(node, offsets[node]));
  return {
    heldBy,
    begin: () => void missing.fill(0),
    missingAt: (node) => missing[node],
    loseRequest(node, request) {
      missing[node] += sent?.(request) ?? 0;
    },
    answer(node, before, request, reply) {
      if (reply === null) missing[node] += before - heldBy(node);
      else missing[node] -= repaired?.(request, reply) ?? 0;
    },
    forget(node, before) {
      missing[node] += before - heldBy(node);
    },
  };
}

/** The effects of simulated faults on the nodes at the end of a round. */
export interface Damage {
  isDown(node: number): boolean;
  /**
   * For each node, how much of the sum of all start values it holds, and how much was lost there. null if the
   * simulation has no `Balance`.
   */
  readonly sums: { readonly held: Float64Array; readonly missing: Float64Array } | null;
}

/** Returns the effects of faults after the latest round. `roundFaults` is null before the first round. */
export function computeDamage(
  roundFaults: RoundFaults | null,
  balance: Balance | null,
  nodeCount: number,
): Damage {
  const each = (of: (node: number) => number) =>
    new Float64Array(nodeCount).map((_, node) => of(node));
  return {
    isDown: (node) => roundFaults?.isDown(node) ?? false,
    sums: balance && { held: each(balance.heldBy), missing: each(balance.missingAt) },
  };
}
