import { once } from 'node:events';
import { get } from 'node:http';
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { type Message, msg, setting } from '../../base/errors/index.ts';
import { parseEndpoint, usesTls } from '../transport/endpoint.ts';
import { createClientTlsOptions } from './client-options.ts';
import { type ClientCredentials, ROLE_NAMES } from './credentials.ts';
import { isCurrent, parseCertificates } from './pem.ts';

/** Time limit for diagnosing a failure, in milliseconds. */
const DEADLINE = 5000;
const [CERT, KEY, CA] = ['tlsCert', 'tlsKey', 'tlsCa'].map(setting);
const FLAGS = msg`${CERT}, ${KEY} and ${CA}`;

/**
 * Checks whether a call to an address or a URL failed because the TLS settings of the two sides do not match. gRPC
 * client errors do not reveal this, so the function opens a new connection to find out. It sends neither a token nor a
 * certificate on that connection.
 *
 * @param credentials the credentials that the failed call used
 * @returns a message with the cause and its fix, or null if no mismatch is found
 */
export async function findTlsMismatch(
  address: string,
  credentials?: ClientCredentials,
  canceled?: AbortSignal,
): Promise<Message | null> {
  const endpoint = parseEndpoint(address);
  const { host, port, url } = endpoint;
  const isTls = usesTls(endpoint, credentials);
  const { ca, checkServerIdentity } = createClientTlsOptions(endpoint, credentials);
  const signal = AbortSignal.any([AbortSignal.timeout(DEADLINE), ...(canceled ? [canceled] : [])]);
  const socket = connect({
    host,
    port,
    ca,
    servername: isIP(host) ? undefined : host,
    // Do not let the handshake fail on an untrusted certificate authority or a wrong server name. Both are checked
    // below, so that each problem gets its own error message.
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  }).on('error', () => {});
  const describe = (problem: Message) => msg`the server at ${address} ${problem}`;
  try {
    await once(socket, 'secureConnect', { signal });
  } catch {
    socket.destroy();
    if (!isTls || !(await speaksPlainHttp(host, port, signal))) return null;
    if (url !== undefined) return describe('does not use TLS: write http:// instead of https://');
    return describe(
      msg`does not use TLS: remove ${FLAGS}, start the server with these flags too, or give it as http://${address}`,
    );
  }
  const { authorized, authorizationError } = socket;
  const certificate = socket.getPeerCertificate();
  socket.destroy();

  if (!isTls) {
    if (url !== undefined) return describe('uses TLS: write https:// instead of http://');
    return describe(
      msg`uses TLS: add ${FLAGS}, and set them to runner.pem, runner-key.pem and ca.pem from the folder that contains the host's certificates`,
    );
  }
  const from = new Date(certificate.valid_from);
  const to = new Date(certificate.valid_to);
  if (Date.now() > to.getTime()) {
    return describe(
      `has a certificate that expired at ${to.toISOString()}: run "gossip certificates" to create new certificates, and use them for both the host and this command`,
    );
  }
  if (Date.now() < from.getTime()) {
    return describe(
      `has a certificate that is not valid before ${from.toISOString()}: check the clock of this machine`,
    );
  }
  if (!authorized && url !== undefined) {
    return describe(
      msg`has a certificate that cannot be verified (${String(authorizationError)}): set ${CA} to the certificate of the authority that issued it`,
    );
  }
  if (!authorized) {
    return describe(
      msg`has a certificate that cannot be verified with ${CA} (${String(authorizationError)}): use ca.pem, runner.pem and runner-key.pem from the folder that contains the host's certificates`,
    );
  }
  if (checkServerIdentity(host, certificate) !== undefined) {
    if (url !== undefined)
      return describe(
        `has a certificate that is not for ${host}: use one of its host names in the URL`,
      );
    return describe(
      msg`has a certificate without the name ${ROLE_NAMES.host}: start the host with host.pem as ${CERT} and host-key.pem as ${KEY}, or give it as https://${address}`,
    );
  }
  // Finally, check our own client certificate. If it is invalid, the host may have closed the connection without
  // sending an error response.
  if (credentials?.cert === undefined || isVerified(credentials.cert, credentials.ca)) return null;
  return describe(
    msg`does not answer; the certificate in ${CERT} must be currently valid, and signed by the certificate authority that the host trusts (its ${CA}): use runner.pem and runner-key.pem from the folder that contains the host's certificates`,
  );
}

/** Whether the client's own certificate chain is currently valid and is signed by one of its trusted authorities. */
function isVerified(cert: string, ca: string): boolean {
  const chain = parseCertificates(cert);
  const authorities = parseCertificates(ca).filter(isCurrent);
  return (
    chain.every(isCurrent) &&
    authorities.some(({ publicKey }) => chain.some((certificate) => certificate.verify(publicKey)))
  );
}

/** Whether a server responds to an unencrypted HTTP request. */
function speaksPlainHttp(host: string, port: number, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    get({ host, port, path: '/healthz', agent: false, signal }, (response) => {
      response.destroy();
      resolve(true);
    }).on('error', () => resolve(false));
  });
}
