import type { Participants } from '../node/participants.ts';
import type { Protocol } from '../protocols/index.ts';
import type { RoundFaults } from './faults.ts';

/**
 * What became of the sum of all start values, if the protocol keeps it. After each round, the sum of `heldBy` and
 * `missingAt` over all nodes is the sum at the start, up to rounding. Each number is computed at one node from what
 * that node knows, so it does not depend on where nodes are.
 */
export interface Balance {
  /** Begins a run. */
  begin(): void;
  /** Returns what a node holds of the sum. */
  heldBy(node: number): number;
  /** Returns by how much faults have lowered the sum at a node; negative if they have raised it. */
  missingAt(node: number): number;
  /** Notes that the request of a node was lost. */
  loseRequest(node: number, request: Float64Array): void;
  /**
   * Notes that a node has heard a request.
   *
   * @param before what it held before
   * @param reply null if the reply is lost
   */
  answer(node: number, before: number, request: Float64Array, reply: Float64Array | null): void;
  /** Notes that a node that held `before` has forgotten its state. */
  forget(node: number, before: number): void;
}

/** Creates the balance of a protocol that keeps the sum. It keeps its numbers in `missing`, by node. */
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

/** What simulated faults have done to the nodes by the end of a round. */
export interface Damage {
  isDown(node: number): boolean;
  /** By node, what the balance says; null without a balance. */
  readonly sums: { readonly held: Float64Array; readonly missing: Float64Array } | null;
}

/** Returns the damage after the last round. `ofRound` is null before the first. */
export function damageOf(
  ofRound: RoundFaults | null,
  balance: Balance | null,
  nodeCount: number,
): Damage {
  const each = (of: (node: number) => number) =>
    new Float64Array(nodeCount).map((_, node) => of(node));
  return {
    isDown: (node) => ofRound?.isDown(node) ?? false,
    sums: balance && { held: each(balance.heldBy), missing: each(balance.missingAt) },
  };
}
