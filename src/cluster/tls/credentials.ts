import type { PeerCertificate, TLSSocket } from 'node:tls';

/** The TLS credentials of a program, and the authorities that it trusts, all in PEM. */
export interface Credentials {
  /** The certificate, followed by intermediate certificates, if any. */
  readonly cert: string;
  /** The private key of the certificate. */
  readonly key: string;
  /** The certificates of trusted authorities. If they are set, a server requests a certificate from its callers. */
  readonly ca?: string;
}

/** The role in a certificate: a runner controls hosts, and a host exchanges values with other hosts. */
export type Role = 'runner' | 'host';

/** The credentials for the runner of a simulation, and for its hosts. */
export type Certificates = Readonly<Record<Role, Required<Credentials>>>;

/**
 * The DNS names that stand for roles in certificates. They do not depend on a machine, so all hosts of a simulation can use
 * the same certificate. Callers of hosts use this name as the server name, so that TLS verifies it.
 */
export const ROLE_NAMES: Readonly<Record<Role, string>> = {
  runner: 'runner.gossip.internal',
  host: 'host.gossip.internal',
};

/** Whether the other end of a connection has a certificate for this role from a trusted authority. */
export function showedRole(socket: TLSSocket, role: Role): boolean {
  if (!socket.authorized) return false;
  const { subjectaltname = '' }: Partial<PeerCertificate> = socket.getPeerCertificate();
  return subjectaltname.split(', ').includes(`DNS:${ROLE_NAMES[role]}`);
}
