import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import type { NetworkPolicy, Service } from '../../api/index.ts';
import { PROGRESS_PORT, VARIABLES_TLS_PORT } from '../names.ts';
import {
  type Blueprint,
  createLabels,
  listPodPorts,
  namesFor,
  onHosts,
  ownedMetadata,
  podLabels,
} from './blueprint.ts';
import { isEncrypted } from './secret.ts';

/** The ports of DNS servers, which are 5353 with OpenShift and 8053 with Gardener. Long answers come over TCP. */
export const DNS_PORTS = ['UDP', 'TCP'].flatMap((protocol) =>
  [53, 5353, 8053].map((port) => ({ protocol, port })),
);

/**
 * Returns the headless Service through which the runner finds hosts, at `<job>-<index>.<service>`. These names resolve
 * even before a host is ready. Node services also find each other and their runner through it.
 */
export function hostsService(blueprint: Blueprint): Service {
  const { port, peerPort } = listPodPorts(
    blueprint.deployment,
    blueprint.graphs[blueprint.graph].nodes,
  );
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: ownedMetadata(blueprint, namesFor(blueprint).hosts),
    spec: {
      clusterIP: 'None',
      publishNotReadyAddresses: true,
      selector: hasNodeServices(blueprint.deployment)
        ? createLabels(blueprint)
        : podLabels(blueprint, 'host'),
      ports: [
        { name: 'grpc', port },
        { name: 'peers', port: peerPort },
      ],
    },
  };
}

/**
 * Returns the NetworkPolicy for the pods that run a graph. A host accepts connections only from the runner and from
 * other hosts, and can connect only to other hosts. This policy allows no connections to workers. Separate policies let
 * the operator poll progress, and let runners and workers open outgoing connections.
 *
 * Node services may also look up names, and get their variables from the runner.
 *
 * This policy must be created before the Secret, because it is the Secret's owner.
 */
export function networkPolicy(blueprint: Blueprint): NetworkPolicy {
  const pods = (component: 'host' | 'runner') => [
    { podSelector: { matchLabels: podLabels(blueprint, component) } },
  ];
  const range = (port: number, count = 1) => [
    { protocol: 'TCP', port, ...(count > 1 && { endPort: port + count - 1 }) },
  ];
  const { port, peerPort, count } = listPodPorts(
    blueprint.deployment,
    blueprint.graphs[blueprint.graph].nodes,
  );
  const hosts = onHosts(blueprint.deployment);
  const nodes = hasNodeServices(blueprint.deployment);
  const variablesPort = isEncrypted(blueprint) ? VARIABLES_TLS_PORT : PROGRESS_PORT;
  const egress = [
    { to: pods('host'), ports: range(peerPort, count) },
    // Hosts get IP addresses from the runner, so they need no DNS.
    ...(nodes ? [{ to: pods('runner'), ports: range(variablesPort) }, { ports: DNS_PORTS }] : []),
  ];
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: ownedMetadata(blueprint, namesFor(blueprint).hosts),
    spec: {
      podSelector: { matchLabels: podLabels(blueprint, hosts ? 'host' : 'worker') },
      policyTypes: hosts ? ['Ingress', 'Egress'] : ['Ingress'],
      ingress: hosts
        ? [
            { from: pods('runner'), ports: range(port, count) },
            { from: pods('host'), ports: range(peerPort, count) },
          ]
        : [],
      ...(hosts && { egress }),
    },
  };
}
