import { errorText, GossipError, type Message, msg, setting } from '../../base/errors/index.ts';
import type { DescribeResponse } from '../../base/gen/gossip/v1/host_pb.ts';
import { VERSION } from '../../base/runtime/index.ts';
import { toRecord } from '../../base/schema/record.ts';
import { formatAddress } from '../../server/address.ts';
import { type Identity, resolveAll } from '../../server/caller.ts';
import { parseEndpoint } from '../../server/endpoint.ts';
import { rejectOtherProtocol } from '../../server/protocol.ts';
import { explainTlsError } from '../../server/tls/explain-error.ts';
import { createHostClient, type HostClient } from '../client/host-client.ts';
import type { Processes } from './processes.ts';
import type { RemoteProcess } from './remote-process.ts';

/** Deadline for a call, in milliseconds. It is long enough for a batch of rounds in a slow simulation. */
const CALL_DEADLINE = 120_000;
/** Deadline for a call to an idle host, in milliseconds. */
const SHORT_DEADLINE = 10_000;
/** The gRPC status of a call to a method that the server does not have. */
const UNIMPLEMENTED = 12;

/**
 * Connects to hosts that are already running at the given addresses or URLs. The hosts use the same host names to
 * reach each other. The returned `kill` only closes the connections; the hosts keep running.
 *
 * @throws GossipError `input` if an address is invalid or does not resolve, or if a host speaks another protocol
 * @throws GossipError `failed` if a host does not respond, requires a different token or runs a different version. The
 * message names the host.
 */
export async function openHosts(
  addresses: readonly string[],
  identity: Identity,
  signal?: AbortSignal,
): Promise<Processes> {
  await resolveAll(addresses);
  signal?.throwIfAborted();
  const clients = addresses.map((address) => createHostClient(address, identity, CALL_DEADLINE));
  const closed = new AbortController();
  const close = () => {
    closed.abort();
    for (const client of clients) client.close();
  };
  signal?.addEventListener('abort', close);
  try {
    const remotes = await Promise.all(
      clients.map(async (client) => {
        const described = client.describe({}, SHORT_DEADLINE);
        return toRemoteProcess(
          client,
          await described.catch(explainFailure(client, identity, closed.signal)),
        );
      }),
    );
    return { remotes, pids: [], kill: async () => close() };
  } catch (error) {
    close();
    signal?.throwIfAborted();
    throw error;
  } finally {
    signal?.removeEventListener('abort', close);
  }
}

/** Asks hosts to stop. Returns an error message for each host that did not respond. */
export async function stopHosts(
  addresses: readonly string[],
  identity: Identity,
): Promise<Message[]> {
  const answers = await Promise.allSettled(
    addresses.map(async (address) => {
      const client = createHostClient(address, identity, SHORT_DEADLINE);
      await client
        .stop({})
        .finally(() => client.close())
        .catch(explainFailure(client, identity));
    }),
  );
  return answers.flatMap((answer) =>
    answer.status === 'rejected' ? [errorText(answer.reason)] : [],
  );
}

/**
 * Returns an error handler for the first call to a host. If the server is no host, or the TLS settings of the two sides
 * do not match, the handler throws an error that says so. Otherwise, it rethrows the original error.
 */
function explainFailure({ address }: HostClient, { credentials }: Identity, signal?: AbortSignal) {
  return async (cause: unknown): Promise<never> => {
    signal?.throwIfAborted();
    const status = toRecord(cause).cause;
    if (toRecord(status).code === UNIMPLEMENTED) {
      throw new GossipError(
        'failed',
        msg`the gRPC server at ${address} is not one of Gossip's: give the port of a host or a node service; for nodes of the original Python implementation, set the runner's variables instead of ${setting('hosts')}`,
        // A node service gives the same answer, which `findNodeServices` recognizes by this status.
        { cause: status },
      );
    }
    const mismatch = await explainTlsError(cause, address, credentials);
    throw mismatch === null ? cause : new GossipError('failed', mismatch, { cause });
  };
}

/**
 * Creates a `RemoteProcess` from a host's Describe response.
 *
 * @throws GossipError `input` if the host speaks another protocol, and `failed` if it runs another version
 */
export function toRemoteProcess(
  client: HostClient,
  { version, protocol, peerPort, epoch }: DescribeResponse,
): RemoteProcess {
  rejectOtherProtocol(`the host at ${client.address}`, protocol);
  if (version !== VERSION.gossip) {
    throw new GossipError(
      'failed',
      `the host at ${client.address} runs gossip ${version}, but this runner is version ${VERSION.gossip}: use the same version for both`,
    );
  }
  const { host } = parseEndpoint(client.address);
  return { client, peerAddress: formatAddress({ host, port: peerPort }), epoch: Number(epoch) };
}
