import type { KubeClient, RequestOptions } from './client.ts';
import { CLUSTER_NODE, RESOURCE_QUOTA } from './kinds.ts';
import { KubernetesError } from './kubernetes-error.ts';

const FORBIDDEN = 403;

/**
 * Lists the ResourceQuotas of a namespace, with their limits (`hard`) and whether they apply only to a subset of pods
 * (`scoped`).
 */
export async function listQuotas(cluster: KubeClient, namespace: string, options?: RequestOptions) {
  const { items } = await cluster.list(RESOURCE_QUOTA, namespace, options);
  return items.map(({ metadata, spec = {} }) => ({
    name: metadata?.name ?? '',
    hard: spec.hard ?? {},
    scoped: spec.scopes !== undefined || spec.scopeSelector !== undefined,
  }));
}

/**
 * Lists the machines (Kubernetes nodes) of a cluster, with the fields that the scheduler uses.
 *
 * Returns null if the capacity is unknown: either the user may not list machines, or there are none yet, in which case
 * an autoscaler will add machines for the pods.
 */
export async function listMachines(cluster: KubeClient, options?: RequestOptions) {
  try {
    const { items } = await cluster.list(CLUSTER_NODE, null, options);
    if (items.length === 0) return null;
    return items.map(({ metadata, spec, status }) => ({
      labels: metadata?.labels ?? {},
      taints: spec?.taints ?? [],
      allocatable: status?.allocatable ?? {},
    }));
  } catch (error) {
    if (error instanceof KubernetesError && error.status === FORBIDDEN) return null;
    throw error;
  }
}
