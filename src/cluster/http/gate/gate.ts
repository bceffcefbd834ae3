import type { TLSSocket } from 'node:tls';
import { showedRole } from '../../tls/index.ts';
import type { Handler } from '../handler.ts';
import { firstBytes, largeMessages, type Message, readMessage, SMALL } from './message.ts';
import { type Refusal, refuse } from './refusal.ts';
import { createGuests } from './unauthenticated-calls.ts';

/** A request whose message has not been read. */
export type Asked = Parameters<Handler>[0];

/** Answers an admitted request. See `Message` for `message`. */
export type Answer = (...asked: [...Parameters<Handler>, message: Message]) => unknown;

type Methods = Readonly<Record<string, 'large message' | 'stream'>>;

/** The callers that a gate admits, and what they may send. */
export interface GateRules {
  /** Whether callers need the certificate of a runner, except for /healthz. */
  readonly certified?: boolean;
  /** Classifies a caller: the owner, a guest (an unauthenticated caller), or a refusal. */
  readonly judge: (asked: Asked, path: string) => 'owner' | 'guest' | Refusal;
  /** The methods, by path, whose input is not a single message of at most 64 KiB. */
  readonly methods?: Methods;
  /** Maximum size of a large message, and of all current ones together, in bytes. */
  readonly largest?: number;
}

/** The limits of a gate. */
export interface GateLimits {
  /** Maximum number of open calls from guests. */
  readonly guests: number;
  /** How long the next 64 KiB of a message, or its end, may take to arrive, in milliseconds. */
  readonly patience: number;
}

/** The default limits of servers. */
export const GATE_LIMITS: GateLimits = { guests: 2048, patience: 10_000 };
const NOTHING = Buffer.alloc(0);
/** The reflection method, which all servers have. */
const REFLECTION = '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo';
const UNCERTIFIED: Refusal = {
  code: 'permission_denied',
  message: 'this server requires the certificate of a runner (--tls-cert, --tls-key)',
};

/**
 * Creates the gate in front of a server's handler. Before any part of a message is decoded, it checks the caller and its
 * rights, the size of the message, the time that it takes, and the number of open calls.
 */
export function createGate(
  rules: GateRules,
  answer: Answer,
  { guests: most, patience } = GATE_LIMITS,
): Handler {
  const { certified = false, largest = SMALL } = rules;
  const methods: Methods = { [REFLECTION]: 'stream', ...rules.methods };
  const guests = createGuests(most);
  const readLarge = largeMessages(largest, patience);

  function judge(request: Asked, path: string): ReturnType<GateRules['judge']> {
    const isKnown = !certified || showedRole(request.socket as TLSSocket, 'runner');
    if (!isKnown && path !== '/healthz') return UNCERTIFIED;
    const who = rules.judge(request, path);
    return !isKnown && who === 'owner' ? 'guest' : who;
  }

  function read(request: Asked, path: string, over: Promise<void>) {
    if (request.method !== 'POST') return NOTHING;
    if (methods[path] === 'stream') return firstBytes(request, patience);
    return methods[path] === 'large message'
      ? readLarge(request, over)
      : readMessage(request, { largest: SMALL, patience });
  }

  return async (request, response) => {
    const [path] = (request.url ?? '').split('?', 1);
    const who = judge(request, path);
    const endConnection = () => {
      if ('stream' in response) response.stream.session?.destroy();
      else response.destroy();
    };
    // A refused caller may continue to send, so its call counts until it has ended.
    const guest =
      who === 'owner' ? null : guests.enter(request.socket.remoteAddress ?? '', endConnection);
    let isOver = false;
    const over = new Promise<void>((resolve) => {
      response.on('close', () => {
        isOver = true;
        guest?.leave();
        resolve();
      });
    });
    const message = typeof who === 'string' ? await read(request, path, over) : who;
    if (isOver) return;
    if (message !== null && 'code' in message) return refuse(request, response, message);
    guest?.speak();
    await answer(request, response, message);
  };
}
