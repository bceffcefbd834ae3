import { isDeepStrictEqual } from 'node:util';
import type { Graph } from '../../../src/graph/index.ts';
import type { SimulationPlan } from '../../../src/simulator/plan/index.ts';
import type { NodeMeasures } from '../../../src/strategies/view.ts';
import { weigh } from '../../../src/strategies/weights.ts';

/** Weights by slot, and the indices of the partitions that lead to them. Their runs can be executed together. */
interface SharedWeights {
  readonly weights: Float64Array | null;
  readonly indices: number[];
}

/** Creates a function that weighs a graph under each partition. Plans that differ only in memory share the result. */
export function createWeigher(
  graph: Graph,
  measures: NodeMeasures,
  partitions: readonly Uint32Array[],
): (plan: SimulationPlan) => readonly SharedWeights[] {
  const known = new Map<string, SharedWeights[]>();
  return ({ algorithm: { strategy, file }, executions: [parameters] }) => {
    const key = `${[file, ...Object.keys(strategy.parameters ?? {}).map((name) => parameters[name])]}`;
    if (known.has(key)) return known.get(key)!;
    const all: SharedWeights[] = [];
    for (const [index, communities] of partitions.entries()) {
      const { slots } = weigh(graph, strategy, parameters, { ...measures, communities });
      const same = all.find(({ weights }) => isDeepStrictEqual(weights, slots));
      if (same === undefined) all.push({ weights: slots, indices: [index] });
      else same.indices.push(index);
    }
    known.set(key, all);
    return all;
  };
}
