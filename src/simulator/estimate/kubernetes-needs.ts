import { parseQuantity } from '../../base/schema/index.ts';
import { type DeploymentSpec, resolveNodesPerHost } from '../requests/deployment.ts';
import { ETCD, SECRET } from './costs.ts';
import { estimatePods, type PodResources } from './pods.ts';
import type { GraphSizes, SimulationSizes } from './sizes.ts';

/**
 * The resources that a simulation needs in a cluster. Graphs are simulated one at a time, so these are the needs of the
 * largest graph.
 */
export interface KubernetesNeeds {
  /**
   * The pods that simulate the graph's nodes. These are either host pods, which each hold some of the nodes, or worker
   * pods, which each execute whole runs.
   */
  readonly holders: Pods;
  /** The runner pod, which drives the host pods. null if the simulation uses worker pods, which need no runner. */
  readonly runner: Pods | null;
  /** Number of nodes of the largest graph. */
  readonly nodes: number;
  readonly nodesPerHost: number;
  /** The maximum number of pods at any one time, excluding finished pods. */
  readonly pods: number;
  /** The number of machines, assuming the Kubernetes default of 110 pods per machine. */
  readonly machines: number;
  /** Requests and limits of all pods together, in cores and bytes; a null limit means unlimited. */
  readonly requests: { readonly cpu: number; readonly memory: number };
  readonly limits: { readonly cpu: number | null; readonly memory: number | null };
  /** The number of objects by kind, including finished objects that remain until the Simulation's TTL expires. */
  readonly objects: Readonly<
    Record<'Pod' | 'Job' | 'Service' | 'EndpointSlice' | 'Secret' | 'NetworkPolicy', number>
  >;
  /** The total size in etcd of these objects, the Graphs and the Simulation, in bytes. */
  readonly bytes: number;
  /** Size of the largest Graph resource, in bytes. */
  readonly graphBytes: number;
  /** The size of the Kubernetes Secret that tells the pods what to simulate (their assignment), in bytes. */
  readonly secretBytes: number;
}

export interface Pods {
  readonly count: number;
  /** Quantities per pod, by resource. */
  readonly requests: Readonly<Record<string, string>>;
  readonly limits: Readonly<Record<string, string>>;
}

const PODS_PER_MACHINE = 110;
const ENDPOINTS_PER_SLICE = 100;

export function estimateKubernetesNeeds(
  sizes: SimulationSizes,
  deployment: DeploymentSpec,
): KubernetesNeeds {
  const { graphs } = sizes;
  const largest = findLargestSizes(graphs);
  const { parallelism = 1, pod } = deployment;
  const isLive = sizes.live !== undefined;
  const nodesPerHost = resolveNodesPerHost({ ...deployment, live: isLive }, largest.nodes);
  const estimated = estimatePods(
    largest,
    { ...deployment, nodesPerHost },
    { ...sizes.named, isLive },
  );
  const onHosts = deployment.deployment !== 'memory';
  const count = onHosts ? Math.ceil(largest.nodes / nodesPerHost) : parallelism;
  const holders = { count, ...mergeResources(estimated.host, pod?.resources) };
  const runner = onHosts ? { count: 1, ...estimated.runner } : null;
  const all = runner === null ? [holders] : [holders, runner];
  const pods = all.reduce((sum, { count }) => sum + count, 0);
  const slices = onHosts ? Math.ceil(count / ENDPOINTS_PER_SLICE) : 0;
  // Finished runner pods are kept so that their logs can be read. The objects that those pods depend on are kept too.
  const runners = onHosts ? graphs.length : 1;
  const objects = {
    Pod: pods + runners - 1,
    Job: all.length + runners - 1,
    Service: onHosts ? 1 : 0,
    EndpointSlice: slices,
    Secret: runners,
    NetworkPolicy: runners,
  };
  const secretBytes =
    SECRET.assignment + graphs.reduce((sum, { name }) => sum + SECRET.graph + name.length, 0);
  return {
    holders,
    runner,
    nodes: largest.nodes,
    nodesPerHost,
    pods,
    machines: Math.ceil(pods / PODS_PER_MACHINE),
    requests: {
      cpu: total(all, 'requests', 'cpu') ?? 0,
      memory: total(all, 'requests', 'memory') ?? 0,
    },
    limits: { cpu: total(all, 'limits', 'cpu'), memory: total(all, 'limits', 'memory') },
    objects,
    bytes:
      objects.Pod * (ETCD.pod + ETCD.podEvents) +
      objects.Job * ETCD.job +
      objects.Service * ETCD.service +
      (onHosts ? count * ETCD.endpoint : 0) +
      objects.NetworkPolicy * ETCD.networkPolicy +
      objects.Secret * secretBytes +
      ETCD.simulation +
      graphs.reduce((sum, { resourceBytes }) => sum + resourceBytes, 0),
    graphBytes: Math.max(...graphs.map(({ resourceBytes }) => resourceBytes)),
    secretBytes,
  };
}

/**
 * Returns an upper bound on the graphs' sizes: a copy of the entry with the most nodes, with `edges` set to the largest
 * edge count of any graph.
 */
export function findLargestSizes(graphs: readonly GraphSizes[]): GraphSizes {
  const nodes = Math.max(...graphs.map((graph) => graph.nodes));
  const edges = Math.max(...graphs.map((graph) => graph.edges));
  return { ...graphs.find((graph) => graph.nodes === nodes)!, edges };
}

/**
 * Merges the estimated resources with the resources that a Simulation specifies. If the Simulation sets either a
 * request or a limit for a resource, both estimates for that resource (request and limit) are ignored. As in
 * Kubernetes, a missing request defaults to the limit.
 */
function mergeResources(
  ours: PodResources,
  { requests = {}, limits = {} }: NonNullable<DeploymentSpec['pod']>['resources'] = {},
): Pick<Pods, 'requests' | 'limits'> {
  const specified = { ...requests, ...limits };
  const omitSpecified = (figures: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(figures).filter(([name]) => !Object.hasOwn(specified, name)));
  return {
    requests: { ...omitSpecified(ours.requests), ...limits, ...requests },
    limits: { ...omitSpecified(ours.limits), ...limits },
  };
}

/** Sums a request or limit over all pods. Returns null if any pod does not specify it. */
function total(all: readonly Pods[], which: 'requests' | 'limits', name: string): number | null {
  let sum = 0;
  for (const { count, [which]: figures } of all) {
    if (figures[name] === undefined) return null;
    sum += count * (parseQuantity(figures[name]) ?? 0);
  }
  return sum;
}
