import type { TLSSocket } from 'node:tls';
import { hasPeerRole, type Role } from '../../tls/credentials.ts';
import { TOKEN_HEADER, tokensMatch } from '../../token.ts';
import type { HttpHandler, HttpRequest } from '../handler.ts';
import { readTimeout, writeTimeout } from '../timeout.ts';
import { createMessageBudget, GATE_LIMITS, type MessageLimits } from './limits.ts';
import {
  type CallMessage,
  createLargeMessageReader,
  MAX_SMALL_MESSAGE_BYTES,
  type Rejection,
  readMessage,
  rejectRequest,
  type TimeLimits,
  waitForFirstBytes,
} from './message.ts';
import { createPacer } from './pacing.ts';

/**
 * Handles a request that has passed admission control (see `createGate`). `message` is the complete request body, or
 * null for a streaming call that has sent its first bytes. The request's timeout is the time that the call has left.
 */
export type AdmittedHandler = (
  ...call: [...Parameters<HttpHandler>, message: CallMessage]
) => unknown;

type Methods = Readonly<Record<string, 'large message' | 'stream'>>;

/**
 * Returns the CORS headers for the response to a request, and whether the request is a preflight from an allowed
 * origin.
 */
export type Cors = (
  method: string | undefined,
  header: (name: string) => string | null | undefined,
) => { readonly headers: Readonly<Record<string, string>>; readonly isPreflight: boolean };

/** Defines which callers a gate admits, and what they may send. */
export interface GateRules {
  /** Whether callers must present a runner certificate. /healthz is exempt. */
  readonly certified?: boolean;
  /** The path that needs a host's certificate instead of a runner's. */
  readonly peerPath?: string;
  /** Allows web pages from other origins to call the server and read its responses, including rejections. */
  readonly cors?: Cors;
  /** Classifies a caller as authenticated or unauthenticated, or rejects it. */
  readonly judge: (
    request: HttpRequest,
    path: string,
  ) => 'authenticated' | 'unauthenticated' | Rejection;
  /**
   * The methods that take a large message or a stream, by path. All other methods take a single message of at most 64
   * KiB.
   */
  readonly methods?: Methods;
  /**
   * The size limit for large messages, in bytes. It applies both to each message and to the total of all large messages
   * in progress.
   */
  readonly largest?: number;
  /** Unlike large messages, these are handled side by side. */
  readonly limits?: MessageLimits;
}

const EMPTY_BODY = Buffer.alloc(0);
const EXPIRED: Rejection = { code: 'deadline_exceeded', message: 'the deadline has passed' };
const REFLECTION: Methods = {
  '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo': 'stream',
  '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo': 'stream',
};

/**
 * Creates the gate, which is the admission control in front of a server's handler. Before any part of a message is
 * decoded, the gate checks:
 * - the caller's identity and permissions,
 * - the size of the message,
 * - how long the message takes to arrive, and the caller's deadline,
 * - the number of open calls, and of those that begin at once.
 */
export function createGate(
  rules: GateRules,
  answer: AdmittedHandler,
  { unauthenticated: maxCalls, patience } = GATE_LIMITS,
): HttpHandler {
  const { certified = false, largest = MAX_SMALL_MESSAGE_BYTES } = rules;
  const methods: Methods = { ...REFLECTION, ...rules.methods };
  const calls = limitUnauthenticatedCalls(maxCalls);
  const readLarge = createLargeMessageReader(largest);
  const admit = createMessageBudget(MAX_SMALL_MESSAGE_BYTES);
  const pace = createPacer();

  function judge(request: HttpRequest, path: string): ReturnType<GateRules['judge']> {
    const role = path === rules.peerPath ? 'host' : 'runner';
    const isKnown = !certified || hasPeerRole(request.socket as TLSSocket, role);
    if (!isKnown && path !== '/healthz')
      return createCertificateRejection(request.socket as TLSSocket, role);
    const verdict = rules.judge(request, path);
    return !isKnown && verdict === 'authenticated' ? 'unauthenticated' : verdict;
  }

  function read(request: HttpRequest, path: string, limits: TimeLimits, closed: Promise<void>) {
    if (request.method !== 'POST') return EMPTY_BODY;
    if (methods[path] === 'stream') return waitForFirstBytes(request, limits);
    if (methods[path] === 'large message') return readLarge(request, limits, closed);
    const { reserve, release } = admit();
    void closed.then(release);
    return readMessage(request, rules.limits?.[path] ?? MAX_SMALL_MESSAGE_BYTES, limits, reserve);
  }

  return async (request, response) => {
    const [path] = (request.url ?? '').split('?', 1);
    const cors = rules.cors?.(request.method, (name) => request.headers[name]?.toString());
    for (const [name, value] of Object.entries(cors?.headers ?? {}))
      response.setHeader(name, value);
    // Do not authenticate preflights: browsers send them without credentials, and the response is the same for all
    // paths.
    const verdict = cors?.isPreflight ? 'unauthenticated' : judge(request, path);
    const endConnection = () => {
      if ('stream' in response) response.stream.session?.destroy();
      else response.destroy();
    };
    // A rejected caller may keep sending, so its call counts toward the limit until it ends.
    const call =
      verdict === 'authenticated'
        ? null
        : calls.enter(request.socket.remoteAddress ?? '', endConnection);
    let isOver = false;
    const closed = new Promise<void>((resolve) => {
      response.on('close', () => {
        isOver = true;
        call?.leave();
        resolve();
      });
    });
    if (cors?.isPreflight) {
      response.writeHead(204);
      return void response.end();
    }
    if (typeof verdict !== 'string') return rejectRequest(request, response, verdict);
    const timeoutMs = readTimeout(request.headers);
    // The handler refuses an invalid timeout.
    const deadline = Number.isNaN(timeoutMs) ? Infinity : performance.now() + timeoutMs;
    const message = await read(request, path, { patience, deadline }, closed);
    if (isOver) return;
    if (message !== null && 'code' in message) return rejectRequest(request, response, message);
    call?.received();
    if (deadline < Infinity && (await hasHungUp(request))) return void response.destroy();
    await pace(closed);
    if (isOver) return;
    const remainingMs = deadline - performance.now();
    if (remainingMs <= 0) return rejectRequest(request, response, EXPIRED);
    if (remainingMs < Infinity) writeTimeout(request.headers, remainingMs);
    await answer(request, response, message);
  };
}

/**
 * Whether an HTTP/1.1 caller has given up while its call waited in the socket, as when this process was frozen. It may
 * have written a newer value elsewhere since. The end of the connection shows only in the next poll of the event loop.
 * A caller without a deadline may end its side of the connection, and still wait for the response.
 */
async function hasHungUp({ httpVersionMajor, socket }: HttpRequest): Promise<boolean> {
  if (httpVersionMajor !== 1) return false;
  await new Promise((resolve) => setImmediate(setImmediate, resolve));
  return socket.readableEnded || socket.destroyed;
}

/** Returns the rejection for a caller that has no valid certificate for the role. */
function createCertificateRejection({ authorized }: TLSSocket, role: Role): Rejection {
  const flags =
    role === 'runner'
      ? 'gossip runner --tls-cert and --tls-key'
      : 'gossip node --tls-cert, --tls-key and --tls-ca';
  const problem = authorized
    ? `the presented certificate was issued for another role; use ${role}.pem and ${role}-key.pem`
    : 'the certificate must be present, currently valid, and issued by the authority that the server trusts (see gossip host --tls-ca or gossip node --tls-ca)';
  return {
    code: 'permission_denied',
    message: `this server requires the certificate of a ${role} (see ${flags}): ${problem}`,
  };
}

export function hasToken({ headers }: HttpRequest, token: string): boolean {
  const presented = headers[TOKEN_HEADER];
  return presented !== undefined && tokensMatch(token, `${presented}`);
}

/** An open call from an unauthenticated caller. */
interface UnauthenticatedCall {
  /** Records that the call's message has arrived. Calls that are still waiting for their message are evicted first. */
  received(): void;
  /** Removes the call when it is over. */
  leave(): void;
}

/**
 * Tracks the open calls from unauthenticated callers. Their total number is limited, and no single address can crowd
 * out the others.
 */
export interface UnauthenticatedCalls {
  /**
   * Adds a call, evicting another call if the limit is reached. `drop` is called to close this call if it is evicted
   * later.
   */
  enter(address: string, drop: () => void): UnauthenticatedCall;
}

interface Call {
  readonly drop: () => void;
  waits: boolean;
}

/**
 * Limits the number of open calls to `maxCalls`. At the limit, each new call evicts a call from an address that has at
 * least the average number of open calls: its oldest call that is still waiting for its message, or else its oldest
 * call. A call that sends its message promptly is therefore answered, no matter how many other calls send nothing.
 */
function limitUnauthenticatedCalls(maxCalls: number): UnauthenticatedCalls {
  const byAddress = new Map<string, Set<Call>>();
  let count = 0;

  function remove(address: string, call: Call): void {
    const calls = byAddress.get(address);
    if (!calls?.delete(call)) return;
    count--;
    if (calls.size === 0) byAddress.delete(address);
  }

  function evictOne(): void {
    const share = count / byAddress.size;
    const [address, calls] = byAddress.entries().find(([, { size }]) => size >= share)!;
    const call = calls.values().find(({ waits }) => waits) ?? calls.values().next().value!;
    remove(address, call);
    call.drop();
  }

  return {
    enter(address, drop) {
      if (count === maxCalls) evictOne();
      const call = { drop, waits: true };
      byAddress.set(address, (byAddress.get(address) ?? new Set<Call>()).add(call));
      count++;
      return {
        received() {
          call.waits = false;
        },
        leave: () => remove(address, call),
      };
    },
  };
}
