import type { PodResources } from '../../../simulator/estimate/index.ts';
import type { Assignment } from '../../../simulator/manifests/assignment.ts';
import type { SimulationSpec } from '../../../simulator/model/settings.ts';
import { hasNodeServices, resolveNodesPerHost } from '../../../simulator/requests/deployment.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import type { Metadata } from '../../api/index.ts';
import {
  createObjectNames,
  DEPLOYMENT_ANNOTATION,
  LABELS,
  MANAGER,
  nodeServicePorts,
  type PodPorts,
  REDRAW_ANNOTATION,
  SEED_ANNOTATION,
  START_ANNOTATION,
  simulationLabel,
} from '../names.ts';
import type { OperatorSettings } from '../settings.ts';
import { type AcceptedStatus, type SimulationStatus, withAcceptedKind } from '../status.ts';

/** A graph of a Simulation, as it was when the Simulation was accepted. */
export type AcceptedGraph = NonNullable<SimulationStatus['accepted']>[number];

/**
 * The number of edges per node to assume for a graph that is kept in the storage. The operator does not read such
 * graphs.
 */
const ASSUMED_EDGES_PER_NODE = 10;

/**
 * Returns the number of edges of a graph. If the operator has not read the graph, the number is estimated from the node
 * count.
 */
export function estimateEdgeCount({
  nodes,
  edges = nodes * ASSUMED_EDGES_PER_NODE,
}: AcceptedGraph): number {
  return edges;
}

/**
 * The input from which the Kubernetes objects for one graph of a Simulation are built. The same input always yields the
 * same objects.
 */
export interface Blueprint
  extends Omit<OperatorSettings, 'installedAt' | 'simulationsAtOnce' | 'maxHosts'> {
  readonly simulation: { readonly name: string; readonly namespace: string; readonly uid: string };
  /** Labels for Kueue. If they name a queue, the Job of hosts or workers is suspended until Kueue admits it. */
  readonly kueue: Readonly<Record<string, string>>;
  readonly tableFiles?: Assignment['tableFiles'];
  readonly spec: SimulationSpec & { readonly seed: number };
  readonly hasDefaultRedraw?: Assignment['hasDefaultRedraw'];
  readonly deployment: DeploymentSpec;
  /** All graphs, in the order in which they are run. */
  readonly graphs: readonly AcceptedGraph[];
  /** Index of the current graph. Always 0 with `deployment: memory`, because workers run all graphs. */
  readonly graph: number;
  /** When the Simulation was accepted (ISO 8601). */
  readonly startTime: string;
  /** Resources of each host, or of each worker. */
  readonly resources: PodResources;
  readonly runnerResources: PodResources;
}

const DEFAULT_START_DEADLINE_SECONDS = 600;

/** Returns the names of a blueprint's objects. */
export function namesFor({ simulation, graph }: Blueprint) {
  return createObjectNames(simulation, graph);
}

/** Whether the nodes run on hosts or node services. Otherwise, workers simulate whole runs in memory. */
export function onHosts({ deployment }: Pick<DeploymentSpec, 'deployment'>): boolean {
  return deployment !== 'memory';
}

/**
 * Returns a Simulation's effective deployment settings. For a live Simulation, the default of `nodesPerHost` depends on
 * the size of its largest graph.
 */
export function resolveDeployment(
  requested: Pick<Blueprint, 'deployment'> & { readonly spec: SimulationSpec },
  status: Pick<AcceptedStatus, 'accepted' | 'deployment'>,
): DeploymentSpec {
  const { live } = requested.spec;
  const deployment = withAcceptedKind(requested.deployment, status);
  if (!live) return deployment;
  const maxNodes = Math.max(...status.accepted.map(({ nodes }) => nodes));
  return { ...deployment, nodesPerHost: resolveNodesPerHost({ ...deployment, live }, maxNodes) };
}

/** Returns the number of pods in the Job of hosts or workers. */
export function countPods(deployment: DeploymentSpec, nodes: number): number {
  if (!onHosts(deployment)) return deployment.parallelism ?? 1;
  return Math.ceil(nodes / (deployment.nodesPerHost ?? 1));
}

/** Returns the first ports of a pod with nodes, and how many of each kind it has. */
export function listPodPorts(
  deployment: DeploymentSpec,
  nodes: number,
): PodPorts & { readonly count: number } {
  const servers = hasNodeServices(deployment) ? (deployment.nodesPerHost ?? 1) : 1;
  return { ...nodeServicePorts(servers), count: Math.min(servers, nodes) };
}

/** Returns how long pods may take to start, in seconds. */
export function startDeadlineOf({
  startDeadlineSeconds = DEFAULT_START_DEADLINE_SECONDS,
}: DeploymentSpec): number {
  return startDeadlineSeconds;
}

/** The component that a pod runs. Node services take the place of hosts, and have their labels. */
export type Component = 'host' | 'runner' | 'worker';

/** Returns the labels that are set on every Kubernetes object created for one graph of a Simulation. */
export function createLabels({ simulation, graph }: Blueprint): Record<string, string> {
  return {
    [LABELS.name]: 'gossip',
    [LABELS.managedBy]: MANAGER,
    [LABELS.simulation]: simulationLabel(simulation.name),
    [LABELS.graph]: String(graph),
  };
}

/** Returns the labels by which Services and NetworkPolicies select the pods of a component. */
export function podLabels(blueprint: Blueprint, component: Component): Record<string, string> {
  return { ...createLabels(blueprint), [LABELS.component]: component };
}

/** Returns the metadata for an object that the Simulation owns, so that the object is deleted with the Simulation. */
export function ownedMetadata(blueprint: Blueprint, name: string): Metadata {
  const { simulation } = blueprint;
  return {
    name,
    namespace: simulation.namespace,
    labels: createLabels(blueprint),
    ownerReferences: [
      {
        apiVersion: 'gossip.io/v1',
        kind: 'Simulation',
        name: simulation.name,
        uid: simulation.uid,
        controller: true,
      },
    ],
  };
}

/** Returns the metadata for a Job, including annotations with the Simulation's seed, start time, `redraw` and kind of pods. */
export function jobMetadata(blueprint: Blueprint, name: string): Metadata {
  const metadata = ownedMetadata(blueprint, name);
  return {
    ...metadata,
    labels: { ...blueprint.kueue, ...metadata.labels },
    annotations: {
      [SEED_ANNOTATION]: String(blueprint.spec.seed),
      [START_ANNOTATION]: blueprint.startTime,
      [REDRAW_ANNOTATION]: blueprint.hasDefaultRedraw ? 'run' : blueprint.spec.redraw,
      [DEPLOYMENT_ANNOTATION]: blueprint.deployment.deployment ?? 'hosts',
    },
  };
}
