import type { PeerCertificate, TLSSocket } from 'node:tls';

/** A program's TLS credentials and the certificate authorities that it trusts, all in PEM format. */
export interface Credentials {
  /** The certificate, followed by intermediate certificates, if any. */
  readonly cert: string;
  readonly key: string;
  /** The certificates of trusted certificate authorities. If set, a server requests a client certificate. */
  readonly ca?: string;
}

/** Credentials whose files may be renewed while a server runs. Their other fields keep the first set. */
export type Renewable<C> = C & {
  /** Returns the current set. It is the same object until the next renewal. */
  readonly current?: () => C;
};

/** Returns a function that gives what `derive` makes of the current credentials. It derives again after a renewal. */
export function followRenewals<C extends object, T>(
  credentials: Renewable<C>,
  derive: (credentials: C) => T,
): () => T {
  let last = credentials.current?.() ?? credentials;
  let derived = derive(last);
  return () => {
    const current = credentials.current?.() ?? credentials;
    if (current !== last) derived = derive(current);
    last = current;
    return derived;
  };
}

/** The certificate authorities that a client trusts, and its certificate if it has one. */
export type ClientCredentials = Partial<Credentials> & { readonly ca: string };

/** The role that a certificate grants: a runner controls hosts and node services, which both have the role host. */
export type Role = 'runner' | 'host';

/** The credentials for the runner of a simulation, and for its hosts. */
export type Certificates = Readonly<Record<Role, Required<Credentials>>>;

/**
 * The DNS name that a certificate contains to prove each role. These names do not belong to any machine, so all hosts
 * of a simulation can use the same certificate. A client passes `ROLE_NAMES.host` as the TLS server name, so that the
 * handshake verifies that the server is a host.
 */
export const ROLE_NAMES: Readonly<Record<Role, string>> = {
  runner: 'runner.gossip.internal',
  host: 'host.gossip.internal',
};

/** Whether the peer of a connection presented a certificate for this role from a trusted certificate authority. */
export function hasPeerRole(socket: TLSSocket, role: Role): boolean {
  if (!socket.authorized) return false;
  const { subjectaltname = '' }: Partial<PeerCertificate> = socket.getPeerCertificate();
  return subjectaltname.split(', ').includes(`DNS:${ROLE_NAMES[role]}`);
}
