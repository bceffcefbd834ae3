/*
 * The names of a server that no other website can have. DNS rebinding needs a name that the attacker controls, so a
 * request for one of these is safe from it. Fetch handlers use this file, so it imports nothing from Node.
 */
import type { Credentials, Renewable } from '../../tls/credentials.ts';

/** What a server knows about its names. */
export interface OwnNames {
  /** The address or name that it listens on. */
  readonly host?: string;
  readonly credentials?: Renewable<Credentials>;
}

const IP_LITERAL = /^(\d{1,3}(\.\d{1,3}){3}|\[[\da-f:.]+\])$/;

/**
 * Returns whether a name is an IP literal, localhost, the name that the server listens on, or a name of its machine or
 * certificate.
 *
 * @param name in lower case, without a port
 */
export function isOwnName(name: string, { host, credentials }: OwnNames = {}): boolean {
  if (IP_LITERAL.test(name) || name === 'localhost' || name === host?.toLowerCase()) return true;
  if (listMachineNames().includes(name)) return true;
  return credentials !== undefined && isCertified(name, credentials.current?.() ?? credentials);
}

function listMachineNames(): string[] {
  // Without the permission, Deno would stop the server to ask for it.
  const { Deno } = globalThis as { Deno?: { permissions: DenoPermissions } };
  if (Deno && Deno.permissions.querySync({ name: 'sys', kind: 'hostname' }).state !== 'granted')
    return [];
  const name = globalThis.process?.getBuiltinModule?.('node:os')?.hostname().toLowerCase();
  if (!name) return [];
  const [short] = name.split('.');
  return [name, short, `${short}.local`];
}

interface DenoPermissions {
  querySync(permission: object): { readonly state: string };
}

function isCertified(name: string, { cert }: Credentials): boolean {
  // `checkHost` throws on some other characters, and reads a leading dot as a wildcard.
  if (!/^\w[\w.-]*$/.test(name)) return false;
  const { X509Certificate } = process.getBuiltinModule('node:crypto');
  return new X509Certificate(cert).checkHost(name) !== undefined;
}
