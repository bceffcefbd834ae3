import { type Aggregate, finalValue, spread } from '../model/node/aggregate.ts';
import { computeProgress } from '../model/node/progress.ts';
import { type Color, LIGHT_NODE_COLORS } from './colors.ts';
import { computePaint, formsRumor, markHolding, markReceived, nodeColor } from './paint.ts';

/** What the nodes of a run compute. */
export interface Goal {
  readonly aggregate: Aggregate;
  /** For the mean: how far a value may be from it, as a fraction of the range of the start values. */
  readonly tolerance: number;
}

/** The colors of the nodes in all rounds of a run, and what they mean. */
export interface Coloring {
  readonly aggregate: Aggregate;
  /** The aggregate of the start values, even if the run ends before all nodes hold it. */
  readonly final: number;
  /** How far a value may be from `final` and still count as it. */
  readonly allowed: number;
  readonly isRumor: boolean;
  /** The values that are spaced evenly on the color scale, in ascending order. A rumor has only the uninformed value. */
  readonly levels: readonly number[];
  /** Returns the number of nodes that hold the final value after a round. */
  holding(round: number): number;
  /** Returns the color of each node after a round. */
  colorsAt(round: number): Color[];
}

/**
 * Colors a run like the web UI's replay.
 *
 * @param values the values of all nodes for each round, starting at round 0
 */
export function colorRun(
  values: readonly Float64Array[],
  { aggregate, tolerance }: Goal,
): Coloring {
  const [start] = values;
  const isMean = aggregate === 'mean';
  const final = finalValue(aggregate, start);
  const allowed = isMean ? tolerance * spread(start) : 0;
  const distinct = listLevels(values, isMean);
  const isRumor = formsRumor(distinct, isMean);
  // A minimum or maximum has its own colors, which leaves the whole scale to the other values.
  const levels = isMean ? distinct : distinct.filter((value) => value !== final);
  const scale = { low: levels[0], high: levels.at(-1)!, levels };
  const holding = (round: number) =>
    computeProgress(aggregate, values[round], { values: start, final, allowed }).holding;

  function colorsAt(round: number): Color[] {
    const paint = { ...computePaint(values[round], scale, null), isRumor };
    markHolding(values[round], final, isMean ? holding(round) : null, paint.held);
    if (!isMean) markReceived(paint.held, (node) => round > 0 && values[round - 1][node] === final);
    return Array.from(start, (_, node) => nodeColor(LIGHT_NODE_COLORS, paint, node));
  }

  return { aggregate, final, allowed, isRumor, levels, holding, colorsAt };
}

/**
 * Returns the distinct values of a run in ascending order. Averages would crowd the scale around the mean, so for the
 * mean, only the start values count, and the extremes, which a custom protocol can move.
 */
function listLevels(values: readonly Float64Array[], isMean: boolean): number[] {
  const extremes = (round: Float64Array) => [Math.min(...round), Math.max(...round)];
  const found = isMean
    ? [...values[0], ...extremes(Float64Array.from(values.flatMap(extremes)))]
    : values.flatMap((round) => [...new Set(round)]);
  return [...new Set(found)].sort((a, b) => a - b);
}
