import type { V1KeyToPath } from '@kubernetes/client-node';
import type { Certificates, Role } from '../../../server/tls/credentials.ts';
import type { Assignment } from '../../../simulator/manifests/index.ts';
import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import type { NetworkPolicy, Secret } from '../../api/index.ts';
import {
  type Blueprint,
  countPods,
  createLabels,
  namesFor,
  onHosts,
  startDeadlineOf,
} from './blueprint.ts';

/** The credentials for connections to hosts. */
export interface HostCredentials {
  readonly token: string;
  /** Null if connections are not encrypted. */
  readonly certificates: Certificates | null;
}

/**
 * Returns the Secret with the hosts' credentials and the runner's assignment. The NetworkPolicy is made the Secret's
 * owner, because the operator is not allowed to delete Secrets. When the operator deletes the policy, Kubernetes
 * garbage-collects the Secret.
 */
export function buildSecret(
  blueprint: Blueprint,
  policy: NetworkPolicy,
  credentials: HostCredentials,
): Secret {
  const { name = '', uid = '' } = policy.metadata ?? {};
  const { token, certificates } = credentials;
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: namesFor(blueprint).secret,
      namespace: blueprint.simulation.namespace,
      labels: createLabels(blueprint),
      ownerReferences: [
        { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', name, uid, controller: true },
      ],
    },
    type: 'Opaque',
    immutable: true,
    stringData: {
      token,
      ...(certificates && credentialData(certificates)),
      'assignment.json': JSON.stringify(buildAssignment(blueprint)),
    },
  };
}

/** Returns the assignment for the runner of a graph, or for each of the workers. */
export function buildAssignment(blueprint: Blueprint): Assignment {
  const { simulation, spec, deployment, graphs, graph, results } = blueprint;
  const names = namesFor(blueprint);
  const play: Assignment['play'] = onHosts(deployment)
    ? {
        on: 'hosts',
        graph,
        hosts: countPods(deployment, graphs[graph].nodes),
        nodesPerHost: deployment.nodesPerHost ?? 1,
        job: names.hosts,
        service: names.hosts,
        startDeadlineSeconds: startDeadlineOf(deployment),
        ...(hasNodeServices(deployment) && {
          nodeServices: {
            isKept: deployment.keep !== undefined && graph === graphs.length - 1,
            nodes: graphs[graph].nodes,
          },
        }),
      }
    : { on: 'memory', workers: countPods(deployment, 0) };
  return {
    simulation,
    spec,
    ...(blueprint.hasDefaultRedraw && { hasDefaultRedraw: true }),
    timestamp: formatManifestTimestamp(blueprint.startTime),
    graphs: graphs.map(({ name, sha256 = null }) => ({ name, sha256 })),
    results,
    play,
    strategies: deployment.strategies !== undefined,
    ...(deployment.moduleSha256 !== undefined && { moduleSha256: deployment.moduleSha256 }),
    ...(blueprint.tableFiles && { tableFiles: blueprint.tableFiles }),
  };
}

/** Converts an ISO 8601 time to the UTC timestamp format of simulation manifests. */
function formatManifestTimestamp(time: string): string {
  return new Date(time).toISOString().slice(0, 19).replace(/[T:]/g, '-');
}

const PARTS = ['cert', 'key', 'ca'] as const;

/** Whether hosts or node services, and their runner, use TLS. */
export function isEncrypted({ deployment }: Pick<Blueprint, 'deployment'>): boolean {
  return onHosts(deployment) && deployment.tls !== false;
}

/** Returns the credentials as entries of a Secret, such as `host-key.pem`. */
function credentialData(certificates: Certificates): Record<string, string> {
  const roles = Object.entries(certificates);
  return Object.fromEntries(
    roles.flatMap(([role, credentials]) =>
      PARTS.map((part) => [`${role}-${part}.pem`, credentials[part]]),
    ),
  );
}

/**
 * Returns the Secret volume items for a role (host or runner), so that a pod sees only the credentials for its own
 * role.
 */
export function credentialFiles(blueprint: Blueprint, role: Role): V1KeyToPath[] {
  if (!isEncrypted(blueprint)) return [];
  return PARTS.map((part) => ({ key: `${role}-${part}.pem`, path: `${part}.pem` }));
}

/**
 * Returns the TLS flags that point to the credential files in `folder`, or `--insecure` if TLS is off. Workers have no
 * hosts and need no flags.
 */
export function encryptionFlags(blueprint: Blueprint, folder: string): string[] {
  if (!onHosts(blueprint.deployment)) return [];
  if (!isEncrypted(blueprint)) return ['--insecure'];
  return PARTS.flatMap((part) => [`--tls-${part}`, `${folder}/${part}.pem`]);
}
