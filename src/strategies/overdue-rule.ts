/**
 * The rule of the strategies `overdue`, `overdue_reach` and `overdue_betweenness`. Ids do not cover built-in code, so
 * a change to a constant of these strategies is a correction of stored results. kernel/fast/learning.ts repeats
 * the rule.
 */
import type { Rate } from './importance.ts';
import type { Measure, ParameterSchema, Strategy } from './strategy.ts';

const patience = {
  type: 'number',
  description: 'factor that multiplies the weight of a neighbor for each unanswered call in a row',
  default: 0.4,
  exclusiveMinimum: 0,
  maximum: 1,
} satisfies ParameterSchema;

/** Added to every silence, so that importance still ranks the neighbors that were met in this round. */
const MIN_SILENCE = 2 ** -20;

/**
 * Once in this many rounds, a node ignores the unanswered calls to one neighbor, and to the next one the next time.
 * Otherwise, the two ends of an edge can give up on each other for a time that is exponential in the length of a
 * partition.
 */
const RETRY_INTERVAL = 4;

/**
 * Creates a strategy that calls the neighbor with the highest
 *
 *     importance × (rounds since the last message from it) × patience ^ (unanswered calls in a row).
 */
export function createOverdue(summary: string, measures: readonly Measure[], rate: Rate): Strategy {
  return {
    summary,
    parameters: { patience },
    measures,
    learning: {
      numbers: { told: 0, node: 0, neighbor: 1 },
      picks: 'highest',
      begin: (view) => rate(view, view.node.keptForNeighbors),
    },
    weigh({ degree, node }, parameters, out) {
      const { round, lastMet, unanswered, keptForNeighbors: importance } = node;
      for (let k = 0; k < degree; k++) {
        out[k] = importance[k] * (round + MIN_SILENCE - lastMet[k]);
        if (unanswered[k] > 0 && k !== (round / RETRY_INTERVAL) % degree)
          out[k] *= raise(parameters.patience as number, unanswered[k]);
      }
    },
  };
}

/** Raises a number to a whole power by squaring. Unlike `**`, this rounds the same way in every runtime. */
function raise(base: number, exponent: number): number {
  let power = 1;
  for (let rest = exponent, square = base; rest > 0; rest >>>= 1, square *= square)
    if (rest & 1) power *= square;
  return power;
}
