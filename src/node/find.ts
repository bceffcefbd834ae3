/** Finds the node services at the addresses that a user gives to the runner, `gossip inspect` or the web UI. */
import { Code } from '@connectrpc/connect';
import { errorText, GossipError, inputError, msg } from '../base/errors/index.ts';
import { toRecord } from '../base/schema/record.ts';
import type { Identity } from '../server/caller.ts';
import { parseEndpoint } from '../server/endpoint.ts';
import { explainTlsError } from '../server/tls/explain-error.ts';
import {
  CALL_DEADLINE,
  type ConnectedNode,
  closeAll,
  connectToNode,
  type NodeCallSettings,
  SHORT_DEADLINE,
} from './client.ts';

interface FindSettings extends Pick<NodeCallSettings, 'variable' | 'signal'> {
  /** The error from calling these addresses as hosts, if that was tried. */
  readonly hostError?: unknown;
}

/**
 * Connects to the node service at each address or URL. The caller must close their clients.
 *
 * @throws GossipError if any of them has none, or rejects the caller. It is `hostError` if that says more.
 */
export async function findNodeServices(
  addresses: readonly string[],
  identity: Identity,
  settings: FindSettings = {},
): Promise<ConnectedNode[]> {
  const { hostError } = settings;
  const results = await Promise.all(
    addresses.map((address) =>
      connect(address, identity, settings).catch((error: GossipError) => ({ address, error })),
    ),
  );
  const nodes = results.filter((result) => 'client' in result);
  const failures = results.filter((result) => 'error' in result);
  if (failures.length === 0) return nodes;
  closeAll(nodes);
  for (const { error } of failures) if (error.code !== 'failed') throw error;

  // A working host answers `unimplemented`, so any other failure is more likely the one to fix.
  const unanswered = failures.find(({ error }) => !ANSWERS_OF_OTHERS.includes(statusOf(error)));
  const { address, error } = unanswered ?? failures[0];
  const isUrl = parseEndpoint(address).url !== undefined;
  const mayBeHosts = nodes.length === 0 && hostError !== undefined;
  // A node service also answers that it is no host, so that answer does not explain why the next call failed.
  const mayBeNode = isNoHost(hostError) && unanswered !== undefined;
  // Hosts are called over HTTP/2, which many servers at a URL lack. That error would hide the cause.
  const isHostErrorUseful = !isUrl || ANSWERS_OF_HOSTS.includes(statusOf(hostError));
  if (mayBeHosts && !mayBeNode && isHostErrorUseful) throw hostError;
  const mismatch = await explainTlsError(error, address, identity.credentials);
  if (mismatch === null && statusOf(error) === Code.DeadlineExceeded) {
    throw new GossipError(
      'failed',
      `the server at ${address} did not answer in time: try again when its machine is less busy, or check the address and the network`,
      { cause: error },
    );
  }
  const aboutHosts =
    statusOf(error) === Code.Unimplemented
      ? '; a host there would need a proxy that passes gRPC, and cannot be mixed with node services'
      : '';
  const problem = mismatch ?? msg`${errorText(error)}${aboutHosts}`;
  if (mayBeHosts) throw new GossipError('failed', problem, { cause: error });
  if (isUrl || mismatch !== null || statusOf(error) === Code.PermissionDenied)
    throw inputError(problem, { cause: error });
  throw inputError(
    `no node service answers at ${address}: start it with gossip node, and give its GRPC_PORT; hosts and node services cannot be mixed`,
  );
}

/** The statuses which show that a host has answered. Without a status, the caller has rejected the answer. */
const ANSWERS_OF_HOSTS: readonly unknown[] = [
  Code.Unauthenticated,
  Code.PermissionDenied,
  undefined,
];

/** The statuses which show that a server is no node service. */
const ANSWERS_OF_OTHERS: readonly unknown[] = [Code.Unimplemented, undefined];

/** Whether a server has answered that it lacks the methods of a host. */
function isNoHost(hostError: unknown): boolean {
  return statusOf(hostError) === Code.Unimplemented;
}

/** Returns the gRPC status of a failed call. */
function statusOf(error: unknown): unknown {
  return toRecord(toRecord(error).cause).code;
}

async function connect(
  address: string,
  { token, credentials }: Identity,
  settings: FindSettings,
): Promise<ConnectedNode> {
  const { client, state } = await connectToNode(address, {
    ...settings,
    credentials,
    peerDescription: `the node at ${address}`,
    deadline: CALL_DEADLINE,
    // A server that has just answered is worth waiting for, because a first call is slow on a busy machine.
    connectDeadline: isNoHost(settings.hostError) ? CALL_DEADLINE : SHORT_DEADLINE,
    readToken: () => token,
  });
  if (state !== null) return { address, client, state };
  client.close();
  throw new GossipError('failed', `another kind of server answers at ${address}`);
}
