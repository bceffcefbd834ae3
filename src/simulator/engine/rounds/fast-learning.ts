/** The state of a strategy with a `BuiltinRule`, as kernel/fast/learning.ts needs it. */
import { deriveStreamKey, Purpose } from '../../../base/random/index.ts';
import { rateSlots } from '../../../strategies/importance.ts';
import { drawRanks, listNeighborIds } from '../../../strategies/learner.ts';
import { breakTie } from '../../../strategies/untold-rule.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { PLAIN } from '../../model/node/settings.ts';
import type { LoopLearning } from './nodes.ts';

type Learned = ReturnType<typeof listLearned>;

/** Returns the arrays that the configuration's `rule` needs, by slot. The others are empty. */
export function listLearned({ graph, faults, behavior = PLAIN }: HostConfiguration) {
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
    lastMet: new Float64Array(slots),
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
  { ranks, lastMet, unanswered, penalties, told }: Learned,
): LoopLearning {
  const { graph, behavior } = configuration;
  const { nodeCount, offsets } = graph;
  const ids = listNeighborIds(graph.neighbors, behavior!.origin.learning!.numbers);

  function begin(repetition: number, values: Float64Array): void {
    drawRanks(ids, deriveStreamKey(configuration, Purpose.rank, repetition), ranks);
    lastMet.fill(0);
    unanswered.fill(0);
    penalties.fill(1);
    if (told.length === 0) return;
    for (let node = 0; node < nodeCount; node++) {
      for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) told[slot] = values[node];
    }
  }

  return { begin, state: [lastMet, unanswered, penalties, told] };
}
