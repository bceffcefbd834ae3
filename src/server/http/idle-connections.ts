import type { Server } from 'node:http';
import type { Socket } from 'node:net';

/**
 * How long a connection may be idle, in milliseconds. Load balancers commonly reuse one for 60 s, and answer with 502
 * if the server closes it as they send a request.
 */
const IDLE_TIMEOUT_MS = 75_000;

const IDLE_LIMITS = {
  /** The maximum number of connections that stay idle for longer than `graceMs`. */
  maxConnections: 1024,
  /**
   * How long any number of connections may be idle, in milliseconds. Clients such as `createAgent` count on the 5 s
   * that most servers allow.
   */
  graceMs: 5000,
  /** The time between checks while there are more connections than the maximum, in milliseconds. */
  intervalMs: 1000,
};

/** The HTTP/1.1 connections of a server that wait for another request. */
export interface IdleConnections {
  /** From now on, keeps none for longer than the grace period, so that a shutdown does not wait for their timeout. */
  drain(): void;
}

/**
 * Makes a server keep idle HTTP/1.1 connections for longer than load balancers do. If there are too many, it closes
 * those that have been idle longest.
 */
export function keepIdleConnections(
  server: Server,
  { maxConnections, graceMs, intervalMs } = IDLE_LIMITS,
): IdleConnections {
  /** The last request of each connection. With pipelining, the end of an earlier one does not make it idle. */
  const lastRequests = new Map<Socket, { answeredAt: number }>();
  let limit = maxConnections;
  let isScheduled = false;

  function scheduleCheck(): void {
    if (isScheduled || lastRequests.size <= limit) return;
    isScheduled = true;
    setTimeout(closeExcess, intervalMs).unref();
  }

  function closeExcess(): void {
    const cutoff = performance.now() - graceMs;
    const newestFirst = [...lastRequests]
      .filter(([, { answeredAt }]) => answeredAt <= cutoff)
      .sort(([, a], [, b]) => b.answeredAt - a.answeredAt);
    for (const [socket] of newestFirst.slice(limit)) socket.destroy();
    isScheduled = false;
    scheduleCheck();
  }

  server.keepAliveTimeout = IDLE_TIMEOUT_MS;
  server.on('request', ({ socket }, response) => {
    if (!lastRequests.has(socket)) socket.on('close', () => lastRequests.delete(socket));
    const request = { answeredAt: Infinity };
    lastRequests.set(socket, request);
    response.on('finish', () => {
      request.answeredAt = performance.now();
    });
    scheduleCheck();
  });
  return {
    drain() {
      limit = 0;
      scheduleCheck();
    },
  };
}
