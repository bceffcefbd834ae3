import { GossipError } from '../../../base/errors/index.ts';
import type { SimulationPlan } from '../../../simulation/plan/index.ts';
import { validateForNodeServices } from '../../../simulation/plan/node-services.ts';

/** Whether node services can run a plan. */
export function fitsNodeServices(plan: SimulationPlan): boolean {
  try {
    validateForNodeServices(plan);
    return true;
  } catch (error) {
    if (error instanceof GossipError) return false;
    throw error;
  }
}
