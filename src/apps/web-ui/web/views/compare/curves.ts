import type { RoundFigures } from '../../../replay/history-decoder.ts';
import { byRound } from '../../charts/lines.ts';

/** The per-round statistics that can be plotted. */
export const CURVES = {
  distinct: { title: 'Distinct values', of: ({ distinct }: RoundFigures) => distinct },
  holding: {
    title: 'Nodes with the final value (%)',
    of: ({ holding }: RoundFigures, nodes: number) => Math.round((1e4 * holding) / nodes) / 100,
  },
  spread: { title: 'Spread of the values (max − min)', of: ({ spread }: RoundFigures) => spread },
} as const satisfies Record<
  string,
  { title: string; of: (figures: RoundFigures, nodes: number) => number }
>;

export type CurveName = keyof typeof CURVES;

/**
 * Returns the curve that a URL parameter selects. The default is the share of nodes with the final value or, for the
 * aggregate `mean`, the spread (max − min), because the values of that aggregate differ until the run ends.
 */
export function curveName(text: string | null, isMean: boolean): CurveName {
  if (text !== null && Object.hasOwn(CURVES, text)) return text as CurveName;
  return isMean ? 'spread' : 'holding';
}

/** Returns the values of a curve, indexed by round. Rounds that the history omits are null. */
export function computeCurve(
  name: CurveName,
  rounds: readonly RoundFigures[],
  nodes: number,
): (number | null)[] {
  return byRound(rounds, (figures) => CURVES[name].of(figures, nodes));
}
