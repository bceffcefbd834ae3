import type { Socket } from 'node:net';

/** Connections that have not sent anything yet. Their number and their time are limited. */
export interface SilentConnections {
  /** Adds a connection. It is closed if it is still silent after the deadline, or is the oldest of too many. */
  add(socket: Socket): void;
  /** Closes all of these connections. */
  close(): void;
}

/** Default maximum number of silent connections. Real callers send at once, so only idle ones add up to this number. */
const MOST = 256;

/**
 * Waits for the first bytes of connections. Passes a connection that sends something in time to `spoke`, with these bytes,
 * and closes the others. So silent connections cannot block others.
 *
 * @param deadline how long a connection may be silent, in milliseconds
 * @param most maximum number of silent connections
 */
export function silentConnections(
  deadline: number,
  spoke: (socket: Socket, head: Buffer) => void,
  most = MOST,
): SilentConnections {
  const waiting = new Map<Socket, NodeJS.Timeout>();

  /** Whether the connection was still silent. */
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
        if (remove(socket)) spoke(socket, head);
      };
      waiting.set(
        socket,
        setTimeout(() => drop(socket), deadline),
      );
      socket.on('readable', onReadable);
      socket.on('error', () => drop(socket));
      socket.on('end', () => drop(socket));
      socket.on('close', () => remove(socket));
      if (waiting.size > most) drop(waiting.keys().next().value!);
    },
    close() {
      for (const socket of waiting.keys()) drop(socket);
    },
  };
}
