import type { NetworkPolicy } from '../../api/index.ts';
import { HOST_PORT, PEER_PORT } from './hosts-job.ts';
import { ownedMetadata, podLabels } from './labels.ts';
import { type Making, namesFor, onHosts } from './making.ts';

/**
 * Returns the NetworkPolicy of a graph. Only the runner and other hosts can connect to hosts, and hosts can connect only to
 * each other. Nothing can connect to workers. Other policies allow polls of the progress, and connections from runners and
 * workers. This policy is created first, because it owns the Secret.
 */
export function networkPolicy(making: Making): NetworkPolicy {
  const pods = (component: 'host' | 'runner') => [
    { podSelector: { matchLabels: podLabels(making, component) } },
  ];
  const port = (number: number) => [{ protocol: 'TCP', port: number }];
  const hosts = onHosts(making.deployment);
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: ownedMetadata(making, namesFor(making).hosts),
    spec: {
      podSelector: { matchLabels: podLabels(making, hosts ? 'host' : 'worker') },
      policyTypes: hosts ? ['Ingress', 'Egress'] : ['Ingress'],
      ingress: hosts
        ? [
            { from: pods('runner'), ports: port(HOST_PORT) },
            { from: pods('host'), ports: port(PEER_PORT) },
          ]
        : [],
      // Hosts get IP addresses from the runner, so they need no DNS.
      ...(hosts && { egress: [{ to: pods('host'), ports: port(PEER_PORT) }] }),
    },
  };
}
