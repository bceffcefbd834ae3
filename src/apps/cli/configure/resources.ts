/** The YAML resources of `gossip configure`. */
import { formatYaml } from '../../../base/text/yaml.ts';
import { toGraphResource } from '../../../graph/formats/index.ts';
import { configMapName } from '../../../kubernetes/submit/code-files.ts';
import { buildGraph, labeledGraphs } from '../../../kubernetes/submit/graphs.ts';
import {
  buildSimulationResource,
  resolveGraphSelector,
} from '../../../kubernetes/submit/resources.ts';
import {
  prepareSubmission,
  type SubmissionOptions,
} from '../../../kubernetes/submit/submission.ts';
import type { PlannedSimulation } from '../../../simulator/plan/index.ts';
import { notice } from '../terminal/print.ts';

/** Kubernetes' limit on an object's annotations, in one of which `kubectl apply` keeps a copy of the object. */
const MAX_ANNOTATION_BYTES = 256 * 1024;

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
  return formatDocuments([...graphs.map((graph) => toGraphResource(graph)), resource]);
}

/**
 * Returns a YAML file with what `gossip run --on kubernetes` would create: the Graph, a ConfigMap with any custom
 * strategy, and the Simulation.
 *
 * @throws GossipError `input` if a cluster cannot take one of them
 */
export function formatClusterResources(
  planned: PlannedSimulation,
  options: SubmissionOptions,
): string {
  const { name, seed } = planned.plan;
  const submission = prepareSubmission(planned, options, seed);
  const configMaps = submission.code.map((files) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: configMapName(name, files) },
    data: files.data,
  }));
  return formatForKubectl([
    ...labeledGraphs([submission]).map(buildGraph),
    ...configMaps,
    submission.resource,
  ]);
}

/** Returns a YAML file with objects for `kubectl apply`, and warns if that command may refuse their size. */
export function formatForKubectl(objects: readonly object[]): string {
  // The copy also has the namespace, and a few more characters are escaped in it.
  if (
    objects.some((object) => Buffer.byteLength(JSON.stringify(object)) > 0.9 * MAX_ANNOTATION_BYTES)
  )
    notice(
      'these resources may be too large for a plain kubectl apply: use kubectl apply --server-side',
    );
  return formatDocuments(objects);
}

function formatDocuments(objects: readonly object[]): string {
  return objects.map(formatYaml).join('---\n');
}
