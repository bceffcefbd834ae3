import type { Socket } from 'node:net';

/** Returns whether a connection may stay open after its exchange. If so, it counts until it closes. */
export type SocketBudget = (socket: Socket) => boolean;

/** The budget of a node that has its own process. */
export const UNLIMITED: SocketBudget = () => true;

/**
 * Creates a budget that the nodes of a process share, for both ends of their connections. In a dense graph, nearly each
 * exchange has a new partner, so idle connections would use up the file descriptors of the process.
 */
export function createSocketBudget(limit: number): SocketBudget {
  const kept = new Set<Socket>();
  return (socket) => {
    if (kept.has(socket)) return true;
    if (kept.size >= limit) return false;
    kept.add(socket.once('close', () => kept.delete(socket)));
    return true;
  };
}
