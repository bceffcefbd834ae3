import type { Socket } from 'node:net';
import { type Address, formatAddress } from '../../server/address.ts';
import { lookUpIPv4First, lookUpOrRecall } from '../../server/lookup.ts';
import {
  EXCHANGE_DEADLINE,
  MIN_BYTES_PER_MS,
  type PeerMessage,
  type PeerReply,
  refuse,
} from '../transport.ts';
import { UNLIMITED } from './budget.ts';
import { connectTo, REFUSED } from './connect.ts';
import {
  type Framing,
  formatPeerMessage,
  GOODBYE,
  PROGRESS,
  REFUSAL,
  readPlain,
  readSealed,
} from './messages.ts';

/** Initiates exchanges over TCP. It keeps one idle connection to each partner that allows it. */
export interface TcpClient {
  /**
   * Returns the outcome of an exchange with the partner at an address. It never throws, and never retries.
   *
   * @param framing of the request. Default: `keep-alive`
   * @param advice follows the reason if the partner rejects the request, by closing or with an invalid answer
   * @param signal closes the connection, which ends the exchange
   */
  exchange(
    address: Address,
    message: PeerMessage,
    framing?: Framing,
    advice?: string,
    signal?: AbortSignal,
  ): Promise<PeerReply>;
  /** Returns this node's address in the idle connection to a `host:port`, if it has one. */
  findLocalAddress(partner: string): string | undefined;
  /** Closes the idle connections. They do not keep the process alive in any case. */
  close(): void;
}

/**
 * How long after a request its connection may be used again, in milliseconds. A member calls each of the others only
 * rarely, and a new connection costs more bytes and time than its exchange. Common NATs keep an idle one for 4 minutes.
 */
export const REUSE_WINDOW_MS = { plain: 5000, sealed: 220_000 } as const;

/** They hear only of connections for sealed messages. */
interface ConnectionListeners {
  onConnect?(localAddress?: string): void;
  /** Gets the `host:port` of a partner that has closed a connection. */
  onClose?(partner: string): void;
}

/**
 * Creates a client.
 *
 * @param deadline for a whole exchange, in milliseconds
 */
export function createTcpClient(
  deadline = EXCHANGE_DEADLINE,
  mayKeep = UNLIMITED,
  { onConnect, onClose }: ConnectionListeners = {},
): TcpClient {
  const idle = new Map<string, { readonly socket: Socket; readonly endsAt: number }>();
  /** When the latest request began that a reused connection has answered. */
  let answeredAt = -Infinity;

  function takeIdle(key: string): Socket | null {
    const entry = idle.get(key);
    if (entry === undefined) return null;
    idle.delete(key);
    const { socket, endsAt } = entry;
    if (socket.readyState === 'open' && performance.now() < endsAt)
      return socket.off('data', closeIdle);
    socket.destroy();
    return null;
  }

  async function open(
    address: Address,
    isSealed: boolean,
    signal?: AbortSignal,
  ): Promise<Socket | PeerReply> {
    const key = formatAddress(address);
    const lookUp = isSealed ? lookUpOrRecall : lookUpIPv4First;
    try {
      const socket = await connectTo(address, lookUp, deadline, signal);
      if (isSealed) onConnect?.(socket.localAddress);
      return socket.unref().once('close', (hadError) => {
        const wasIdle = idle.get(key)?.socket === socket;
        if (wasIdle) idle.delete(key);
        if (isSealed && (wasIdle || hadError || socket.readableEnded)) onClose?.(key);
      });
    } catch (error) {
      const { message: reason, code } = error as NodeJS.ErrnoException;
      return {
        kind: 'unreachable',
        reason,
        ...(isSealed && code === REFUSED && { isClosed: true }),
      };
    }
  }

  /** Of two connections, it keeps the one that has carried more, because TCP has opened its window further. */
  function keep(key: string, socket: Socket, endsAt: number): void {
    const other = idle.get(key)?.socket;
    const isWorse = other !== undefined && countCarried(other) >= countCarried(socket);
    if (socket.destroyed || isWorse || !mayKeep(socket)) {
      socket.destroy();
      return;
    }
    idle.set(key, { socket, endsAt });
    other?.destroy();
  }

  function close(): void {
    for (const { socket } of idle.values()) socket.destroy();
    idle.clear();
  }

  return {
    async exchange(address, message, framing = 'keep-alive', advice, signal) {
      const key = formatAddress(address);
      const isSealed = 'sealed' in message;
      const startedAt = performance.now();
      const reused = takeIdle(key);
      const socket = reused ?? (await open(address, isSealed, signal));
      if ('kind' in socket) return socket;
      const abandon = (): void => void socket.destroy();
      signal?.addEventListener('abort', abandon);
      const request = { message, framing, advice, isReused: reused !== null, startedAt };
      const reply = await exchangeOn(socket, request, deadline);
      signal?.removeEventListener('abort', abandon);
      // After a change of this machine's address, or of its NAT, each of the others would cost a deadline too.
      const isLate = reply.kind === 'lost' && performance.now() - startedAt > deadline / 2;
      if (reused !== null && isLate && answeredAt < startedAt) close();
      if (reused !== null && reply.kind === 'reply') answeredAt = Math.max(answeredAt, startedAt);
      const endsAt = startedAt + REUSE_WINDOW_MS[isSealed ? 'sealed' : 'plain'];
      keep(key, socket, endsAt);
      return reply;
    },
    findLocalAddress: (partner) => idle.get(partner)?.socket.localAddress,
    close,
  };
}

function countCarried({ bytesRead, bytesWritten }: Socket): number {
  return bytesRead + bytesWritten;
}

/** Data on an idle connection is a goodbye, or would be taken for the next reply. */
function closeIdle(this: Socket): void {
  this.destroy();
}

interface Request {
  readonly message: PeerMessage;
  readonly framing: Framing;
  readonly advice?: string;
  readonly isReused: boolean;
  /** When the deadline began, as a time of `performance.now()`. */
  readonly startedAt: number;
}

/** Closes the socket, unless the request and the reply say that it can carry another exchange. */
function exchangeOn(
  socket: Socket,
  { message, framing, advice, isReused, startedAt }: Request,
  deadline: number,
): Promise<PeerReply> {
  const { promise, resolve } = Promise.withResolvers<PeerReply>();
  const remaining = Math.max(Math.round(startedAt + deadline - performance.now()), 0);
  let timer = setTimeout(fail, remaining, `no answer in ${deadline} ms`);
  const text = formatPeerMessage(message, framing);
  const isSealed = 'sealed' in message;
  const read = isSealed ? readSealed() : readPlain();
  let received = 0;

  function settle(reply: PeerReply, keepsAlive = false): void {
    clearTimeout(timer);
    socket.off('data', onData).off('error', onError).off('close', onClose);
    if (keepsAlive) socket.on('data', closeIdle);
    else socket.destroy();
    resolve(reply);
  }

  function fail(reason: string): void {
    settle({ kind: 'lost', reason });
  }

  function withAdvice(reason: string): string {
    return advice === undefined ? reason : `${reason} (${advice})`;
  }

  /** Each sign of progress starts the deadline again, but a drip does not keep the exchange open. */
  function extend(): void {
    if (performance.now() - startedAt > (text.length + received) / MIN_BYTES_PER_MS) return;
    clearTimeout(timer);
    timer = setTimeout(fail, deadline, `no progress in ${deadline} ms`);
  }

  function onData(data: Buffer): void {
    let begin = 0;
    while (isSealed && received === 0 && data[begin] === PROGRESS.charCodeAt(0)) begin++;
    const piece = data.subarray(begin);
    received += piece.length;
    const reply = read(piece);
    if (reply === 'incomplete' && isSealed) extend();
    if (reply === 'incomplete') return;
    const keepsAlive = framing === 'keep-alive' && reply.framing === framing;
    const isOnly = (line: string) => received === piece.length && piece.toString() === line;
    if (reply.message !== null) settle({ kind: 'reply', message: reply.message }, keepsAlive);
    else if (isReused && isOnly(GOODBYE)) settle({ kind: 'unreachable', reason: 'it has stopped' });
    else if (isSealed && isOnly(REFUSAL)) settle(refuse(withAdvice('it refused the message')));
    else fail(withAdvice(`its answer was not ${isSealed ? 'a sealed message' : 'name:value'}`));
  }

  function onError({ code, message: reason }: NodeJS.ErrnoException): void {
    // A partner that closes without reading the message resets the connection.
    const isUnread = received === 0 && (code === 'ECONNRESET' || code === 'EPIPE');
    if (isUnread) settle({ kind: 'unreachable', reason });
    else fail(reason);
  }

  function onClose(): void {
    fail(withAdvice(`it closed without ${received === 0 ? 'an' : 'a complete'} answer`));
  }

  socket.on('data', onData).on('error', onError).on('close', onClose);
  socket.write(text);
  return promise;
}
