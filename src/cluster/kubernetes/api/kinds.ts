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
 * Converts a type of the client library to its JSON form. Times are texts, and reserved words of JavaScript have no
 * underscore prefix.
 */
export type Json<T> = T extends Date
  ? string
  : T extends readonly (infer Item)[]
    ? Json<Item>[]
    : T extends object
      ? { [Key in keyof T as Key extends `_${infer Name}` ? Name : Key]: Json<T[Key]> }
      : T;

/** The fields that all objects of the API have. */
export interface KubernetesObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: Metadata;
}

export type Metadata = Json<V1ObjectMeta>;

/** A kind of object, with everything that its URLs consist of. So no discovery requests are necessary. */
export interface Kind<T extends KubernetesObject = KubernetesObject> {
  /** The API version, such as `v1` or `batch/v1`. */
  readonly apiVersion: string;
  /** The name of the kind, such as `Job`. */
  readonly kind: string;
  /** The plural in URLs, such as `jobs`. */
  readonly plural: string;
  readonly namespaced: boolean;
  /** Only for the compiler: the type of the objects. This field is never set. */
  readonly shape?: T;
}

export type ConfigMap = Json<V1ConfigMap>;
export type Deployment = Json<V1Deployment>;
export type Event = Json<CoreV1Event>;
export type Job = Json<V1Job>;
export type Lease = Json<V1Lease>;
export type Namespace = Json<V1Namespace>;
export type NetworkPolicy = Json<V1NetworkPolicy>;
export type ClusterNode = Json<V1Node>;
export type Pod = Json<V1Pod>;
export type ResourceQuota = Json<V1ResourceQuota>;
export type Secret = Json<V1Secret>;
export type Service = Json<V1Service>;

export const CONFIG_MAP: Kind<ConfigMap> = core('ConfigMap', 'configmaps');
export const EVENT: Kind<Event> = core('Event', 'events');
export const POD: Kind<Pod> = core('Pod', 'pods');
export const RESOURCE_QUOTA: Kind<ResourceQuota> = core('ResourceQuota', 'resourcequotas');
export const SECRET: Kind<Secret> = core('Secret', 'secrets');
export const SERVICE: Kind<Service> = core('Service', 'services');
export const NAMESPACE: Kind<Namespace> = { ...core('Namespace', 'namespaces'), namespaced: false };
export const CLUSTER_NODE: Kind<ClusterNode> = { ...core('Node', 'nodes'), namespaced: false };
export const DEPLOYMENT: Kind<Deployment> = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  plural: 'deployments',
  namespaced: true,
};
export const JOB: Kind<Job> = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  plural: 'jobs',
  namespaced: true,
};
export const LEASE: Kind<Lease> = {
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  plural: 'leases',
  namespaced: true,
};
export const NETWORK_POLICY: Kind<NetworkPolicy> = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  plural: 'networkpolicies',
  namespaced: true,
};

function core(kind: string, plural: string): Kind<never> {
  return { apiVersion: 'v1', kind, plural, namespaced: true };
}
