import { kubectl, NAMESPACE } from './kubectl.ts';

const NAME = 'gossip-room';

/** Allows the operator to list machines during an action, like the optional ClusterRole. */
export async function withMachinesRead<T>(action: () => Promise<T>): Promise<T> {
  const account = `--serviceaccount=${NAMESPACE}:gossip-operator`;
  kubectl(['create', 'clusterrole', NAME, '--verb=list', '--resource=nodes']);
  try {
    kubectl(['create', 'clusterrolebinding', NAME, `--clusterrole=${NAME}`, account]);
    return await action();
  } finally {
    kubectl(['delete', 'clusterrolebinding,clusterrole', NAME, '--ignore-not-found']);
  }
}
