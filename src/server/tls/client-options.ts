import { checkServerIdentity, getCACertificates, type PeerCertificate } from 'node:tls';
import type { Endpoint } from '../endpoint.ts';
import {
  type ClientCredentials,
  type Credentials,
  type Renewable,
  ROLE_NAMES,
} from './credentials.ts';

export interface ClientTlsOptions extends Partial<Credentials> {
  checkServerIdentity(name: string, certificate: PeerCertificate): Error | undefined;
}

/**
 * Returns the TLS options for calling a host or a node service.
 *
 * The server at an address must have the role `host` from the caller's certificate authority. The server at a URL needs
 * a certificate for its host name, or that role if the caller has credentials. The runtime's authorities count there
 * too, because one graph can have nodes on a public platform and in a lab.
 */
export function createClientTlsOptions(
  { host, url }: Endpoint,
  own?: Renewable<ClientCredentials>,
): ClientTlsOptions {
  const credentials = own?.current?.() ?? own;
  // The option `servername` would check the role too, but HTTP/2 would then also use that name in its requests.
  const checkRole = (_: string, certificate: PeerCertificate): Error | undefined =>
    checkServerIdentity(ROLE_NAMES.host, certificate);
  if (url === undefined) return { ...credentials, checkServerIdentity: checkRole };
  const checkName = (_: string, certificate: PeerCertificate): Error | undefined =>
    checkServerIdentity(host, certificate);
  if (credentials === undefined) return { checkServerIdentity: checkName };
  return {
    ...credentials,
    ca: [credentials.ca, ...getCACertificates()].join('\n'),
    checkServerIdentity: (name, certificate) =>
      checkRole(name, certificate) && checkName(name, certificate),
  };
}
