/**
 * The rule of the strategies `untold` and `untold_betweenness`. Ids do not cover built-in code, so a change to a constant
 * of these strategies is a correction of stored results. kernel/fast/learning.ts repeats the rule.
 */
import type { Rate } from './importance.ts';
import type { Measure, Strategy } from './strategy.ts';

/** Added to every silence, so that importance and urgency still rank the neighbors that were met in this round. */
const MIN_SILENCE = 0.25;
/** Multiplies the weight of a neighbor that may lack the node's value. */
const URGENCY = 12;
/** After this many unanswered calls in a row, a neighbor is taken for dead, and is no longer urgent. */
const MAX_URGENT_CALLS = 4;
/**
 * Once in this many rounds, a node ignores the unanswered calls to one neighbor, and to the next one the next time, so
 * that it soon finds a neighbor that has come back.
 */
const RETRY_INTERVAL = 4;

/**
 * Creates a strategy that calls the neighbor with the highest
 *
 *     importance × urgency × (rounds since the last message from it) / (1 + unanswered calls in a row)².
 *
 * A neighbor is urgent if the node's value has changed since their last exchange. `keptForNeighbors` holds the importance
 * of all neighbors, followed by the value that the node had after its last exchange with each.
 */
export function createUntold(summary: string, measures: readonly Measure[], rate: Rate): Strategy {
  return {
    summary,
    parameters: {},
    measures,
    learning: {
      numbers: { told: 0, node: 0, neighbor: 2 },
      picks: 'highest',
      begin(view) {
        const { degree, node } = view;
        rate(view, node.keptForNeighbors);
        node.keptForNeighbors.fill(node.value, degree, 2 * degree);
      },
      hear({ degree, node }, _parameters, neighbor, _told, valueAfter) {
        node.keptForNeighbors[degree + neighbor] = valueAfter;
      },
    },
    weigh({ degree, node }, _parameters, out) {
      const { number, neighbors, round, value, lastMet, unanswered, keptForNeighbors: kept } = node;
      // Each node begins at another neighbor, so that they do not all retry the same one.
      const retried =
        round % RETRY_INTERVAL === 0 ? (round / RETRY_INTERVAL + number) % degree : -1;
      for (let k = 0; k < degree; k++) {
        let weight = (round + MIN_SILENCE - lastMet[k]) * kept[k];
        if (kept[degree + k] !== value && unanswered[k] < MAX_URGENT_CALLS) weight *= URGENCY;
        const calls = k === retried ? 1 : 1 + unanswered[k];
        out[k] = (weight / (calls * calls)) * breakTie(number, neighbors[k]);
      }
    },
  };
}

/**
 * Returns a factor from 1 to 1.001, with which each node ranks equal weights in its own order. With an order that all
 * nodes share, they would all call the same neighbor, such as the same dead one.
 */
export function breakTie(node: number, neighbor: number): number {
  let hash = Math.imul(node + 1, 0x9e3779b1) ^ Math.imul(neighbor + 1, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  hash = Math.imul(hash ^ (hash >>> 12), 0x297a2d39);
  return 1 + ((hash ^ (hash >>> 15)) >>> 0) / 2 ** 42;
}
