import type {
  CoreV1Event,
  V1ConfigMap,
  V1Deployment,
  V1Job,
  V1Lease,
  V1Namespace,
  V1NetworkPolicy,
  V1Node,
  V1ObjectMeta,
  V1Pod,
  V1ResourceQuota,
  V1Secret,
  V1Service,
} from '@kubernetes/client-node';

/**
 * Converts a type from the client library to its JSON form: dates become strings, and fields named after JavaScript's
 * reserved words lose their underscore prefix.
 */
export type Json<T> = T extends Date
  ? string
  : T extends readonly (infer Item)[]
    ? Json<Item>[]
    : T extends object
      ? { [Key in keyof T as Key extends `_${infer Name}` ? Name : Key]: Json<T[Key]> }
      : T;

/** The fields that all Kubernetes objects have. */
export interface KubernetesObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: Metadata;
}

export type Metadata = Json<V1ObjectMeta>;

/**
 * Describes a kind of Kubernetes object, such as Job. It holds everything needed to build the kind's URLs, so no API
 * discovery requests are necessary.
 */
export interface Kind<T extends KubernetesObject = KubernetesObject> {
  /** The API version, such as `v1` or `batch/v1`. */
  readonly apiVersion: string;
  /** The name of the kind, such as `Job`. */
  readonly kind: string;
  /** The plural in URLs, such as `jobs`. */
  readonly plural: string;
  readonly namespaced: boolean;
  /** A phantom field that carries the type of the objects for the compiler. It is never set. */
  readonly shape?: T;
}

export type ConfigMap = Json<V1ConfigMap>;
type Deployment = Json<V1Deployment>;
export type Event = Json<CoreV1Event>;
export type Job = Json<V1Job>;
export type Lease = Json<V1Lease>;
export type Namespace = Json<V1Namespace>;
export type NetworkPolicy = Json<V1NetworkPolicy>;
type ClusterNode = Json<V1Node>;
export type Pod = Json<V1Pod>;
type ResourceQuota = Json<V1ResourceQuota>;
export type Secret = Json<V1Secret>;
export type Service = Json<V1Service>;

/** A Simulation from the API server, not yet parsed. */
export interface RawSimulation extends KubernetesObject {
  readonly spec?: unknown;
  readonly status?: unknown;
}

/** A Graph from the API server, not yet parsed. */
export interface RawGraph extends KubernetesObject {
  readonly spec?: unknown;
}

export const CONFIG_MAP = defineKind<ConfigMap>('v1', 'ConfigMap', 'configmaps');
export const EVENT = defineKind<Event>('v1', 'Event', 'events');
export const POD = defineKind<Pod>('v1', 'Pod', 'pods');
export const RESOURCE_QUOTA = defineKind<ResourceQuota>('v1', 'ResourceQuota', 'resourcequotas');
export const SECRET = defineKind<Secret>('v1', 'Secret', 'secrets');
export const SERVICE = defineKind<Service>('v1', 'Service', 'services');
export const NAMESPACE = defineKind<Namespace>('v1', 'Namespace', 'namespaces', {
  namespaced: false,
});
export const CLUSTER_NODE = defineKind<ClusterNode>('v1', 'Node', 'nodes', { namespaced: false });
export const DEPLOYMENT = defineKind<Deployment>('apps/v1', 'Deployment', 'deployments');
export const JOB = defineKind<Job>('batch/v1', 'Job', 'jobs');
export const LEASE = defineKind<Lease>('coordination.k8s.io/v1', 'Lease', 'leases');
export const NETWORK_POLICY = defineKind<NetworkPolicy>(
  'networking.k8s.io/v1',
  'NetworkPolicy',
  'networkpolicies',
);
export const GRAPH = defineKind<RawGraph>('gossip.io/v1', 'Graph', 'graphs');
export const SIMULATION = defineKind<RawSimulation>('gossip.io/v1', 'Simulation', 'simulations');

function defineKind<T extends KubernetesObject>(
  apiVersion: string,
  kind: string,
  plural: string,
  { namespaced = true } = {},
): Kind<T> {
  return { apiVersion, kind, plural, namespaced };
}
