export { listMachines, listQuotas } from './capacity.ts';
export type { ExactKey, KubeClient, ObjectKey, RequestCount } from './client.ts';
export { type ApiConnection, connectKubernetes } from './connection.ts';
export { execute } from './exec.ts';
export {
  CLUSTER_NODE,
  CONFIG_MAP,
  type ConfigMap,
  DEPLOYMENT,
  EVENT,
  type Event,
  GRAPH,
  JOB,
  type Job,
  type Json,
  type Kind,
  type KubernetesObject,
  LEASE,
  type Lease,
  type Metadata,
  NAMESPACE,
  type Namespace,
  NETWORK_POLICY,
  type NetworkPolicy,
  POD,
  type Pod,
  type RawGraph,
  type RawSimulation,
  SECRET,
  SERVICE,
  type Secret,
  type Service,
  SIMULATION,
} from './kinds.ts';
export { KubernetesError } from './kubernetes-error.ts';
export { openCluster } from './open-client.ts';
export { getObjectKey, watchAll } from './watch.ts';
