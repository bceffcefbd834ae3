import type { Socket } from 'node:net';
import { createServer, type TLSSocket } from 'node:tls';
import type { Credentials } from './credentials.ts';

/** Maximum duration of a handshake, in milliseconds. */
const DEADLINE = 10_000;
/** Maximum number of simultaneous handshakes. A handshake takes milliseconds, so only stalled ones add up to this number. */
const MOST = 1024;

/** Incoming connections whose TLS handshake is not finished. */
export interface Handshakes {
  add(socket: Socket): void;
  /** Closes all of these connections. */
  close(): void;
}

/**
 * Performs the TLS handshake of incoming connections, and passes them on. Callers without a trusted certificate are passed
 * on too; use `showedRole` to check them. Closes connections whose handshake takes too long, and the oldest one if there are
 * too many. So stalled connections cannot block others.
 *
 * @param protocols the supported protocols for ALPN, best first; empty for none
 */
export function createHandshakes(
  credentials: Credentials,
  protocols: readonly string[],
  onSecure: (socket: TLSSocket) => void,
): Handshakes {
  const waiting = new Map<string, Socket>();
  const server = createServer({
    ...credentials,
    ...(protocols.length > 0 && { ALPNProtocols: [...protocols] }),
    requestCert: credentials.ca !== undefined,
    rejectUnauthorized: false,
    handshakeTimeout: DEADLINE,
  });
  server.on('tlsClientError', (_, socket) => socket.destroy());
  server.on('secureConnection', (socket) => {
    waiting.delete(nameOf(socket));
    onSecure(socket);
  });
  return {
    add(socket) {
      const name = nameOf(socket);
      waiting.set(name, socket);
      socket.on('close', () => waiting.delete(name));
      if (waiting.size > MOST) waiting.values().next().value!.destroy();
      server.emit('connection', socket);
    },
    close() {
      for (const socket of waiting.values()) socket.destroy();
    },
  };
}

/** Returns a name for a connection, which is the same before and after encryption. */
function nameOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}
