import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node';
import { GossipError, inputError } from '../../base/errors/index.ts';
import {
  type DescribeResponse,
  type ExplainResponse,
  HostService,
  type InspectResponse,
  type WatchResponse,
} from '../../base/gen/gossip/v1/host_pb.ts';
import type { Identity } from '../../server/caller.ts';
import { parseEndpoint, toBaseUrl } from '../../server/endpoint.ts';
import { patchDenoHttp2 } from '../../server/http/deno-http2.ts';
import { rejectOtherProtocol } from '../../server/protocol.ts';
import { createClientTlsOptions } from '../../server/tls/client-options.ts';
import { explainTlsError } from '../../server/tls/explain-error.ts';
import { TOKEN_HEADER } from '../../server/token.ts';

/** A read-only client for inspecting the state of a host. Calls throw GossipError. */
export interface Inspector {
  describe(): Promise<DescribeResponse>;
  inspect(): Promise<InspectResponse>;
  /**
   * Explains how a node picked its partner.
   *
   * @param node the index of the node
   */
  explain(node: number): Promise<ExplainResponse>;
  /** Streams the host's updates. Ends without an error when the host stops or the signal is aborted. */
  watch(signal: AbortSignal): AsyncGenerator<WatchResponse>;
  close(): void;
}

/** The timeout of a call, in milliseconds. */
const TIMEOUT_MS = 20_000;

/**
 * Creates an inspector for the host at "host:port" or at a URL.
 *
 * The inspector uses the connect-node library, because that library delivers all messages of a stream on both Node and
 * Deno. It has more overhead per call than the gRPC client that the runner uses, but this does not matter for
 * interactive use.
 *
 * @param variable the name of the environment variable that holds the token, for messages
 */
export function createInspector(
  address: string,
  { token, credentials }: Identity,
  variable = 'GOSSIP_TOKEN',
): Inspector {
  const endpoint = parseEndpoint(address);
  const baseUrl = toBaseUrl(endpoint, credentials);
  const tls = createClientTlsOptions(endpoint, credentials);
  patchDenoHttp2();
  const sessionManager = new Http2SessionManager(baseUrl, {}, tls);
  const client = createClient(HostService, createGrpcTransport({ baseUrl, sessionManager }));
  const headers: Record<string, string> = token === '' ? {} : { [TOKEN_HEADER]: token };
  const options = { headers, timeoutMs: TIMEOUT_MS };
  /** Once the host has answered, TLS settings cannot be the cause of a failure. */
  let hasAnswered = false;

  async function fail(reason: unknown): Promise<never> {
    const error = ConnectError.from(reason);
    const rejection = toInputError(address, variable, error);
    if (rejection !== null) throw rejection;
    const mismatch = hasAnswered ? null : await explainTlsError(error, address, credentials);
    const message = mismatch ?? `the host at ${address} does not answer: ${error.rawMessage}`;
    throw new GossipError('failed', message, { cause: error });
  }

  async function withErrorHandling<T>(call: Promise<T>): Promise<T> {
    const answer = await call.catch(fail);
    hasAnswered = true;
    return answer;
  }

  return {
    async describe() {
      const described = await withErrorHandling(client.describe({}, options));
      rejectOtherProtocol(`the host at ${address}`, described.protocol);
      return described;
    },
    inspect: () => withErrorHandling(client.inspect({}, options)),
    explain: (node) => withErrorHandling(client.explain({ node }, options)),
    async *watch(signal) {
      try {
        for await (const update of client.watch({}, { headers, signal })) {
          hasAnswered = true;
          yield update;
        }
      } catch (error) {
        if (!signal.aborted) await fail(error);
      }
    },
    close: () => sessionManager.abort(),
  };
}

/** The error codes of a failed DNS lookup. */
const UNRESOLVED = ['ENOTFOUND', 'EAI_AGAIN'];

/**
 * Converts an error that the user can fix, such as a missing token or a wrong address, to an `input` error. Returns
 * null for any other error, which means that the host did not answer.
 */
function toInputError(address: string, variable: string, error: ConnectError): GossipError | null {
  const cause = { cause: error };
  const message = error.rawMessage;
  switch (error.code) {
    case Code.Unauthenticated:
      return inputError(
        `the host at ${address} requires a token: set ${variable} to the host's token`,
        cause,
      );
    case Code.PermissionDenied:
    case Code.InvalidArgument:
      return inputError(`the server at ${address} rejected the request: ${message}`, cause);
    case Code.Unimplemented:
      return inputError(
        `${address} is not a host or a node service of Gossip: use the port that gossip host --port or GRPC_PORT sets`,
        cause,
      );
    default:
      if (UNRESOLVED.includes((error.cause as NodeJS.ErrnoException | undefined)?.code ?? '')) {
        return inputError(`the host name in ${address} does not resolve to an address`, cause);
      }
      return null;
  }
}
