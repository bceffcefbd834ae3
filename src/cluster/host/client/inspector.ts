import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import {
  type DescribeResponse,
  type ExplainResponse,
  HostService,
  type InspectResponse,
  type WatchResponse,
} from '../../../base/gen/gossip/v1/host_pb.ts';
import { ROLE_NAMES } from '../../tls/credentials.ts';
import { findTlsMismatch } from '../../tls/mismatch.ts';
import { formatAddress, parseAddress } from '../../transport/address.ts';
import { TOKEN_HEADER } from '../../transport/token.ts';
import type { Identity } from './host-client.ts';

/** Reads the state of a host for users. Calls throw GossipError. */
export interface Inspector {
  describe(): Promise<DescribeResponse>;
  inspect(): Promise<InspectResponse>;
  /** @param node the index of the node */
  explain(node: number): Promise<ExplainResponse>;
  /** Ends without an error when the host stops or the signal aborts. */
  watch(signal: AbortSignal): AsyncGenerator<WatchResponse>;
  close(): void;
}

/** Deadline for a call, in milliseconds. */
const DEADLINE = 20_000;

/**
 * Creates an inspector for the host at "host:port". It uses connect-node, which delivers streams completely on Node and
 * Deno. Its higher cost does not matter at the rate at which users ask.
 *
 * @param variable the environment variable with the token, for messages
 */
export function createInspector(
  address: string,
  { token, credentials }: Identity,
  variable = 'GOSSIP_TOKEN',
): Inspector {
  const scheme = credentials === undefined ? 'http' : 'https';
  const baseUrl = `${scheme}://${formatAddress(parseAddress(address))}`;
  const tls = credentials && { ...credentials, checkServerIdentity: checkHost };
  const sessionManager = new Http2SessionManager(baseUrl, {}, tls);
  const client = createClient(HostService, createGrpcTransport({ baseUrl, sessionManager }));
  const headers: Record<string, string> = token === '' ? {} : { [TOKEN_HEADER]: token };
  const options = { headers, timeoutMs: DEADLINE };
  const closed = new AbortController();
  let mismatch: Promise<string | null> | undefined;

  async function fail(reason: unknown): Promise<never> {
    const error = ConnectError.from(reason);
    const refusal = refusalOf(address, variable, error);
    if (refusal !== null) throw refusal;
    if (!closed.signal.aborted) mismatch ??= findTlsMismatch(address, credentials, closed.signal);
    const said = (await mismatch) ?? `the host at ${address} does not answer: ${error.rawMessage}`;
    throw new GossipError('failed', said, { cause: error });
  }

  async function named<T>(call: Promise<T>): Promise<T> {
    const answer = await call.catch(fail);
    // A host that has answered has no mismatch.
    mismatch = Promise.resolve(null);
    return answer;
  }

  return {
    describe: () => named(client.describe({}, options)),
    inspect: () => named(client.inspect({}, options)),
    explain: (node) => named(client.explain({ node }, options)),
    async *watch(signal) {
      try {
        yield* client.watch({}, { headers, signal });
      } catch (error) {
        if (!signal.aborted) await fail(error);
      }
    },
    close() {
      closed.abort();
      sessionManager.abort();
    },
  };
}

/**
 * Checks the certificate for the name of the host role. Setting `servername` would do the same, but HTTP/2 would also
 * request that name from the server.
 */
function checkHost(_: string, certificate: PeerCertificate): Error | undefined {
  return checkServerIdentity(ROLE_NAMES.host, certificate);
}

/** Error codes for names that cannot be looked up. */
const UNRESOLVED = ['ENOTFOUND', 'EAI_AGAIN'];

/** Returns the error for a call that was wrong, or null if the host did not answer. */
function refusalOf(address: string, variable: string, error: ConnectError): GossipError | null {
  const cause = { cause: error };
  const said = error.rawMessage;
  switch (error.code) {
    case Code.Unauthenticated:
      return inputError(`the host at ${address} requires its token: set ${variable}`, cause);
    case Code.PermissionDenied:
    case Code.InvalidArgument:
      return inputError(`the host at ${address} refused the request: ${said}`, cause);
    case Code.Unimplemented:
      return inputError(
        `${address} is not a host that can be inspected: use the --port of a \`gossip node\` that a runner configures`,
        cause,
      );
    default:
      if (UNRESOLVED.includes((error.cause as NodeJS.ErrnoException | undefined)?.code ?? '')) {
        return inputError(`${address} does not resolve to an address`, cause);
      }
      return null;
  }
}
