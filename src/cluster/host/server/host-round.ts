import type { NodeRange, ShardRound } from '../../../engine/index.ts';
import { addParts, type PlayedPart } from '../../../model/index.ts';
import type { Configured } from './configuration.ts';

/** A round of a run, combined over all hosts of one process. */
export interface HostRound extends PlayedPart {
  readonly epoch: bigint;
  readonly ranges: readonly NodeRange[];
  readonly repetition: number;
  readonly round: number;
  /** By node, in the order of the ranges. */
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /** See ShardRound. */
  readonly held: Float64Array;
  readonly missing: Float64Array;
}

/** Combines the parts of a round, one per range. */
export function joinRound(
  { epoch, ranges }: Configured,
  repetition: number,
  round: number,
  parts: readonly ShardRound[],
): HostRound {
  const count = ranges.reduce((sum, { first, end }) => sum + end - first, 0);
  const values = new Float64Array(count);
  const participations = new Uint32Array(count);
  let at = 0;
  for (const part of parts) {
    values.set(part.values, at);
    participations.set(part.participations, at);
    at += part.values.length;
  }
  const ledgerOf = (name: 'held' | 'missing') =>
    Float64Array.from(parts.flatMap((part) => [...part[name]]));
  const filter = { held: ledgerOf('held'), missing: ledgerOf('missing') };
  return {
    epoch,
    ranges,
    repetition,
    round,
    ...addParts(parts),
    values,
    participations,
    ...filter,
  };
}

/** Returns the position of a node in the values of a round, or -1 if no range contains it. */
export function indexOf(node: number, ranges: readonly NodeRange[]): number {
  let before = 0;
  for (const { first, end } of ranges) {
    if (node >= first && node < end) return before + node - first;
    before += end - first;
  }
  return -1;
}
