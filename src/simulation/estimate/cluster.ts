import { quantityOf } from '../../base/schema/index.ts';
import { type DeploymentSpec, nodesPerHostOf } from '../plan/deployment.ts';
import { ETCD, SECRET } from './costs.ts';
import {
  hostResources,
  liveResources,
  type PodResources,
  runnerResources,
  workerResources,
} from './pods.ts';
import type { GraphSizes, SimulationSizes } from './sizes.ts';

/**
 * The needs of a simulation in a cluster. Graphs are played one after the other, so these are the needs of the largest
 * one.
 */
export interface ClusterNeeds {
  /** Host pods, or worker pods that play whole runs. */
  readonly holders: Pods;
  /** The runner pod, or null for workers, which need none. */
  readonly runner: Pods | null;
  /** Number of nodes of the largest graph. */
  readonly nodes: number;
  /** Number of nodes in each host pod. */
  readonly nodesPerHost: number;
  /** Maximum number of concurrent pods, without finished ones. */
  readonly pods: number;
  /** Number of machines, with 110 pods each as by default on Kubernetes. */
  readonly machines: number;
  /** Requests and limits of all pods together, in cores and bytes; a null limit means unlimited. */
  readonly requests: { readonly cpu: number; readonly memory: number };
  readonly limits: { readonly cpu: number | null; readonly memory: number | null };
  /** Number of objects by kind, including finished ones that remain until the Simulation's time to live ends. */
  readonly objects: Readonly<
    Record<'Pod' | 'Job' | 'Service' | 'EndpointSlice' | 'Secret' | 'NetworkPolicy', number>
  >;
  /** Size of these objects, the Graphs and the Simulation in etcd, in bytes. */
  readonly bytes: number;
  /** Size of the largest Graph resource, in bytes. */
  readonly graphBytes: number;
  /** Size of the Secret with the assignment, in bytes. */
  readonly secretBytes: number;
}

/** A number of equal pods. */
export interface Pods {
  readonly count: number;
  /** Quantities per pod, by resource. */
  readonly requests: Readonly<Record<string, string>>;
  readonly limits: Readonly<Record<string, string>>;
}

const PODS_A_MACHINE = 110;
const ENDPOINTS_A_SLICE = 100;

/** Estimates the needs of a simulation in a cluster. */
export function clusterNeeds(sizes: SimulationSizes, deployment: DeploymentSpec): ClusterNeeds {
  const { graphs } = sizes;
  const largest = largestOf(graphs);
  const { parallelism = 1, pod } = deployment;
  const isLive = sizes.live !== undefined;
  const nodesPerHost = nodesPerHostOf({ ...deployment, live: isLive }, largest.nodes);
  const live = isLive ? liveResources(largest, nodesPerHost, sizes.named?.views) : undefined;
  const onHosts = deployment.deployment !== 'memory';
  const count = onHosts ? Math.ceil(largest.nodes / nodesPerHost) : parallelism;
  const own = onHosts
    ? (live?.host ?? hostResources(largest, nodesPerHost))
    : workerResources(largest, sizes.named?.keepsObjects, sizes.named?.views);
  const holders = { count, ...merged(own, pod?.resources) };
  const runner = onHosts
    ? { count: 1, ...(live?.runner ?? runnerResources(largest, count)) }
    : null;
  const all = runner === null ? [holders] : [holders, runner];
  const pods = all.reduce((sum, { count }) => sum + count, 0);
  const slices = onHosts ? Math.ceil(count / ENDPOINTS_A_SLICE) : 0;
  // Finished runners remain for their logs, together with the objects that they need.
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
    machines: Math.ceil(pods / PODS_A_MACHINE),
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

/** Returns the graph with the most nodes, with the largest number of edges of all graphs. */
export function largestOf(graphs: readonly GraphSizes[]): GraphSizes {
  const nodes = Math.max(...graphs.map((graph) => graph.nodes));
  const edges = Math.max(...graphs.map((graph) => graph.edges));
  return { ...graphs.find((graph) => graph.nodes === nodes)!, edges };
}

/**
 * Merges our estimates with the resources of a Simulation. If it sets a request or a limit for a resource, both of our
 * figures for it are dropped. A limit without a request is also the request, as on Kubernetes.
 */
function merged(
  ours: PodResources,
  { requests = {}, limits = {} }: NonNullable<DeploymentSpec['pod']>['resources'] = {},
): Pick<Pods, 'requests' | 'limits'> {
  const said = { ...requests, ...limits };
  const unsaid = (figures: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(figures).filter(([name]) => !Object.hasOwn(said, name)));
  return {
    requests: { ...unsaid(ours.requests), ...limits, ...requests },
    limits: { ...unsaid(ours.limits), ...limits },
  };
}

/** Returns the sum over all pods, or null if one of them has no such figure. */
function total(all: readonly Pods[], which: 'requests' | 'limits', name: string): number | null {
  let sum = 0;
  for (const { count, [which]: figures } of all) {
    if (figures[name] === undefined) return null;
    sum += count * (quantityOf(figures[name]) ?? 0);
  }
  return sum;
}
