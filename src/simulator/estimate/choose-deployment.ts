import type { SimulationPlan } from '../plan/index.ts';
import { fitsNodeServices } from '../plan/node-services.ts';
import type { DeploymentSpec } from '../requests/index.ts';
import type { Limits } from './fit.ts';
import { estimateNeeds } from './needs.ts';
import { computeSimulationSizes } from './sizes.ts';

/**
 * Returns the kind of pods for a Simulation. Unless it names one, it gets node services if they are known to run it,
 * and otherwise hosts.
 *
 * @param hasUnlistedGraphs whether only the runner reads or generates some graphs, so that the operator cannot check them
 */
export function chooseDeployment(
  plan: SimulationPlan,
  requested: DeploymentSpec,
  limits: Limits,
  hasUnlistedGraphs: boolean,
): NonNullable<DeploymentSpec['deployment']> {
  if (requested.deployment !== undefined) return requested.deployment;
  // Node services do not encrypt exchanges, and need more memory than limits that were set for hosts may allow.
  if (requested.tls === true || requested.pod?.resources?.limits !== undefined) return 'hosts';
  const { strategies, protocols, moduleSha256 } = requested;
  if (strategies || protocols || moduleSha256 || plan.algorithm.sha256) return 'hosts';
  if (hasUnlistedGraphs || !fitsNodeServices(plan)) return 'hosts';
  const deployment = { ...requested, deployment: 'node-services' } as const;
  const sizes = computeSimulationSizes(plan);
  const { problems } = estimateNeeds(sizes, { on: 'kubernetes', deployment }, limits);
  return problems.length === 0 ? 'node-services' : 'hosts';
}
