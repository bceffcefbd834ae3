import type { V1Volume, V1VolumeMount } from '@kubernetes/client-node';
import type { DeploymentSpec } from '../../../../simulation/plan/index.ts';
import type { Json } from '../../api/index.ts';

/** The fields of a spec that name ConfigMaps with custom code. They are also the names of volumes and flags. */
const FIELDS = ['strategies', 'protocols'] as const;

/** What a pod needs to run the custom code of its Simulation. */
export interface CustomCodeParts {
  /** The flags by which its program may run the code. */
  readonly args: string[];
  readonly volumeMounts: Json<V1VolumeMount>[];
  readonly volumes: Json<V1Volume>[];
}

/** Returns the parts for the custom code of a Simulation; they are empty if it has none. */
export function customCodeParts(deployment: DeploymentSpec): CustomCodeParts {
  const named = FIELDS.filter((field) => deployment[field] !== undefined);
  const pathOf = (field: string) => `/etc/gossip-${field}`;
  return {
    args: named.flatMap((field) => [`--${field}`, pathOf(field)]),
    volumeMounts: named.map((name) => ({ name, mountPath: pathOf(name), readOnly: true })),
    volumes: named.map((name) => ({ name, configMap: { name: deployment[name] } })),
  };
}
