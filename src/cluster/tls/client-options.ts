import { checkServerIdentity, getCACertificates, type PeerCertificate } from 'node:tls';
import type { Endpoint } from '../transport/endpoint.ts';
import { type ClientCredentials, type Credentials, ROLE_NAMES } from './credentials.ts';

/** Options for `tls.connect`. */
export interface ClientTlsOptions extends Partial<Credentials> {
  checkServerIdentity(name: string, certificate: PeerCertificate): Error | undefined;
}

/**
 * Returns the TLS options for calling a host or a node service.
 *
 * The server at an address must have the role `host` from the caller's certificate authority. The server at a URL may
 * instead have a certificate for the URL's host name, also from an authority that the runtime trusts: one graph can have
 * nodes on a public platform and in a lab.
 */
export function createClientTlsOptions(
  { host, url }: Endpoint,
  credentials?: ClientCredentials,
): ClientTlsOptions {
  // The option `servername` would check the role too, but HTTP/2 would then also use that name in its requests.
  const checkRole = (_: string, certificate: PeerCertificate): Error | undefined =>
    checkServerIdentity(ROLE_NAMES.host, certificate);
  if (url === undefined) return { ...credentials, checkServerIdentity: checkRole };
  return {
    ...credentials,
    ca: credentials && [credentials.ca, ...getCACertificates()].join('\n'),
    checkServerIdentity: (name, certificate) =>
      checkRole(name, certificate) && checkServerIdentity(host, certificate),
  };
}
