import { GossipError } from '../../../base/errors/index.ts';
import {
  connectKubernetes,
  listMachines,
  listQuotas,
  openCluster,
} from '../../../kubernetes/api/index.ts';
import type { Limits } from '../../../simulator/estimate/index.ts';
import type { KubernetesFlags } from '../flags/on-kubernetes-flags.ts';

export interface KubernetesCapacity {
  readonly limits: Pick<Limits, 'quotas' | 'cluster'>;
  /** The sentences to print if a simulation fits these limits. */
  readonly fits: string;
}

/**
 * Request options to use if neither --context nor --namespace was given: no retries, and a timeout of `deadline`
 * milliseconds.
 */
const SINGLE_ATTEMPT = { patience: 0, deadline: 5000 };

/**
 * Reads the ResourceQuotas of a namespace and the machines of its cluster. Uses the same cluster as kubectl.
 *
 * @throws GossipError if the cluster does not respond and --context or --namespace was given
 */
export async function readKubernetesCapacity(flags: KubernetesFlags): Promise<KubernetesCapacity> {
  const isNamed = flags.namespace !== undefined || flags.context !== undefined;
  try {
    return await queryCapacity(flags, isNamed ? {} : SINGLE_ATTEMPT);
  } catch (error) {
    if (isNamed || !(error instanceof GossipError)) throw error;
    const fits = `No cluster responded, so it is unknown whether the simulation fits: ${error.message}.`;
    return { limits: {}, fits };
  }
}

async function queryCapacity(
  { namespace, context }: KubernetesFlags,
  options: Partial<typeof SINGLE_ATTEMPT>,
): Promise<KubernetesCapacity> {
  const connection = await connectKubernetes(process.env, context);
  const cluster = openCluster(connection, { fieldManager: 'gossip-plan' });
  try {
    const where = namespace ?? cluster.namespace;
    const quotas = await listQuotas(cluster, where, options);
    const machines = await listMachines(cluster, options);
    // An empty list of quotas can also mean that the namespace does not exist. Do not check whether it exists, because
    // that would require permission to list namespaces.
    const inQuotas =
      quotas.length === 0
        ? `The namespace ${where} has no quota.`
        : `The simulation fits the quotas of the namespace ${where}.`;
    const onMachines =
      machines === null
        ? "The cluster's machines were not checked, because you lack permission to list Kubernetes nodes, or the cluster has no machines yet."
        : "The simulation fits on the cluster's machines, provided that nothing else runs on them.";
    const limits = { quotas, ...(machines !== null && { cluster: machines }) };
    return { limits, fits: `${inQuotas} ${onMachines}` };
  } finally {
    cluster.close();
  }
}
