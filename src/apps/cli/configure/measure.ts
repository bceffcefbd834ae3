import { createMeasurer } from '../../../simulator/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import type { MeasuredPlanGraph } from '../../../simulator/run/executors/executor.ts';
import { notice } from '../terminal/print.ts';

/** Computes what the strategy of a plan must know of its only graph. */
export async function measureGraph(plan: SimulationPlan): Promise<MeasuredPlanGraph> {
  const [graph] = plan.graphs;
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice });
  const measures = await measurer.measure(graph, plan.algorithm.strategy.measures, plan.seed);
  return { plan, graph, measures };
}
