import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import {
  create,
  type DescMessage,
  type DescMethod,
  fromBinary,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from '@bufbuild/protobuf';
import { ConnectError } from '@connectrpc/connect';
import {
  type ChannelCredentials,
  Client,
  credentials,
  Metadata,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { GossipError, inputError } from '../base/errors/index.ts';
import { formatAddress } from './address.ts';
import { type Endpoint, parseEndpoint, usesTls } from './endpoint.ts';
import { patchDenoHttp2 } from './http/deno-http2.ts';
import { createClientTlsOptions } from './tls/client-options.ts';
import { type ClientCredentials, ROLE_NAMES } from './tls/credentials.ts';

/** The credentials that a caller presents to hosts and node services. */
export interface Identity {
  /** The token that the hosts require, or an empty string if they require none. */
  readonly token: string;
  /** If present, calls to an address use TLS. For a URL, its scheme decides. */
  readonly credentials?: ClientCredentials;
}

/** Error fields for a stream that the server closed without an error. */
const ENDED = { code: status.UNAVAILABLE, details: '', metadata: new Metadata() };
/** Maximum message size in bytes: large enough for a graph with a million edges. */
export const MAX_MESSAGE_BYTES = 256 * 2 ** 20;

/**
 * Calls a unary method of a service. The request is a message or its encoded bytes. `deadline` is a timeout in
 * milliseconds.
 *
 * @throws GossipError `failed` if the call fails. The error message names the host that was called
 */
export type Unary<M extends DescMethod> = (
  request: MessageInitShape<M['input']> | Uint8Array,
  deadline?: number,
) => Promise<MessageShape<M['output']>>;

export interface Stream<M extends DescMethod> {
  write(request: MessageInitShape<M['input']>): void;
  /** Closes the stream immediately, without a call to `onEnd`. */
  cancel(): void;
}

export interface StreamEvents<M extends DescMethod> {
  onAnswer(answer: MessageShape<M['output']>): void;
  /** Called when the stream ends, with an error that says why it ended. */
  onEnd(error: GossipError): void;
}

/** A gRPC client for the services at one address. */
export interface Caller {
  unary<M extends DescMethod>(method: M): Unary<M>;
  stream<M extends DescMethod>(method: M, events: StreamEvents<M>): Stream<M>;
  /** Cancels pending calls and closes the connection. */
  close(): void;
}

export interface CallerSettings {
  /** Describes the called host in error messages, such as "the host at 10.0.0.7:50051". */
  readonly peerDescription: string;
  readonly metadata?: Readonly<Record<string, string>>;
  /** The default timeout of a call, in milliseconds. */
  readonly deadline: number;
  /** If present, calls to an address use TLS. See `createClientTlsOptions`. */
  readonly credentials?: ClientCredentials;
}

/** Creates a caller for the services at "host:port" or at a URL. */
export function createCaller(address: string, settings: CallerSettings): Caller {
  // HTTP also carries tabs and Latin-1, so `readSecret` allows them. The error of grpc-js would quote the token.
  if (Object.values(settings.metadata ?? {}).some((value) => /[^ -~]/.test(value))) {
    throw inputError(
      `the token for ${settings.peerDescription} has a character that gRPC cannot carry: use only printable ASCII in GOSSIP_TOKEN and GOSSIP_HOSTS_TOKEN`,
    );
  }
  patchDenoHttp2();
  const endpoint = parseEndpoint(address);
  const { url, host } = endpoint;
  const pathPrefix = url?.slice(new URL(url).origin.length) ?? '';
  // TLS cannot send an IP address as the server name.
  const namesRole =
    usesTls(endpoint, settings.credentials) && (url === undefined || isIP(host) > 0);
  const channel = createChannelCredentials(endpoint, settings.credentials);
  // The default scheme would create a DNS resolver even for an address.
  const scheme = isIP(host) === 4 ? 'ipv4:' : '';
  const client = new Client(scheme + formatAddress(endpoint), channel, {
    // Nothing reads these statistics, which each call would update.
    'grpc.enable_channelz': 0,
    'grpc.max_receive_message_length': MAX_MESSAGE_BYTES,
    'grpc.max_send_message_length': MAX_MESSAGE_BYTES,
    // Ignore proxy environment variables: they are meant for remote servers, not for simulation hosts.
    'grpc.enable_http_proxy': 0,
    // Give each client its own subchannel pool. With the shared pool, a new client would inherit the reconnect backoff
    // of an earlier client whose connection was refused.
    'grpc.use_local_subchannel_pool': 1,
    ...(namesRole && { 'grpc.ssl_target_name_override': ROLE_NAMES.host }),
  });
  const metadata = new Metadata();
  for (const [key, value] of Object.entries(settings.metadata ?? {})) metadata.set(key, value);
  const calls = new Set<{ cancel(): void }>();

  function createMethodDefinition<M extends DescMethod>(method: M) {
    const input: DescMessage = method.input;
    return {
      path: `${pathPrefix}/${method.parent.typeName}/${method.name}`,
      input,
      serialize: (message: MessageShape<DescMessage> | Uint8Array) => {
        const bytes = message instanceof Uint8Array ? message : toBinary(input, message);
        return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      },
      deserialize: (bytes: Buffer) => fromBinary(method.output, bytes) as MessageShape<M['output']>,
    };
  }

  return {
    unary<M extends DescMethod>(method: M): Unary<M> {
      const { path, input, serialize, deserialize } = createMethodDefinition(method);
      return (request, deadline = settings.deadline) =>
        new Promise((resolve, reject) => {
          const call = client.makeUnaryRequest(
            path,
            serialize,
            deserialize,
            request instanceof Uint8Array
              ? request
              : create(input, request as MessageInitShape<DescMessage>),
            metadata,
            { deadline: Date.now() + deadline },
            (error: ServiceError | null, response) => {
              calls.delete(call);
              if (error === null) resolve(response!);
              else reject(createCallError(settings.peerDescription, method.name, error));
            },
          );
          calls.add(call);
        });
    },
    stream(method, { onAnswer, onEnd }) {
      const { path, input, serialize, deserialize } = createMethodDefinition(method);
      const call = client.makeBidiStreamRequest(path, serialize, deserialize, metadata);
      calls.add(call);
      let canceled = false;
      const end = (error: ServiceError) => {
        if (!calls.delete(call) || canceled) return;
        onEnd(createCallError(settings.peerDescription, method.name, error));
      };
      call.on('data', onAnswer);
      call.on('error', end);
      call.on('end', () => end(Object.assign(new Error('the stream was closed'), ENDED)));
      return {
        write(request) {
          call.write(create(input, request as MessageInitShape<DescMessage>));
        },
        cancel() {
          canceled = true;
          call.cancel();
        },
      };
    },
    close() {
      for (const call of calls) call.cancel();
      client.close();
    },
  };
}

function createChannelCredentials(endpoint: Endpoint, own?: ClientCredentials): ChannelCredentials {
  if (!usesTls(endpoint, own)) return credentials.createInsecure();
  const tls = createClientTlsOptions(endpoint, own);
  const [ca, key, cert] = [tls.ca, tls.key, tls.cert].map((pem) => (pem ? Buffer.from(pem) : null));
  return credentials.createSsl(ca, key, cert, { checkServerIdentity: tls.checkServerIdentity });
}

/** Returns the error of a failed call, with gRPC's error as its cause. */
export function createCallError(
  whom: string,
  call: string,
  error: Error & Partial<ServiceError>,
): GossipError {
  const details = decodeErrorMessage(error.details || error.message);
  return new GossipError('failed', `${whom} did not answer ${call}: ${details}`, { cause: error });
}

/** Returns the status code of a failed call over gRPC or Connect, which share their codes, and the server's own words. */
export function readStatus({ cause }: GossipError): { code?: number; text: string } {
  if (cause instanceof ConnectError) return { code: cause.code, text: cause.rawMessage };
  const { code, details = '' } = (cause ?? {}) as Partial<ServiceError>;
  return { code, text: decodeErrorMessage(details) };
}

/** Percent-decodes a server's error message. Some servers escape more characters than the gRPC client decodes. */
function decodeErrorMessage(message: string): string {
  try {
    return decodeURIComponent(message);
  } catch {
    return message;
  }
}

/**
 * Checks that the host name of each address or URL resolves.
 *
 * @throws GossipError `input`, naming the first address that is invalid or does not resolve
 */
export async function resolveAll(addresses: readonly string[]): Promise<void> {
  await Promise.all(
    addresses.map(async (address) => {
      const { host } = parseEndpoint(address);
      try {
        await lookup(host);
      } catch (cause) {
        throw inputError(
          `the host name in ${address} does not resolve (${(cause as Error).message}): use the name or address of an existing machine`,
          { cause },
        );
      }
    }),
  );
}
