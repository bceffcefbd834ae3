/** All objects of a cluster whose nodes take their own turns. */
import type { NetworkPolicy, Service } from '../api/index.ts';
import { HOST_PORT, PEER_PORT } from '../operator/names.ts';
import { DNS_PORTS } from '../operator/objects/network.ts';
import { createLabels, nameConfigMap, namePeerService, type StandaloneCluster } from './cluster.ts';
import { buildStatefulSetSpec } from './stateful-set.ts';

/** Returns the objects of a cluster, apart from its Secrets. */
export function buildClusterObjects(cluster: StandaloneCluster): object[] {
  const { name, namespace, files } = cluster;
  const labels = createLabels(name);
  const build = (apiVersion: string, kind: string, fields: object, objectName = name): object => ({
    apiVersion,
    kind,
    metadata: { name: objectName, namespace, labels },
    ...fields,
  });
  const clients: Service['spec'] = { selector: labels, ports: [{ name: 'grpc', port: HOST_PORT }] };
  const peers: Service['spec'] = {
    clusterIP: 'None',
    // A node becomes ready by reaching the others.
    publishNotReadyAddresses: true,
    selector: labels,
    ports: [{ name: 'peers', port: PEER_PORT }],
  };
  const budget = {
    selector: { matchLabels: labels },
    maxUnavailable: 1,
    // Otherwise, pods that cannot become ready would block the drain of their machines.
    unhealthyPodEvictionPolicy: 'AlwaysAllow',
  };
  // The StatefulSet is last, so that its pods find all the rest.
  return [
    ...Object.entries(files).map(([kind, data]) =>
      build('v1', 'ConfigMap', { data }, nameConfigMap(name, kind)),
    ),
    build('v1', 'Service', { spec: clients }),
    build('v1', 'Service', { spec: peers }, namePeerService(name)),
    build('networking.k8s.io/v1', 'NetworkPolicy', { spec: buildPolicySpec(labels) }),
    build('policy/v1', 'PodDisruptionBudget', { spec: budget }),
    build('apps/v1', 'StatefulSet', { spec: buildStatefulSetSpec(cluster) }),
  ];
}

/** Clients must be in the same namespace. Probes need no rule, because a pod's own machine may always reach it. */
function buildPolicySpec(matchLabels: Record<string, string>): NetworkPolicy['spec'] {
  const nodes = { podSelector: { matchLabels } };
  const peerPorts = [{ protocol: 'TCP', port: PEER_PORT }];
  return {
    ...nodes,
    policyTypes: ['Ingress', 'Egress'],
    ingress: [
      { from: [nodes], ports: peerPorts },
      { from: [{ podSelector: {} }], ports: [{ protocol: 'TCP', port: HOST_PORT }] },
    ],
    egress: [{ to: [nodes], ports: peerPorts }, { ports: DNS_PORTS }],
  };
}
