import { setTimeout as sleep } from 'node:timers/promises';
import { type DescMethodUnary, equals } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { GossipError, inputError } from '../base/errors/index.ts';
import { Gossip } from '../base/gen/gossip/gossip_pb.ts';
import { EntryService } from '../base/gen/gossip/v1/entries_pb.ts';
import { MemberService } from '../base/gen/gossip/v1/members_pb.ts';
import {
  NewsService,
  NodeService,
  type NodeState,
  NodeStateSchema,
  type TakeStepsResponse,
} from '../base/gen/gossip/v1/node_pb.ts';
import {
  type Caller,
  type CallerSettings,
  createCaller,
  MAX_MESSAGE_BYTES,
  type Unary,
} from '../server/caller.ts';
import { parseEndpoint, toBaseUrl } from '../server/endpoint.ts';
import { createAgent } from '../server/http/agent.ts';
import { rejectOtherProtocol } from '../server/protocol.ts';
import { TOKEN_HEADER } from '../server/token.ts';
import { explainStatus } from '../transport/http.ts';
import { STEP_METHODS } from './steps/steps.ts';
import { openStepStream, type StepStream } from './steps/stream.ts';

const { put, get, list, inspectEntry } = EntryService.method;
const METHODS = {
  ...Gossip.method,
  ...NodeService.method,
  ...NewsService.method,
  put,
  get,
  delete: EntryService.method.delete,
  list,
  inspectEntry,
  listMembers: MemberService.method.list,
};
type Methods = typeof METHODS;

/** A client of a node service. Calls throw a GossipError `failed` that names the node. */
export type NodeClient = {
  readonly [Name in Exclude<keyof Methods, 'gossip'>]: Unary<Methods[Name]>;
} & {
  /** Only a response on the stream reports the exchange. */
  gossip(request: object, deadline?: number): Promise<Pick<TakeStepsResponse, 'exchange'>>;
  /**
   * Begins to open a stream for the steps of runs, unless that was tried before. Calls are unary until the node has
   * answered on it, and after it has ended, so a node or proxy without streams needs no special case.
   */
  openStream(): void;
  /** Returns the neighbor that the node has announced on the stream for its next turn, or an empty string. */
  nextPartner(): string;
  /** Cancels in-flight calls and closes the connection. */
  close(): void;
};

/** A client, and the state that its node had when it connected. */
export interface ConnectedNode<State = NodeState> {
  readonly address: string;
  readonly client: NodeClient;
  readonly state: State;
}

export interface NodeCallSettings
  extends Pick<CallerSettings, 'peerDescription' | 'deadline' | 'credentials'> {
  /** The deadline of the first call, in milliseconds. Default: `deadline`. */
  readonly connectDeadline?: number;
  /** The token to send at once, if the node is known to require it. */
  readonly token?: string;
  /** Whether no proxy can be between this process and the node, so that one stream may last. */
  readonly isDirect?: boolean;
  /** Returns the token, or an empty string. It is called only if the node asks for one. */
  readonly readToken: () => string;
  /** The environment variable with the token, for messages. */
  readonly variable?: string;
  readonly signal?: AbortSignal;
}

/** The time between two calls that follow a node, in milliseconds. */
const POLL_INTERVAL = 250;
/** The deadline of a call to an idle node, in milliseconds. */
export const SHORT_DEADLINE = 5000;
/** The deadline of other calls, in milliseconds. It is longer than a node's own deadline for a neighbor's reply. */
export const CALL_DEADLINE = 30_000;

/**
 * Connects to the node at "host:port" over gRPC, or over the Connect protocol if it is a fetch handler, which has no
 * gRPC. A URL is always called with Connect, which passes any HTTP proxy. `state` is null for a gRPC server without
 * NodeService, such as a node of the original Python implementation.
 *
 * @throws GossipError `input` if the node rejects the token or speaks another protocol, and `failed` if it does not answer
 */
export async function connectToNode(
  address: string,
  settings: NodeCallSettings,
): Promise<ConnectedNode<NodeState | null>> {
  const { peerDescription, variable = 'GOSSIP_TOKEN', signal } = settings;

  async function connect(
    create: typeof createConnectCaller,
    token = '',
  ): Promise<ConnectedNode<NodeState | null>> {
    signal?.throwIfAborted();
    const metadata = token === '' ? undefined : { [TOKEN_HEADER]: token };
    const client = createNodeClient(create(address, { ...settings, metadata }), settings);
    signal?.addEventListener('abort', client.close);
    try {
      const { node = null } = await client.inspectNode({}, settings.connectDeadline);
      return { address, client, state: node };
    } catch (error) {
      // gRPC and Connect share their codes.
      const { code } = (error as GossipError).cause as { code: Code };
      if (code === Code.Unimplemented && create === createCaller)
        return { address, client, state: null };
      client.close();
      if (code === Code.Unauthenticated) {
        const known = token === '' ? settings.readToken() : '';
        if (known !== '') return await connect(create, known);
        const problem = token === '' ? 'requires a token' : 'has another token';
        throw inputError(`${peerDescription} ${problem}: set ${variable} to the node's token`);
      }
      if (create !== createCaller || code === Code.DeadlineExceeded) throw error;
      return await connect(createConnectCaller).catch((other) => {
        const hasTimedOut = other.cause?.code === Code.DeadlineExceeded;
        throw other.code === 'input' || hasTimedOut ? other : error;
      });
    } finally {
      signal?.removeEventListener('abort', client.close);
    }
  }

  const node = await connect(
    parseEndpoint(address).url === undefined ? createCaller : createConnectCaller,
    settings.token,
  );
  try {
    if (node.state !== null) rejectOtherProtocol(peerDescription, node.state.protocol);
    return node;
  } catch (error) {
    node.client.close();
    throw error;
  }
}

/**
 * Yields the state of a node, and then each state that differs from the last, until the signal aborts. It asks four
 * times a second, so it misses states in between. Closes the client at the end.
 *
 * @throws GossipError `failed` when the node no longer answers
 */
export async function* pollNode(
  { client, state }: ConnectedNode,
  signal: AbortSignal,
): AsyncGenerator<NodeState> {
  signal.addEventListener('abort', client.close);
  try {
    yield state;
    for (let last = state; ; ) {
      await sleep(POLL_INTERVAL, undefined, { signal });
      const { node = last } = await client.inspectNode({}, SHORT_DEADLINE);
      if (!equals(NodeStateSchema, node, last)) yield node;
      last = node;
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    signal.removeEventListener('abort', client.close);
    client.close();
  }
}

/** Waits for all connections. If one fails, closes the others, and throws the first error. */
export async function allOrClose<Node extends { readonly client: NodeClient }>(
  connections: readonly Promise<Node>[],
): Promise<Node[]> {
  const results = await Promise.allSettled(connections);
  const nodes = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failure = results.find((result) => result.status === 'rejected');
  if (failure === undefined) return nodes;
  closeAll(nodes);
  throw failure.reason;
}

export function closeAll(nodes: readonly { readonly client: NodeClient }[]): void {
  for (const node of nodes) node.client.close();
}

/** A caller that may lack streams. */
type NodeCaller = Caller | Pick<Caller, 'unary' | 'close'>;

function createNodeClient(caller: NodeCaller, settings: NodeCallSettings): NodeClient {
  let steps: StepStream | undefined;

  function createCall(method: DescMethodUnary): Unary<DescMethodUnary> {
    const unary = caller.unary(method);
    const step = STEP_METHODS.get(method);
    if (step === undefined) return unary;
    return (request, deadline = settings.deadline) =>
      steps?.isOpen() ? steps.take(step, method, deadline) : unary(request, deadline);
  }

  const methods = Object.entries(METHODS);
  return {
    ...Object.fromEntries(methods.map(([name, method]) => [name, createCall(method)])),
    openStream() {
      if ('stream' in caller)
        steps ??= openStepStream(caller, settings, settings.isDirect ? Infinity : undefined);
    },
    nextPartner: () => steps?.nextPartner() ?? '',
    close: caller.close,
  } as NodeClient;
}

/** Creates a caller for the Connect protocol over HTTP/1.1, which every server of a fetch handler speaks. */
function createConnectCaller(
  address: string,
  { peerDescription, metadata, credentials, deadline: defaultDeadline }: CallerSettings,
): NodeCaller {
  const endpoint = parseEndpoint(address);
  const agent = createAgent(endpoint, credentials);
  const transport = createConnectTransport({
    baseUrl: toBaseUrl(endpoint, credentials),
    readMaxBytes: MAX_MESSAGE_BYTES,
    httpVersion: '1.1',
    // An empty message has no bytes in binary, and Deno fails on an empty write over TLS.
    useBinaryFormat: !('Deno' in globalThis),
    nodeOptions: { agent },
  });
  return {
    unary:
      (method) =>
      async (request, deadline = defaultDeadline) => {
        try {
          const call = transport.unary(
            method as DescMethodUnary,
            undefined,
            deadline,
            metadata,
            request as never,
          );
          return (await call).message as never;
        } catch (reason) {
          const cause = ConnectError.from(reason);
          const fix = explainStatus(Number(/^HTTP (\d+)$/.exec(cause.rawMessage)?.[1]));
          throw new GossipError(
            'failed',
            `${peerDescription} did not answer ${method.name}: ${cause.rawMessage}${fix && `: ${fix}`}`,
            { cause },
          );
        }
      },
    close: () => agent.destroy(),
  };
}
