import { connect } from 'node:tls';
import { type Message, msg, setting } from '../../base/errors/index.ts';
import { type Endpoint, parseEndpoint, usesTls } from '../endpoint.ts';
import { type ClientCredentials, ROLE_NAMES } from './credentials.ts';
import { HOW_TO_RENEW } from './expiry.ts';

const [CERT, KEY, CA] = ['tlsCert', 'tlsKey', 'tlsCa'].map(setting);
const FLAGS = msg`${CERT}, ${KEY} and ${CA}`;
const FOLDER = "from the folder that contains the host's certificates";
const PEER_PORT =
  'if this is a peer port, which is only for exchanges between nodes, give the gRPC port instead';
const HANDSHAKE_MS = 2000;

const NO_TLS = /wrong version number|disconnected before secure|ECONNRESET/;
const UNTRUSTED =
  /self-signed certificate|unable to (verify|get)[\w ]* certificate|certificate signature failure/;
/** How grpc-js, HTTP/2 and HTTP/1.1 report a server that accepts a connection, and then does not speak their protocol. */
const HUNG_UP = /Failed to connect|error code CANCEL|socket hang up|ECONNRESET|Expected HTTP\//;

/**
 * Explains the error of the first call to an address or a URL, if the TLS settings of the two sides may have caused it.
 * It reads the error's message, because grpc-js keeps nothing else of the socket's error.
 *
 * @param credentials the credentials that the failed call used
 * @returns a message with the cause and its fix, or null for any other error
 */
export async function explainTlsError(
  error: unknown,
  address: string,
  credentials?: ClientCredentials,
): Promise<Message | null> {
  const problem = await findProblem(String(error), address, credentials);
  return problem === null ? null : msg`the server at ${address} ${problem}`;
}

async function findProblem(
  text: string,
  address: string,
  credentials?: ClientCredentials,
): Promise<Message | null> {
  const endpoint = parseEndpoint(address);
  const isUrl = endpoint.url !== undefined;
  if (!usesTls(endpoint, credentials)) {
    if (!HUNG_UP.test(text)) return null;
    if (await refusesTls(endpoint)) return `closed the connection without an answer; ${PEER_PORT}`;
    const fix = isUrl
      ? 'write https:// instead of http://'
      : msg`add ${FLAGS}, and set them to runner.pem, runner-key.pem and ca.pem ${FOLDER}; a node of gossip configure needs only ${CA}`;
    return msg`closed the connection without an answer; if it uses TLS, ${fix}`;
  }
  if (text.includes('wrong version number')) {
    if (isUrl) return 'does not use TLS: write http:// instead of https://';
    return msg`does not use TLS: remove ${FLAGS}, start the server with these flags too, or give it as http://${address}`;
  }
  if (text.includes('certificate has expired'))
    return `has a certificate that has expired: ${HOW_TO_RENEW}`;
  if (text.includes('certificate is not yet valid'))
    return 'has a certificate that is not valid yet: check the clock of this machine';
  if (text.includes("does not match certificate's altnames")) {
    if (isUrl)
      return `has a certificate that is not for ${endpoint.host}: use one of its host names in the URL`;
    return msg`has a certificate without the name ${ROLE_NAMES.host}: start the host with host.pem as ${CERT} and host-key.pem as ${KEY}, or give it as https://${address}`;
  }
  const [reason] = UNTRUSTED.exec(text) ?? [];
  if (reason !== undefined) {
    if (isUrl)
      return msg`has a certificate that cannot be verified (${reason}): set ${CA} to the certificate of the authority that issued it`;
    return msg`has a certificate that cannot be verified with ${CA} (${reason}): use ca.pem, runner.pem and runner-key.pem ${FOLDER}`;
  }
  // A host on Node 22 closes the connection of a caller whose certificate has a wrong signature.
  if (credentials?.cert === undefined || !HUNG_UP.test(text)) return null;
  return msg`closed the connection without an answer; if it is running, check that the certificate in ${CERT} is signed by the certificate authority that the host trusts (its ${CA}): use runner.pem and runner-key.pem ${FOLDER}; ${PEER_PORT}`;
}

/** Whether a server turns down a TLS handshake. Nothing else is sent, so its certificate does not matter. */
function refusesTls({ host, port }: Endpoint): Promise<boolean> {
  const socket = connect({ host, port, rejectUnauthorized: false });
  return new Promise<boolean>((resolve) => {
    socket.setTimeout(HANDSHAKE_MS, () => resolve(false));
    socket.on('secureConnect', () => resolve(false));
    socket.on('error', (error) => resolve(NO_TLS.test(String(error))));
  }).finally(() => socket.destroy());
}
