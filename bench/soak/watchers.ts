import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient, type Transport } from '@connectrpc/connect';
import {
  createGrpcTransport,
  createGrpcWebTransport,
  Http2SessionManager,
} from '@connectrpc/connect-node';
import { HostService } from '../../src/base/gen/gossip/v1/host_pb.ts';
import { parseAddress } from '../../src/server/address.ts';
import { TOKEN_HEADER } from '../../src/server/token.ts';

/** Watchers of hosts. They connect, watch for a while, and disconnect in different ways. */
export interface Watchers {
  /**
   * Adds a watcher to the host at this address for some milliseconds. Each disconnects in another way than the previous
   * one.
   */
  come(address: string, stay: number): void;
  /** Numbers of all watchers, of connected watchers, and of rounds that they have seen. */
  readonly count: { came: number; present: number; rounds: number };
  /**
   * Resolves when all watchers have disconnected. Throws an error that a watcher got before it was supposed to
   * disconnect.
   */
  gone(): Promise<void>;
}

/** A connection to a host, and how it closes. */
interface Visit {
  readonly transport: Transport;
  /** Breaks the connection (default: cancels the call). */
  readonly cut?: () => void;
  readonly close?: () => void;
  /** Time per round, in milliseconds. */
  readonly pause?: number;
}

const SLOW = 500;
const WAYS: readonly ((address: string) => Visit)[] = [
  (address) => byWeb(address),
  (address) => byHttp2(address, false),
  (address) => ({ ...byWeb(address), pause: SLOW }),
  (address) => byHttp2(address, true),
];

/** Creates watchers with this token. */
export function createWatchers(token: string): Watchers {
  const headers = { [TOKEN_HEADER]: token };
  const count = { came: 0, present: 0, rounds: 0 };
  const visits = new Set<Promise<void>>();
  const problems: unknown[] = [];

  async function visit(address: string, way: (address: string) => Visit, stay: number) {
    const { transport, cut, close, pause } = way(address);
    const left = new AbortController();
    const timer = setTimeout(() => {
      // Must run before anything else is sent.
      cut?.();
      left.abort();
    }, stay);
    const client = createClient(HostService, transport);
    const { signal } = left;
    try {
      await client.inspect({}, { headers, signal });
      for await (const _ of client.watch({}, { headers, signal })) {
        count.rounds++;
        if (pause !== undefined) await sleep(pause);
      }
    } catch (error) {
      if (!signal.aborted) problems.push(error);
    } finally {
      clearTimeout(timer);
      close?.();
    }
  }

  return {
    count,
    come(address, stay) {
      const visiting = visit(address, WAYS[count.came++ % WAYS.length], stay).finally(() => {
        count.present--;
        visits.delete(visiting);
      });
      count.present++;
      visits.add(visiting);
    },
    async gone() {
      await Promise.all(visits);
      if (problems.length > 0) throw new AggregateError(problems, `watchers: ${problems[0]}`);
    },
  };
}

function byWeb(address: string): Visit {
  return {
    transport: createGrpcWebTransport({ baseUrl: `http://${address}`, httpVersion: '1.1' }),
  };
}

/** @param isCut whether the connection breaks at the end instead of closing normally */
function byHttp2(address: string, isCut: boolean): Visit {
  const baseUrl = `http://${address}`;
  let socket: Socket | null = null;
  const sessionManager = new Http2SessionManager(baseUrl, undefined, {
    createConnection() {
      socket = connect(parseAddress(address));
      return socket;
    },
  });
  return {
    transport: createGrpcTransport({ baseUrl, sessionManager }),
    cut: isCut ? () => socket?.destroy() : undefined,
    close: () => sessionManager.abort(),
  };
}
