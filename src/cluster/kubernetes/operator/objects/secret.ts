import type { Certificates } from '../../../tls/index.ts';
import type { NetworkPolicy, Secret } from '../../api/index.ts';
import { assignmentOf } from './assignment.ts';
import { credentialData } from './encryption.ts';
import { labelsOf } from './labels.ts';
import { type Making, namesFor } from './making.ts';

/** The credentials for connections to hosts. */
export interface Shown {
  readonly token: string;
  /** Null if connections are not encrypted. */
  readonly certificates: Certificates | null;
}

/**
 * Returns the Secret with the credentials of the hosts and the assignment of the runner. The NetworkPolicy owns it: the
 * operator is not allowed to delete Secrets, but deleting the policy deletes this one.
 */
export function secretOf(making: Making, policy: NetworkPolicy, shown: Shown): Secret {
  const { name = '', uid = '' } = policy.metadata ?? {};
  const { token, certificates } = shown;
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: namesFor(making).secret,
      namespace: making.simulation.namespace,
      labels: labelsOf(making),
      ownerReferences: [
        { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', name, uid, controller: true },
      ],
    },
    type: 'Opaque',
    immutable: true,
    stringData: {
      token,
      ...(certificates && credentialData(certificates)),
      'assignment.json': JSON.stringify(assignmentOf(making)),
    },
  };
}
