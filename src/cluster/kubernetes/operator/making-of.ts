import {
  hostResources,
  runnerResources,
  workerResources,
} from '../../../simulation/estimate/index.ts';
import type { AcceptedStatus } from './decide/index.ts';
import { type AcceptedGraph, edgesOf, type Making, onHosts, podsOf } from './objects/index.ts';
import type { SeenSimulation } from './observation.ts';
import type { OperatorSettings } from './settings.ts';

/** Collects the input for the objects of a graph. Returns null if the spec is invalid. */
export function makingOf(
  { name, namespace, uid, kueue, asked }: SeenSimulation,
  status: AcceptedStatus,
  graph: number,
  settings: OperatorSettings,
): Making | null {
  if (typeof asked === 'string') return null;
  const { spec, deployment } = asked;
  const { seed, startTime, accepted } = status;
  const played = onHosts(deployment) ? [accepted[graph]] : accepted;
  const size = largest(played);
  const { image, pullPolicy, pullSecrets, results, storageSecret, environment } = settings;
  return {
    simulation: { name, namespace, uid },
    kueue,
    spec: { ...spec, seed },
    deployment,
    graphs: accepted,
    graph,
    startTime,
    resources: onHosts(deployment)
      ? hostResources(size, deployment.nodesPerHost)
      : workerResources(size),
    runnerResources: runnerResources(size, podsOf(deployment, size.nodes)),
    image,
    pullPolicy,
    pullSecrets,
    results,
    storageSecret,
    environment,
  };
}

function largest(graphs: readonly AcceptedGraph[]): { nodes: number; edges: number } {
  let nodes = 0;
  let edges = 0;
  for (const graph of graphs) {
    nodes = Math.max(nodes, graph.nodes);
    edges = Math.max(edges, edgesOf(graph));
  }
  return { nodes, edges };
}
