import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { get } from 'node:http';
import { checkServerIdentity, connect } from 'node:tls';
import { type Message, msg, setting } from '../../base/errors/index.ts';
import { parseAddress } from '../transport/address.ts';
import { type Credentials, ROLE_NAMES } from './credentials.ts';

/** Time limit for diagnosing a failure, in milliseconds. */
const DEADLINE = 5000;
const [CERT, KEY, CA] = ['tlsCert', 'tlsKey', 'tlsCa'].map(setting);
const FLAGS = msg`${CERT}, ${KEY} and ${CA}`;

/**
 * Checks whether a call to the host at "host:port" failed because the TLS settings of the two sides do not match. gRPC
 * client errors do not reveal this, so the function opens a new connection to find out. It sends neither a token nor a
 * certificate on that connection.
 *
 * @param credentials the credentials that the failed call used
 * @returns a message with the cause and its fix, or null if no mismatch is found
 */
export async function findTlsMismatch(
  address: string,
  credentials?: Required<Credentials>,
  canceled?: AbortSignal,
): Promise<Message | null> {
  const { host, port } = parseAddress(address);
  const signal = AbortSignal.any([AbortSignal.timeout(DEADLINE), ...(canceled ? [canceled] : [])]);
  const socket = connect({
    host,
    port,
    ca: credentials?.ca,
    // Do not let the handshake fail on an untrusted certificate authority or a wrong server name. Both are checked
    // below, so that each problem gets its own error message.
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  }).on('error', () => {});
  const describe = (problem: Message) => msg`the host at ${address} ${problem}`;
  try {
    await once(socket, 'secureConnect', { signal });
  } catch {
    socket.destroy();
    if (credentials === undefined || !(await speaksPlainHttp(host, port, signal))) return null;
    return describe(msg`does not use TLS: remove ${FLAGS}, or start the host with these flags too`);
  }
  const { authorized, authorizationError } = socket;
  const certificate = socket.getPeerCertificate();
  socket.destroy();

  if (credentials === undefined) {
    return describe(
      msg`uses TLS: add ${FLAGS}, and set them to runner.pem, runner-key.pem and ca.pem from the folder that contains the host's certificates`,
    );
  }
  const [from, to] = [new Date(certificate.valid_from), new Date(certificate.valid_to)];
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
  if (!authorized) {
    return describe(
      msg`has a certificate that cannot be verified with ${CA} (${String(authorizationError)}): use ca.pem, runner.pem and runner-key.pem from the folder that contains the host's certificates`,
    );
  }
  if (checkServerIdentity(ROLE_NAMES.host, certificate) !== undefined) {
    return describe(
      msg`has a certificate without the name ${ROLE_NAMES.host}: start the host with host.pem as ${CERT} and host-key.pem as ${KEY}`,
    );
  }
  // Finally, check our own client certificate. If it is invalid, the host may have closed the connection without
  // sending an error response.
  if (isVerified(credentials)) return null;
  return describe(
    msg`does not answer; the certificate in ${CERT} must be currently valid, and signed by the certificate authority that the host trusts (its ${CA}): use runner.pem and runner-key.pem from the folder that contains the host's certificates`,
  );
}

/** Whether the client's own certificate chain is currently valid and is signed by one of its trusted authorities. */
function isVerified({ cert, ca }: Required<Credentials>): boolean {
  const parsed = (pem: string) =>
    (pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).map(
      (block) => new X509Certificate(block),
    );
  const [chain, now] = [parsed(cert), Date.now()];
  return (
    chain.every(
      ({ validFrom, validTo }) => Date.parse(validFrom) <= now && now <= Date.parse(validTo),
    ) &&
    parsed(ca).some(({ publicKey }) => chain.some((certificate) => certificate.verify(publicKey)))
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
