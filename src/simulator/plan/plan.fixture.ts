import type { GraphSource } from '../../graph/index.ts';
import type { Strategies } from '../model/strategies.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import type { SimulationPlan } from './plan.ts';
import { planResources } from './plan-resources.ts';

/** Plans one Simulation with `planResources`, and throws its first problem. A seed in the spec overrides `seed`. */
export async function planOne(
  simulation: SimulationSource,
  graphs: readonly GraphSource[],
  strategies: Strategies,
  seed: number,
): Promise<SimulationPlan> {
  const resources = {
    graphs,
    simulations: [
      { ...simulation, spec: { ...simulation.spec, seed: simulation.spec.seed ?? seed } },
    ],
  };
  const { planned, problems } = await planResources({ resources, strategies });
  if (problems.length > 0) throw problems[0].error;
  return planned[0].plan;
}
