import { shellWord, usesWindowsShell } from '../base/text/index.ts';
import { ROLE_NAMES } from '../server/tls/credentials.ts';
import { TOKEN_HEADER } from '../server/token.ts';

/** What the commands need besides the addresses and the token. */
interface AccessOptions {
  readonly isPowerShell?: boolean;
  /** If the nodes have TLS, a shell word for the folder with the runner's cert.pem, key.pem and ca.pem. */
  readonly keys?: string;
  /** Further arguments of `gossip serve`, not yet quoted for a shell. */
  readonly serveArguments?: readonly string[];
}

/**
 * Returns the commands with which users look at kept node services: one node with grpcurl, and all in the web UI. The
 * token appears in no output and in no list of processes.
 *
 * @param first the address of the first node
 * @param listAddresses a command that prints the addresses of all nodes, separated by commas
 * @param readToken a command that prints the token
 */
export function listAccessCommands(
  first: string,
  listAddresses: string,
  readToken: string,
  { isPowerShell, keys, serveArguments = [] }: AccessOptions,
): string[] {
  const grpcurlFlags = keys
    ? `-cert ${keys}/cert.pem -key ${keys}/key.pem -cacert ${keys}/ca.pem -authority ${ROLE_NAMES.host}`
    : '-plaintext';
  const serveFlags = keys
    ? ` --tls-cert ${keys}/cert.pem --tls-key ${keys}/key.pem --tls-ca ${keys}/ca.pem`
    : '';
  return [
    `${isPowerShell ? '$env:' : 'export '}GOSSIP_HOSTS_TOKEN="$(${readToken})"`,
    `grpcurl ${grpcurlFlags} -expand-headers -H '${TOKEN_HEADER}: \${GOSSIP_HOSTS_TOKEN}' ${first} gossip.Gossip/History`,
    [
      `gossip serve --hosts "$(${listAddresses})"${serveFlags}`,
      ...serveArguments.map(shellWord),
    ].join(' '),
  ];
}

export function formatCurlHeaders(token: string): string {
  return `${TOKEN_HEADER}: ${token}\ncontent-type: application/json\n`;
}

/**
 * Returns a command that calls a node of this machine. The token appears in no output and in no list of
 * processes, and no proxy sees it.
 *
 * @param method such as `NewsService/OfferValue`
 * @param headers the path of a file with the text of `formatCurlHeaders`
 */
export function formatCurlCommand(
  address: string,
  method: string,
  request: object,
  headers: string,
): string {
  // In Windows PowerShell, curl is another command.
  const curl = usesWindowsShell() ? 'curl.exe' : 'curl';
  const url = `http://${address}/gossip.v1.${method}`;
  const words = ['--noproxy', '127.0.0.1', '-H', `@${headers}`, '-d', JSON.stringify(request), url];
  return [curl, ...words.map(shellWord)].join(' ');
}
