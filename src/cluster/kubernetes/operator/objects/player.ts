import type { V1PodSpec } from '@kubernetes/client-node';
import type { Json } from '../../api/index.ts';
import { customCodeParts } from './custom-code.ts';
import { credentialFiles, encryptionFlags } from './encryption.ts';
import { type Making, namesFor } from './making.ts';
import type { ContainerParts } from './pod.ts';

/** The port where a runner or worker reports its progress. */
export const PROGRESS_PORT = 8080;
/** The ServiceAccount of runners and workers. It can only `get` Graphs. */
const ACCOUNT = 'gossip-runner';

const ASSIGNMENT = '/etc/gossip';
const TERMINATION_LOG = '/dev/termination-log';

/** Returns the container of a runner or worker, which plays an assignment. */
export function playerContainer(
  making: Making,
  resources: ContainerParts['resources'],
): ContainerParts {
  const { secret } = namesFor(making);
  const code = customCodeParts(making.deployment);
  return {
    args: [
      'runner',
      '--assignment',
      `${ASSIGNMENT}/assignment.json`,
      ...encryptionFlags(making, ASSIGNMENT),
      ...code.args,
    ],
    env: [
      { name: 'GOSSIP_TOKEN', valueFrom: { secretKeyRef: { name: secret, key: 'token' } } },
      { name: 'GOSSIP_TERMINATION_LOG', value: TERMINATION_LOG },
      // The name is unique, while a pod and its replacement share the host name.
      { name: 'GOSSIP_POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ...Object.entries(making.environment ?? {}).map(([name, value]) => ({ name, value })),
    ],
    envFrom: [{ secretRef: { name: making.storageSecret } }],
    ports: [{ name: 'progress', containerPort: PROGRESS_PORT }],
    resources,
    volumeMounts: [
      { name: 'assignment', mountPath: ASSIGNMENT, readOnly: true },
      { name: 'tmp', mountPath: '/tmp' },
      ...code.volumeMounts,
    ],
  };
}

/** Returns the fields of a pod with such a container. */
export function playerPod(making: Making): Partial<Json<V1PodSpec>> {
  return {
    serviceAccountName: ACCOUNT,
    automountServiceAccountToken: true,
    volumes: [
      {
        name: 'assignment',
        secret: {
          secretName: namesFor(making).secret,
          items: [
            { key: 'assignment.json', path: 'assignment.json' },
            ...credentialFiles(making, 'runner'),
          ],
        },
      },
      { name: 'tmp', emptyDir: { sizeLimit: '64Mi' } },
      ...customCodeParts(making.deployment).volumes,
    ],
  };
}
