import { Aggregate } from '../../../../base/gen/gossip/v1/host_pb.ts';
import { shortNumber } from '../../../../simulator/pictures/film.ts';
import {
  formsRumor,
  JUST_NOW,
  markReceived,
  type Paint as NodePaint,
  RUMOR_STATES,
} from '../../../../simulator/pictures/paint.ts';
import type { Affected } from '../../replay/affected.ts';
import type { HistoryDecoder } from '../../replay/history-decoder.ts';
import { formatNumber } from '../charts/axis.ts';

export {
  computePaint,
  createPaint,
  hasShade,
  JUST_NOW,
  markHolding,
  type ValueRange,
} from '../../../../simulator/pictures/paint.ts';

/** The meaning of a rumor's three colors if nodes can stop. Active nodes take the color that draws the eye. */
const EPIDEMIC_STATES = { not: 'susceptible', news: 'active', knows: 'stopped' } as const;

/**
 * The colors and shapes of a graph's nodes. Passing a new `Paint` object triggers a redraw, even if it reuses the
 * previous object's arrays.
 */
export interface Paint extends NodePaint {
  /**
   * The nodes affected by faults, if any. Nodes that are down are drawn as crosses, and nodes that are cut off as
   * squares.
   */
  readonly affected?: Affected;
  /** The number of active nodes, if `JUST_NOW` marks these instead of the nodes that have just learned the rumor. */
  readonly active?: number;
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
  markReceived(held, (node) => before !== null && decoder.valueOf(before[node]) === final);
}

/** Marks the nodes that have the rumor and have not stopped as `JUST_NOW`, and returns their number. */
export function markActive(held: Paint['held'], hasStopped: (node: number) => boolean): number {
  markReceived(held, hasStopped);
  return held.reduce((active, mark) => active + Number(mark === JUST_NOW), 0);
}

/** Returns what the three colors of a rumor stand for. */
export function nameStates(hasStates = false): Record<keyof typeof RUMOR_STATES, string> {
  return hasStates ? EPIDEMIC_STATES : RUMOR_STATES;
}

/** Returns "susceptible", "active" or "stopped"; null if the paint does not show these states. */
export function stateOf(
  { active, held }: Pick<Paint, 'active' | 'held'>,
  node: number,
): string | null {
  if (active === undefined) return null;
  if (held[node] === 0) return EPIDEMIC_STATES.not;
  return held[node] === JUST_NOW ? EPIDEMIC_STATES.news : EPIDEMIC_STATES.knows;
}

/** Returns whether the values of a run represent a rumor. */
export function isRumor(run: {
  readonly aggregate: Aggregate;
  /** The distinct start values. */
  readonly levels: readonly number[];
}): boolean {
  return formsRumor(run.levels, run.aggregate === Aggregate.MEAN);
}

/** Returns the legend text for the color of nodes that hold the final value. */
export function holdsText(final: number, isMean: boolean): string {
  return isMean
    ? `within the tolerance of ${shortNumber(final)}`
    : `holds the final value, ${shortNumber(final)}`;
}

/**
 * Formats the value of a node. If the run spreads a rumor, the numeric values mean nothing to users, so it returns
 * "knows" or "does not know" instead. NaN stands for a value that is not known.
 */
export function valueText(value: number, rumor: number | null): string {
  if (Number.isNaN(value)) return '?';
  if (rumor === null) return formatNumber(value);
  return value === rumor ? RUMOR_STATES.knows : RUMOR_STATES.not;
}

/** Returns the value that a node has once it knows the rumor, or null if the run does not spread a rumor. */
export function getRumorValue(
  run: (Parameters<typeof isRumor>[0] & { readonly final: number }) | null,
) {
  return run !== null && isRumor(run) ? run.final : null;
}
