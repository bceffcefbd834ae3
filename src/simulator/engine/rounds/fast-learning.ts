/** The state of a strategy with a `BuiltinRule`, as kernel/fast/learning.ts needs it. */
import { deriveStreamKey, Purpose } from '../../../base/random/index.ts';
import { rateSlots } from '../../../strategies/importance.ts';
import { drawRanks, listNeighborIds } from '../../../strategies/learner.ts';
import { largestDegree } from '../../../strategies/partners/sampling.ts';
import { breakTie } from '../../../strategies/untold-rule.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { PLAIN } from '../../model/node/settings.ts';
import type { LoopLearning } from './nodes.ts';

type Learned = ReturnType<typeof listLearned>;

/** From this mean degree, estimates of the weights save more than they cost. */
const MIN_DEGREE_FOR_SLOPES = 64;
/** The kernel reads four slots at once, also past the last one. */
const PADDING = 4;

/**
 * Whether the kernel weighs only the neighbors whose estimates are near the highest. That needs values that rarely
 * change, as in a running cluster, and the few ties of `untold`.
 */
export function hasSlopes({ graph, behavior, runningFor = 0 }: HostConfiguration): boolean {
  const isDense = graph.neighbors.length >= MIN_DEGREE_FOR_SLOPES * graph.nodeCount;
  return behavior?.rule?.name === 'untold' && runningFor > 0 && isDense;
}

/** Returns the arrays that the configuration's `rule` needs, by slot. The others are empty. */
export function listLearned(configuration: HostConfiguration) {
  const { graph, faults, behavior = PLAIN } = configuration;
  const { nodeCount, offsets, neighbors } = graph;
  const { rule, origin } = behavior;
  const { measures = {}, numbers: ids } = origin.learning ?? {};
  const slots = rule ? neighbors.length : 0;
  const isUntold = rule?.name === 'untold';
  const numbers = new Float64Array(isUntold ? nodeCount : 0).map((_, node) => ids?.[node] ?? node);
  const tieBreakers = new Float64Array(isUntold ? slots : 0);
  for (let node = 0; node < numbers.length; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++)
      tieBreakers[slot] = breakTie(numbers[node], numbers[neighbors[slot]]);
  }
  return {
    importance: rule ? rateSlots(offsets, measures, rule.rate) : new Float64Array(0),
    ranks: new Int32Array(slots),
    lastMet: new Uint32Array(slots + PADDING),
    /** With `hasSlopes`: a weight per round of silence, and by node, the value for which it holds. */
    slopes: new Float32Array(hasSlopes(configuration) ? slots + PADDING : 0),
    slopeValues: new Float64Array(hasSlopes(configuration) ? nodeCount : 0),
    /** The estimates of the node whose turn it is. */
    estimates: new Float32Array(hasSlopes(configuration) ? largestDegree(offsets) + PADDING : 0),
    unanswered: new Uint32Array(faults ? slots : 0),
    /** For `overdue` and `timetable`: patience ^ unanswered. */
    penalties: new Float64Array(faults && !isUntold ? slots : 0),
    /** For `timetable`: a bit for each round in which the neighbor is to be called. */
    planned: new Uint32Array(measures.plannedRounds ?? []),
    /** For `untold`: the node's value after its last exchange with the neighbor. */
    told: new Float64Array(isUntold ? slots : 0),
    /** For `untold`: the factors of `breakTie`, and the ids by node. */
    tieBreakers,
    numbers,
  };
}

/** Returns what stands for `Learner.begin` and `Learner.state`, given the kernel's copies of these arrays. */
export function createLoopLearning(
  configuration: HostConfiguration,
  { ranks, lastMet, slopes, slopeValues, unanswered, penalties, told }: Learned,
): LoopLearning {
  const { graph, behavior } = configuration;
  const { nodeCount, offsets } = graph;
  const ids = listNeighborIds(graph.neighbors, behavior!.origin.learning!.numbers);

  function begin(repetition: number, values: Float64Array): void {
    drawRanks(ids, deriveStreamKey(configuration, Purpose.rank, repetition), ranks);
    lastMet.fill(0);
    // No value equals NaN, so the kernel computes all slopes again.
    slopeValues.fill(Number.NaN);
    unanswered.fill(0);
    penalties.fill(1);
    if (told.length === 0) return;
    for (let node = 0; node < nodeCount; node++) {
      for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) told[slot] = values[node];
    }
  }

  return { begin, state: [lastMet, slopes, slopeValues, unanswered, penalties, told] };
}
