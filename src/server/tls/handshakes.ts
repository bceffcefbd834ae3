import type { Socket } from 'node:net';
import { createServer, type TLSSocket } from 'node:tls';
import { type Credentials, followRenewals, type Renewable } from './credentials.ts';

/** Maximum duration of a handshake, in milliseconds. */
const DEADLINE = 10_000;
/**
 * Maximum number of concurrent handshakes. A handshake takes milliseconds, so only stalled handshakes can reach this
 * limit.
 */
const MAX_HANDSHAKES = 1024;

/** Incoming connections whose TLS handshake is not finished. */
export interface Handshakes {
  add(socket: Socket): void;
  /** Closes all connections that are still in their handshake. */
  close(): void;
}

/**
 * Performs the TLS handshake for incoming connections and passes them to `onSecure`. Clients without a trusted
 * certificate are passed on too, so check them with `hasPeerRole`.
 *
 * To keep stalled connections from blocking others, a connection is closed if its handshake takes too long. If too many
 * handshakes are pending, the oldest is aborted.
 *
 * @param protocols the supported ALPN protocols in order of preference; empty for none
 */
export function createHandshakes(
  credentials: Renewable<Credentials>,
  protocols: readonly string[],
  onSecure: (socket: TLSSocket) => void,
): Handshakes {
  const waiting = new Map<string, Socket>();
  const server = followRenewals(credentials, (current) =>
    createServer({
      ...current,
      ...(protocols.length > 0 && { ALPNProtocols: [...protocols] }),
      requestCert: current.ca !== undefined,
      rejectUnauthorized: false,
      handshakeTimeout: DEADLINE,
    })
      .on('tlsClientError', (_, socket) => socket.destroy())
      .on('secureConnection', finish),
  );

  function finish(socket: TLSSocket): void {
    waiting.delete(toConnectionKey(socket));
    // Node 22 reports a forged certificate only now, also on a socket that `onSecure` has closed.
    socket.on('error', () => {});
    onSecure(socket);
  }

  return {
    add(socket) {
      const name = toConnectionKey(socket);
      waiting.set(name, socket);
      socket.on('close', () => waiting.delete(name));
      if (waiting.size > MAX_HANDSHAKES) waiting.values().next().value!.destroy();
      server().emit('connection', socket);
    },
    close() {
      for (const socket of waiting.values()) socket.destroy();
    },
  };
}

/** Returns a key for a connection that is the same for the plain socket and the TLS socket that wraps it. */
function toConnectionKey({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}
