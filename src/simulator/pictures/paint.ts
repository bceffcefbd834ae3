/** The rule that picks a node's color, in stored pictures and in the web UI. */
import { type Color, type NodeColors, shadeColor } from './colors.ts';

/** The colors of a graph's nodes, independent of a theme. */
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
  /** The number of nodes whose values are known. The others come after them. Default: all. */
  readonly known?: number;
}

const HOLDS = 1;
/** The entry of `Paint.held` for a node that received the final value in the latest round. */
export const JUST_NOW = 2;

/** The states of a node in a rumor, for legends and tables. */
export const RUMOR_STATES = { not: 'does not know', knows: 'knows', news: 'just learned' } as const;

/** The range of values of the color scale. */
export interface ValueRange {
  readonly low: number;
  readonly high: number;
  /**
   * Distinct values from `low` to `high`, in ascending order, that are spaced evenly on the scale. This keeps 5, 8 and 15
   * apart beside 1,000. Default: only `low` and `high`, which gives a linear scale.
   */
  readonly levels?: readonly number[];
}

/** Whether a node that does not hold the final value has a color of the scale. */
export function hasShade({ isRumor, known = Infinity }: Paint, node: number): boolean {
  return !isRumor && node < known;
}

/** Returns the color of a node. */
export function nodeColor(colors: NodeColors, paint: Paint, node: number): Color {
  const { held, shades } = paint;
  if (held[node] > 0) return held[node] === JUST_NOW ? colors.news : colors.informed;
  return hasShade(paint, node) ? shadeColor(colors, shades[node]) : colors.uninformed;
}

/**
 * Computes node colors from node values. Nodes that hold `final` are marked; if `final` is null, no node is marked.
 * Reuses the arrays of `out` if it is given.
 */
export function computePaint(
  values: ArrayLike<number>,
  { low, high, levels = [low, high] }: ValueRange,
  final: number | null,
  out: Paint = createPaint(values.length),
): Paint {
  const { shades, held } = out;
  for (let node = 0; node < shades.length; node++) {
    const value = values[node];
    shades[node] = Math.round(255 * locate(value, levels));
    held[node] = value === final ? HOLDS : 0;
  }
  return { shades, held };
}

/** Returns the position of a value, from 0 to 1, on a scale that is linear between evenly spaced levels. */
function locate(value: number, levels: readonly number[]): number {
  const last = levels.length - 1;
  if (value <= levels[0] || levels[0] === levels[last]) return 0;
  if (value >= levels[last]) return 1;
  let below = 0;
  let above = last;
  while (above - below > 1) {
    const middle = (below + above) >> 1;
    if (levels[middle] <= value) below = middle;
    else above = middle;
  }
  // Halve the values before subtracting, so that their difference cannot overflow.
  const share = (value / 2 - levels[below] / 2) / (levels[above] / 2 - levels[below] / 2);
  return (below + share) / last;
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

/** Marks the nodes that hold the final value as `JUST_NOW`, unless they already held it in the preceding round. */
export function markReceived(held: Paint['held'], heldBefore: (node: number) => boolean): void {
  for (let node = 0; node < held.length; node++) {
    if (held[node] > 0 && !heldBefore(node)) held[node] = JUST_NOW;
  }
}

/** Whether the distinct values of a run represent a rumor: there are only two, and one of them is the final value. */
export function formsRumor(levels: readonly number[], isMean: boolean): boolean {
  return !isMean && levels.length === 2;
}
