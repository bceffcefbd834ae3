import type { Socket } from 'node:net';

/** Tracks the connections that have not sent anything yet, and limits their number and lifetime. */
export interface SilentConnections {
  /**
   * Starts tracking a connection. The connection is closed if it sends nothing before the timeout. If the number of
   * silent connections exceeds the limit, the oldest silent connection is closed.
   */
  add(socket: Socket): void;
  close(): void;
}

/**
 * The default limit on connections that have not sent anything yet. Legitimate callers send data immediately, so their
 * connections count toward the limit only briefly.
 */
const DEFAULT_MAX_CONNECTIONS = 256;

/**
 * Waits for the first bytes of each connection. A connection that sends data before the timeout is passed to
 * `onFirstBytes` with those bytes. Other connections are closed, so that silent connections cannot block active ones.
 *
 * @param timeoutMs how long a connection may be silent, in milliseconds
 * @param maxConnections the maximum number of silent connections
 */
export function silentConnections(
  timeoutMs: number,
  onFirstBytes: (socket: Socket, head: Buffer) => void,
  maxConnections = DEFAULT_MAX_CONNECTIONS,
): SilentConnections {
  const waiting = new Map<Socket, NodeJS.Timeout>();

  /** Stops tracking a connection. Returns whether it was still being tracked. */
  function remove(socket: Socket): boolean {
    clearTimeout(waiting.get(socket));
    return waiting.delete(socket);
  }

  function drop(socket: Socket): void {
    if (remove(socket)) socket.destroy();
  }

  return {
    add(socket) {
      const onReadable = () => {
        const head: Buffer | null = socket.read();
        if (head === null) return;
        socket.off('readable', onReadable);
        if (remove(socket)) onFirstBytes(socket, head);
      };
      waiting.set(
        socket,
        setTimeout(() => drop(socket), timeoutMs),
      );
      socket.on('readable', onReadable);
      socket.on('error', () => drop(socket));
      socket.on('end', () => drop(socket));
      socket.on('close', () => remove(socket));
      if (waiting.size > maxConnections) drop(waiting.keys().next().value!);
    },
    close() {
      for (const socket of waiting.keys()) drop(socket);
    },
  };
}
