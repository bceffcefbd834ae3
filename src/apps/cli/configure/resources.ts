import { stringify } from 'yaml';
import {
  buildSimulationResource,
  resolveGraphSelector,
} from '../../../cluster/kubernetes/submit/resources.ts';
import { toGraphResource } from '../../../graph/formats/index.ts';
import type { PlannedSimulation } from '../../../simulation/plan/index.ts';

/** Returns a YAML file with the Graph and the Simulation from which a runner makes the same plan. */
export function formatResources({ simulation, plan }: PlannedSimulation): string {
  const graphs = plan.spec.nodes ? [] : plan.graphs.map(({ given }) => given);
  // The name is added afterward, because it may be longer than Kubernetes allows.
  const built = buildSimulationResource(
    { ...simulation, name: 'unnamed' },
    {
      matchLabels: resolveGraphSelector(simulation, graphs),
      deployment: { deployment: 'node-services' },
      seed: plan.seed,
    },
  );
  const resource = { ...built, metadata: { ...built.metadata, name: simulation.name } };
  return [...graphs.map((graph) => toGraphResource(graph)), resource]
    .map((object) => stringify(object, { compat: 'yaml-1.1' }))
    .join('---\n');
}
