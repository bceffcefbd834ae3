import { inputError } from '../base/errors/index.ts';

/**
 * The number of the protocol in which hosts and node services are called. Raise it when a caller needs something that
 * servers with the last number lack or do differently. Callers then need no fallback.
 */
export const PROTOCOL = 1;

/**
 * Throws GossipError `input` unless a host or node service has reported this program's protocol.
 *
 * @param server its description, such as "the host at localhost:50051"
 * @param protocol 0 if it has reported none
 */
export function rejectOtherProtocol(server: string, protocol: number): void {
  if (protocol === PROTOCOL) return;
  const outdated = protocol < PROTOCOL ? 'there' : 'here';
  throw inputError(
    `${server} speaks protocol ${protocol}, but this program speaks protocol ${PROTOCOL}: update Gossip ${outdated}, so that both run the same version`,
  );
}
