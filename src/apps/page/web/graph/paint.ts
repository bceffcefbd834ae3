import { Aggregate } from '../../../../base/gen/gossip/v1/host_pb.ts';
import { shortNumber } from '../../../../simulation/pictures/film.ts';
import type { Affected } from '../../replay/affected.ts';
import type { HistoryDecoder } from '../../replay/history-decoder.ts';
import { formatNumber } from '../charts/axis.ts';

/** The colors of a graph's nodes. A new object is drawn, even if it has the same arrays as the previous one. */
export interface Paint {
  /** By node: the position of its value on the scale, 0..255. */
  readonly shades: Uint8Array;
  /** By node: 0, 1 if it holds the final value, or JUST_NOW if it does since the last round. */
  readonly held: Uint8Array;
  /** Whether the values are a rumor: nodes only know it or not, and have no scale. */
  readonly isRumor?: boolean;
  /** Nodes that are down are crosses, and those that are cut off are squares; absent: none. */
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
 * Returns the colors for values by node. Nodes that hold `final` are marked; null: none is. Reuses the arrays of `out`
 * if given.
 */
export function paintOf(
  values: ArrayLike<number>,
  { low, high }: ValueRange,
  final: number | null,
  out: Paint = createPaint(values.length),
): Paint {
  const { shades, held } = out;
  // Halved, so that the difference cannot overflow.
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
 * Marks the nodes that hold the final value, and returns their number. For mean, `holding` is the number of nodes
 * within the tolerance: the closest ones are marked.
 */
export function markHolding(
  values: Float64Array,
  final: number,
  holding: number | null,
  held: Uint8Array,
): number {
  let most = 0;
  if (holding !== null && holding > 0) {
    const away = values.map((value) => Math.abs(value - final)).sort();
    most = away[Math.min(holding, away.length) - 1];
  }
  let count = 0;
  for (let node = 0; node < values.length; node++) {
    const holds = holding === 0 ? false : Math.abs(values[node] - final) <= most;
    held[node] = holds ? 1 : 0;
    if (holds) count++;
  }
  return count;
}

/** Creates the colors for a number of nodes, all with the lowest value and none marked. */
export function createPaint(nodes: number): Paint {
  return { shades: new Uint8Array(nodes), held: new Uint8Array(nodes) };
}

/**
 * Marks the nodes that hold the final value and did not before a round. Marks none if the history lacks the round before,
 * as live and long histories may: what is new since an earlier one is not "just now".
 */
export function markNews(
  held: Paint['held'],
  decoder: Pick<HistoryDecoder, 'rounds' | 'codes' | 'valueOf'>,
  round: number,
  final: number,
): void {
  if (round > 0 && !decoder.rounds.some((one) => one.round === round - 1)) return;
  const before = round === 0 ? null : decoder.codes(round - 1);
  for (let node = 0; node < held.length; node++) {
    const heldBefore = before !== null && decoder.valueOf(before[node]) === final;
    if (held[node] > 0 && !heldBefore) held[node] = JUST_NOW;
  }
}

/** Returns whether the values of a run are a rumor: a node has the final value or the only other one. */
export function isRumor(run: {
  readonly aggregate: Aggregate;
  /** The start values, each once. */
  readonly levels: readonly number[];
}): boolean {
  return run.aggregate !== Aggregate.MEAN && run.levels.length === 2;
}

/** Explains the color of nodes with the final value, for legends. */
export function holdsText(final: number, isMean: boolean): string {
  return isMean
    ? `within the tolerance of ${shortNumber(final)}`
    : `holds the final value, ${shortNumber(final)}`;
}

/** Formats the value of a node. The numbers of a rumor mean nothing to people, so it has words. */
export function valueText(value: number, rumor: number | null): string {
  if (rumor === null) return formatNumber(value);
  return value === rumor ? RUMOR_STATES.knows : RUMOR_STATES.not;
}

/** The states of a node in a rumor, for legends and tables. */
export const RUMOR_STATES = { not: 'does not know', knows: 'knows', news: 'just learned' } as const;

/** Returns the value of nodes that know the rumor of a run; null if the run has no rumor. */
export function rumorOf(run: (Parameters<typeof isRumor>[0] & { readonly final: number }) | null) {
  return run !== null && isRumor(run) ? run.final : null;
}
