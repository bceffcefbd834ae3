import type { V1KeyToPath } from '@kubernetes/client-node';
import type { Certificates, Role } from '../../../tls/index.ts';
import { type Making, onHosts } from './making.ts';

const PARTS = ['cert', 'key', 'ca'] as const;

/** Whether hosts and their runner use TLS. */
export function isEncrypted({ deployment }: Pick<Making, 'deployment'>): boolean {
  return onHosts(deployment) && deployment.tls !== false;
}

/** Returns the credentials as entries of a Secret, such as `host-key.pem`. */
export function credentialData(certificates: Certificates): Record<string, string> {
  const roles = Object.entries(certificates);
  return Object.fromEntries(
    roles.flatMap(([role, own]) => PARTS.map((part) => [`${role}-${part}.pem`, own[part]])),
  );
}

/** Returns the volume items that give a pod the credentials of its own role only. */
export function credentialFiles(making: Making, role: Role): V1KeyToPath[] {
  if (!isEncrypted(making)) return [];
  return PARTS.map((part) => ({ key: `${role}-${part}.pem`, path: `${part}.pem` }));
}

/** Returns the flags that name these files in a folder, or `--insecure`. Workers have no hosts and need no flags. */
export function encryptionFlags(making: Making, folder: string): string[] {
  if (!onHosts(making.deployment)) return [];
  if (!isEncrypted(making)) return ['--insecure'];
  return PARTS.flatMap((part) => [`--tls-${part}`, `${folder}/${part}.pem`]);
}
