import { Aggregate } from '../../../../base/gen/gossip/v1/host_pb.ts';
import { shortNumber } from '../../../../simulation/pictures/film.ts';
import type { Affected } from '../../replay/affected.ts';
import type { HistoryDecoder } from '../../replay/history-decoder.ts';
import { formatNumber } from '../charts/axis.ts';

/**
 * The colors of a graph's nodes. Passing a new `Paint` object triggers a redraw, even if it reuses the previous
 * object's arrays.
 */
export interface Paint {
  /** For each node, the position of its value on the color scale, from 0 to 255. */
  readonly shades: Uint8Array;
  /**
   * One entry per node. The entry is 0 if the node does not hold the final value, `JUST_NOW` if the node received that
   * value in the latest round, and 1 if the node received the value earlier.
   */
  readonly held: Uint8Array;
  /**
   * Whether the values represent a rumor. If so, each node either knows the rumor or does not, and no color scale is
   * used.
   */
  readonly isRumor?: boolean;
  /**
   * The nodes affected by faults, if any. Nodes that are down are drawn as crosses, and nodes that are cut off as
   * squares.
   */
  readonly affected?: Affected;
}

const HOLDS = 1;
export const JUST_NOW = 2;

/** The range of values of the color scale. */
export interface ValueRange {
  readonly low: number;
  readonly high: number;
}

/**
 * Computes node colors from node values. Nodes that hold `final` are marked; if `final` is null, no node is marked.
 * Reuses the arrays of `out` if it is given.
 */
export function computePaint(
  values: ArrayLike<number>,
  { low, high }: ValueRange,
  final: number | null,
  out: Paint = createPaint(values.length),
): Paint {
  const { shades, held } = out;
  // Halve `high` and `low` before subtracting, so that their difference cannot overflow.
  const width = high / 2 - low / 2;
  const factor = width === 0 ? 0 : 255 / width;
  for (let node = 0; node < shades.length; node++) {
    const value = values[node];
    shades[node] = Math.min(255, Math.max(0, Math.round((value / 2 - low / 2) * factor)));
    held[node] = value === final ? HOLDS : 0;
  }
  return { shades, held };
}

/**
 * Marks the nodes that hold the final value in `held`, and returns how many there are.
 *
 * @param holding null to mark only exact matches. For the aggregate `mean`, pass the number of nodes that are within
 * the tolerance. The function then marks that many nodes, choosing those whose values are closest to the final value.
 */
export function markHolding(
  values: Float64Array,
  final: number,
  holding: number | null,
  held: Uint8Array,
): number {
  let maxDistance = 0;
  if (holding !== null && holding > 0) {
    const distances = values.map((value) => Math.abs(value - final)).sort();
    maxDistance = distances[Math.min(holding, distances.length) - 1];
  }
  let count = 0;
  for (let node = 0; node < values.length; node++) {
    const holds = holding === 0 ? false : Math.abs(values[node] - final) <= maxDistance;
    held[node] = holds ? 1 : 0;
    if (holds) count++;
  }
  return count;
}

/** Creates a `Paint` in which every node has the lowest shade and no node is marked. */
export function createPaint(nodes: number): Paint {
  return { shades: new Uint8Array(nodes), held: new Uint8Array(nodes) };
}

/**
 * Marks the nodes that received the final value in `round` as `JUST_NOW`.
 *
 * It marks no nodes if the preceding round is missing from the history, because then the round in which a node received
 * the value is unknown. Rounds can be missing if the history is very long, or is streamed while the run is in progress.
 */
export function markNews(
  held: Paint['held'],
  decoder: Pick<HistoryDecoder, 'rounds' | 'codes' | 'valueOf'>,
  round: number,
  final: number,
): void {
  if (round > 0 && !decoder.rounds.some((figures) => figures.round === round - 1)) return;
  const before = round === 0 ? null : decoder.codes(round - 1);
  for (let node = 0; node < held.length; node++) {
    const heldBefore = before !== null && decoder.valueOf(before[node]) === final;
    if (held[node] > 0 && !heldBefore) held[node] = JUST_NOW;
  }
}

/**
 * Returns whether the values of a run represent a rumor, meaning that there are only two values and one of them is the
 * final value.
 */
export function isRumor(run: {
  readonly aggregate: Aggregate;
  /** The distinct start values. */
  readonly levels: readonly number[];
}): boolean {
  return run.aggregate !== Aggregate.MEAN && run.levels.length === 2;
}

/** Returns the legend text for the color of nodes that hold the final value. */
export function holdsText(final: number, isMean: boolean): string {
  return isMean
    ? `within the tolerance of ${shortNumber(final)}`
    : `holds the final value, ${shortNumber(final)}`;
}

/**
 * Formats the value of a node. If the run spreads a rumor, the numeric values mean nothing to users, so it returns
 * "knows" or "does not know" instead.
 */
export function valueText(value: number, rumor: number | null): string {
  if (rumor === null) return formatNumber(value);
  return value === rumor ? RUMOR_STATES.knows : RUMOR_STATES.not;
}

/** The states of a node in a rumor, for legends and tables. */
export const RUMOR_STATES = { not: 'does not know', knows: 'knows', news: 'just learned' } as const;

/** Returns the value that a node has once it knows the rumor, or null if the run does not spread a rumor. */
export function getRumorValue(
  run: (Parameters<typeof isRumor>[0] & { readonly final: number }) | null,
) {
  return run !== null && isRumor(run) ? run.final : null;
}
