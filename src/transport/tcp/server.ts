import { createServer, type Server, type Socket } from 'node:net';
import {
  EXCHANGE_DEADLINE,
  isSealedMessage,
  MAX_SEALED_BYTES,
  MIN_BYTES_PER_MS,
  type PeerMessage,
} from '../transport.ts';
import { UNLIMITED } from './budget.ts';
import { REUSE_WINDOW_MS } from './client.ts';
import {
  type Framing,
  formatPeerMessage,
  GOODBYE,
  MAX_PLAIN_BYTES,
  type MessageReader,
  PROGRESS,
  REFUSAL,
  type ReceivedMessage,
  readPlain,
} from './messages.ts';

/** Answers exchanges over TCP, once `server` listens. */
export interface TcpServer {
  readonly server: Server;
  /** Answers the exchanges that have begun, within a deadline in milliseconds, and closes all connections. */
  close(deadline?: number): Promise<void>;
}

/** The limit on connections that wait for their first message. Beyond it, the oldest is closed. */
const MAX_NEW_CONNECTIONS = 256;
/**
 * The limit on connections that stay open after an exchange. Beyond it, replies announce that their connection ends.
 * Closing an idle one instead could lose an exchange that is on its way. Only nodes with the token can send sealed
 * messages, and each member of the largest cluster may keep one connection.
 */
const MAX_KEPT_CONNECTIONS = { plain: 256, sealed: 2048 };
/** The time for a connection's next message, in milliseconds. No initiator waits for a reply after it. */
const MESSAGE_TIMEOUT_MS = REUSE_WINDOW_MS.plain + EXCHANGE_DEADLINE;
/** The same once a sealed message has been accepted on it. */
const SEALED_TIMEOUT_MS = REUSE_WINDOW_MS.sealed + EXCHANGE_DEADLINE;
/** The least time between two reports of progress, in milliseconds. */
const PROGRESS_MS = 1000;
/** How long a peer that has connected may take to send its message when the server closes, in milliseconds. */
const CLOSING_DEADLINE_MS = 500;

/**
 * Creates a server. A connection that sends an invalid message, or none, is closed without a reply. A sealed
 * message that `answer` does not accept gets `REFUSAL`.
 *
 * @param answer returns the reply. For an invalid message, or one that is cut short, it gets null and returns null
 */
export function createTcpServer(
  answer: (
    message: PeerMessage | null,
    socket: Pick<Socket, 'remoteAddress' | 'localAddress'>,
    framing: Framing | 'cut short',
  ) => PeerMessage | null,
  mayKeep = UNLIMITED,
  startMessage = readPlain,
): TcpServer {
  const waiting = new Set<Socket>();
  const kept = new Set<Socket>();
  const server = createServer({ noDelay: true }, serve);

  function drop(socket: Socket): void {
    waiting.delete(socket);
    kept.delete(socket);
    socket.destroy();
  }

  function respond(socket: Socket, { message, framing }: ReceivedMessage): void {
    const reply = answer(message, socket, framing);
    const maxKept = MAX_KEPT_CONNECTIONS[isSealedMessage(message) ? 'sealed' : 'plain'];
    const hasRoom = server.listening && (kept.has(socket) || kept.size < maxKept);
    waiting.delete(socket);
    if (reply === null && isSealedMessage(message)) socket.end(REFUSAL, () => drop(socket));
    else if (reply === null) drop(socket);
    else if (framing === 'keep-alive' && hasRoom && mayKeep(socket)) {
      kept.add(socket);
      socket.write(formatPeerMessage(reply, framing));
      // Only a peer that does not read its replies can leave more than one here.
      const limit = 'sealed' in reply ? 2 * MAX_SEALED_BYTES : socket.writableHighWaterMark;
      if (socket.writableLength >= limit) drop(socket);
    } else {
      const text = formatPeerMessage(reply, framing === 'none' ? 'none' : 'close');
      socket.end(text, () => drop(socket));
    }
  }

  function serve(socket: Socket): void {
    const { remoteAddress } = socket;
    let timer = setTimeout(drop, MESSAGE_TIMEOUT_MS, socket);
    let read: MessageReader | null = null;
    /** What has arrived of a message since it began, or since the last report. */
    let progress = { since: 0, bytes: 0 };

    function noteProgress(bytes: number): void {
      const now = performance.now();
      progress.bytes += bytes;
      const time = now - progress.since;
      if (
        time < PROGRESS_MS ||
        progress.bytes <= Math.max(time * MIN_BYTES_PER_MS, MAX_PLAIN_BYTES)
      )
        return;
      progress = { since: now, bytes: 0 };
      timer.refresh();
      socket.write(PROGRESS);
    }

    socket.on('data', (piece: Buffer) => {
      if (socket.writableEnded) return;
      if (read === null) progress = { since: performance.now(), bytes: 0 };
      read ??= startMessage();
      const request = read(piece);
      if (request === 'incomplete') return noteProgress(piece.length);
      read = null;
      if (request.message !== null && 'sealed' in request.message) {
        clearTimeout(timer);
        timer = setTimeout(drop, SEALED_TIMEOUT_MS, socket);
      } else timer.refresh();
      respond(socket, request);
    });
    socket.on('error', () => drop(socket));
    socket.on('close', () => {
      clearTimeout(timer);
      drop(socket);
      if (read !== null) answer(null, { remoteAddress }, 'cut short');
    });
    waiting.add(socket);
    if (waiting.size > MAX_NEW_CONNECTIONS) drop(waiting.values().next().value!);
  }

  return {
    server,
    async close(deadline = CLOSING_DEADLINE_MS) {
      const timer = setTimeout(() => [...waiting, ...kept].forEach(drop), deadline);
      for (const socket of kept) if (!socket.writableEnded) socket.end(GOODBYE);
      await new Promise((resolve) => server.close(resolve));
      clearTimeout(timer);
    },
  };
}
