import type { GraphSource } from '../../graph/index.ts';
import { withStatedMeaning } from '../../simulator/networks/latency/edges.ts';
import type { PlannedSimulation } from '../../simulator/plan/index.ts';
import { deploymentFor } from '../../simulator/requests/deployment.ts';
import type { DeploymentSpec } from '../../simulator/requests/index.ts';
import type { RawSimulation } from '../api/index.ts';
import {
  type CodeField,
  type CodeFiles,
  configMapName,
  readCodeFiles,
  rejectUnsentImports,
} from './code-files.ts';
import { resolveModuleFields, usesModule } from './module.ts';
import { buildSimulationResource, resolveGraphSelector } from './resources.ts';

/** What a command adds to its simulations. */
export interface SubmissionOptions {
  /** Deployment fields from flags, which override those of the Simulations. */
  readonly deployment: DeploymentSpec;
  /** Folders with custom strategies. */
  readonly strategies: readonly string[];
  /** Folders with custom protocols. */
  readonly protocols: readonly string[];
}

/** What a cluster needs to run one simulation. */
export interface Submission {
  readonly resource: RawSimulation;
  readonly deployment: DeploymentSpec;
  readonly graphs: readonly GraphSource[];
  /** The labels by which the Simulation selects these graphs. */
  readonly matchLabels: Readonly<Record<string, string>>;
  /** The contents of the ConfigMaps that must be created with it. */
  readonly code: readonly CodeFiles[];
}

/**
 * Prepares a simulation for a cluster, without contacting one.
 *
 * @param seed for a simulation that has none; with null, the operator picks it
 * @throws GossipError `input` if a cluster cannot take the Simulation or its code
 */
export function prepareSubmission(
  planned: PlannedSimulation,
  options: SubmissionOptions,
  seed: number | null,
): Submission {
  const { simulation, plan, drawn } = planned;
  // Submit the graphs with their nodes in the original order, because the code in the cluster reorders the nodes
  // itself. With `spec.nodes` there is no graph to submit, because the graph is generated in the cluster.
  const graphs = plan.spec.nodes ? [] : plan.graphs.map(({ given }) => given);
  const matchLabels = resolveGraphSelector(simulation, graphs);
  const code = neededCode(planned).map((field) => {
    rejectUnsentImports(field, field === 'strategies' ? plan.algorithm : plan.protocol);
    return readCodeFiles(field, options[field]);
  });
  const deployment = deploymentFor(plan.spec, {
    ...simulation.deployment,
    ...resolveModuleFields(planned),
    ...Object.fromEntries(code.map((files) => [files.field, configMapName(plan.name, files)])),
    ...options.deployment,
  });
  const spec = graphs.reduce(
    (stated, graph) => withStatedMeaning(stated, plan.spec, graph),
    simulation.spec,
  );
  const resource = buildSimulationResource(
    { ...simulation, spec },
    { matchLabels, deployment, seed: drawn ? seed : null, tableFiles: plan.tableFiles },
  );
  return { resource, deployment, graphs, matchLabels, code };
}

/** Returns the kinds of custom code to upload: those that a simulation uses without naming an existing ConfigMap. */
function neededCode(planned: PlannedSimulation): CodeField[] {
  const { simulation, plan } = planned;
  const used = { strategies: plan.algorithm, protocols: plan.protocol };
  return (['strategies', 'protocols'] as const).filter(
    (field) =>
      used[field].sha256 !== null &&
      simulation.deployment?.[field] === undefined &&
      !(field === 'protocols' && usesModule(planned)),
  );
}
