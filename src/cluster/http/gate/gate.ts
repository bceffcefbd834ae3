import type { TLSSocket } from 'node:tls';
import { showedRole } from '../../tls/credentials.ts';
import { isToken, TOKEN_HEADER } from '../../transport/token.ts';
import type { HttpHandler, HttpRequest } from '../handler.ts';
import {
  type CallMessage,
  firstBytes,
  largeMessages,
  type Refusal,
  readMessage,
  refuse,
  SMALL,
} from './message.ts';

/** Answers an admitted request. See `CallMessage` for `message`. */
export type AdmittedHandler = (
  ...call: [...Parameters<HttpHandler>, message: CallMessage]
) => unknown;

type Methods = Readonly<Record<string, 'large message' | 'stream'>>;

/** Returns the CORS headers of the response to a request, and whether it is the preflight of an allowed origin. */
export type Cors = (
  method: string | undefined,
  header: (name: string) => string | null | undefined,
) => { readonly headers: Readonly<Record<string, string>>; readonly isPreflight: boolean };

/** The callers that a gate admits, and what they may send. */
export interface GateRules {
  /** Whether callers need the certificate of a runner, except for /healthz. */
  readonly certified?: boolean;
  /** Lets pages of other origins call the server, and read its responses and refusals. */
  readonly cors?: Cors;
  /** Classifies a caller, or refuses it. */
  readonly judge: (
    request: HttpRequest,
    path: string,
  ) => 'authenticated' | 'unauthenticated' | Refusal;
  /** The methods, by path, whose input is not a single message of at most 64 KiB. */
  readonly methods?: Methods;
  /** Maximum size of a large message, and of all current ones together, in bytes. */
  readonly largest?: number;
}

/** The limits of a gate. */
interface GateLimits {
  /** Maximum number of open calls from unauthenticated callers. */
  readonly unauthenticated: number;
  /** How long the next 64 KiB of a message, or its end, may take to arrive, in milliseconds. */
  readonly patience: number;
}

/** The default limits of servers. */
export const GATE_LIMITS: GateLimits = { unauthenticated: 2048, patience: 10_000 };
const NOTHING = Buffer.alloc(0);
/** The reflection methods, which all servers have. */
const REFLECTION: Methods = {
  '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo': 'stream',
  '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo': 'stream',
};

/**
 * Creates the gate in front of a server's handler. Before any part of a message is decoded, it checks the caller and its
 * rights, the size of the message, the time that it takes, and the number of open calls.
 */
export function createGate(
  rules: GateRules,
  answer: AdmittedHandler,
  { unauthenticated: most, patience } = GATE_LIMITS,
): HttpHandler {
  const { certified = false, largest = SMALL } = rules;
  const methods: Methods = { ...REFLECTION, ...rules.methods };
  const calls = limitUnauthenticatedCalls(most);
  const readLarge = largeMessages(largest, patience);

  function judge(request: HttpRequest, path: string): ReturnType<GateRules['judge']> {
    const isKnown = !certified || showedRole(request.socket as TLSSocket, 'runner');
    if (!isKnown && path !== '/healthz') return uncertified(request.socket as TLSSocket);
    const who = rules.judge(request, path);
    return !isKnown && who === 'authenticated' ? 'unauthenticated' : who;
  }

  function read(request: HttpRequest, path: string, over: Promise<void>) {
    if (request.method !== 'POST') return NOTHING;
    if (methods[path] === 'stream') return firstBytes(request, patience);
    return methods[path] === 'large message'
      ? readLarge(request, over)
      : readMessage(request, { largest: SMALL, patience });
  }

  return async (request, response) => {
    const [path] = (request.url ?? '').split('?', 1);
    const cors = rules.cors?.(request.method, (name) => request.headers[name]?.toString());
    for (const [name, value] of Object.entries(cors?.headers ?? {}))
      response.setHeader(name, value);
    // Browsers send a preflight without credentials. Its response is the same for all paths.
    const who = cors?.isPreflight ? 'unauthenticated' : judge(request, path);
    const endConnection = () => {
      if ('stream' in response) response.stream.session?.destroy();
      else response.destroy();
    };
    // A refused caller may continue to send, so its call counts until it has ended.
    const call =
      who === 'authenticated'
        ? null
        : calls.enter(request.socket.remoteAddress ?? '', endConnection);
    let isOver = false;
    const over = new Promise<void>((resolve) => {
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
    const message = typeof who === 'string' ? await read(request, path, over) : who;
    if (isOver) return;
    if (message !== null && 'code' in message) return refuse(request, response, message);
    call?.received();
    await answer(request, response, message);
  };
}

/** Returns the refusal for a caller without the certificate of a runner. */
function uncertified({ authorized }: TLSSocket): Refusal {
  const problem = authorized
    ? 'this one has another role; use runner.pem and runner-key.pem'
    : 'it must be valid now, and from the authority in the --tls-ca of the server';
  return {
    code: 'permission_denied',
    message: `this server requires the certificate of a runner (--tls-cert, --tls-key): ${problem}`,
  };
}

/** Whether a request has this token. */
export function showsToken({ headers }: HttpRequest, token: string): boolean {
  const shown = headers[TOKEN_HEADER];
  return shown !== undefined && isToken(token, `${shown}`);
}

/** An open call of an unauthenticated caller. */
interface UnauthenticatedCall {
  /** Marks that the message has arrived. Calls without a message are closed before this one. */
  received(): void;
  /** Removes the call when it is over. */
  leave(): void;
}

/** The open calls of unauthenticated callers. Their number is limited, and no address can use up the limit. */
export interface UnauthenticatedCalls {
  /** Adds a call, and may close another one for it. `drop` closes this call if it has to make room later. */
  enter(address: string, drop: () => void): UnauthenticatedCall;
}

interface Call {
  readonly drop: () => void;
  waits: boolean;
}

/**
 * Creates room for `most` calls. When it is full, an address with at least its fair share loses a call: the oldest without a
 * message, or else the oldest. So a call that sends its message at once is answered, however many others are silent.
 */
function limitUnauthenticatedCalls(most: number): UnauthenticatedCalls {
  const byAddress = new Map<string, Set<Call>>();
  let count = 0;

  function remove(address: string, call: Call): void {
    const calls = byAddress.get(address);
    if (!calls?.delete(call)) return;
    count--;
    if (calls.size === 0) byAddress.delete(address);
  }

  function giveUpOne(): void {
    const share = count / byAddress.size;
    const [address, calls] = byAddress.entries().find(([, { size }]) => size >= share)!;
    const call = calls.values().find(({ waits }) => waits) ?? calls.values().next().value!;
    remove(address, call);
    call.drop();
  }

  return {
    enter(address, drop) {
      if (count === most) giveUpOne();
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
