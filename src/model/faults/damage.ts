import type { Ledger } from './balance.ts';
import type { RoundFaults } from './faults.ts';

/** What simulated faults have done to the nodes by the end of a round. */
export interface Damage {
  isDown(node: number): boolean;
  /** By node, what the ledger says; null without a ledger. */
  readonly sums: { readonly held: Float64Array; readonly missing: Float64Array } | null;
}

/** Returns the damage after the last round. `ofRound` is null before the first. */
export function damageOf(
  ofRound: RoundFaults | null,
  ledger: Ledger | null,
  nodeCount: number,
): Damage {
  const each = (of: (node: number) => number) =>
    Float64Array.from({ length: nodeCount }, (_, node) => of(node));
  return {
    isDown: (node) => ofRound?.isDown(node) ?? false,
    sums: ledger && { held: each(ledger.heldBy), missing: each(ledger.missingAt) },
  };
}
