import { TOKEN_HEADER } from '../transport/token.ts';

/**
 * Returns the commands with which users look at kept node services: one node with grpcurl, and all in the web UI. The
 * token appears in no output and in no list of processes.
 *
 * @param readToken a command that prints the token
 */
export function listAccessCommands(
  addresses: readonly string[],
  readToken: string,
  isPowerShell = false,
): string[] {
  return [
    `${isPowerShell ? '$env:' : 'export '}GOSSIP_HOSTS_TOKEN="$(${readToken})"`,
    `grpcurl -plaintext -expand-headers -H '${TOKEN_HEADER}: \${GOSSIP_HOSTS_TOKEN}' ${addresses[0]} gossip.Gossip/History`,
    `gossip serve --hosts '${addresses.join()}'`,
  ];
}
