import type { Socket } from 'node:net';
import type { NodeCode } from '../../../model/setup.ts';
import { createGate, firstHealth, type Log, type OnePort, serveOnePort } from '../../http/index.ts';
import type { Credentials } from '../../tls/credentials.ts';
import { addressOf, listenForPeers } from '../../transport/listening.ts';
import { hostRules } from './access.ts';
import type { OpenedHost } from './handler.ts';

/** Options of a host that a runner configures. */
export interface HostOptions {
  /** The port for the runner; 0: a free port. */
  readonly port: number;
  /** The port for the hosts of other nodes; 0: a free port. */
  readonly peerPort: number;
  /** The address to listen on, for both ports. */
  readonly host: string;
  /** The token of the host's owner; empty: none. */
  readonly token: string;
  /** If present, both ports use TLS and require a certificate from callers. Otherwise nothing is encrypted. */
  readonly credentials?: Required<Credentials>;
  /** The code that its runner can name; by default only what is built in. */
  readonly code?: NodeCode;
  readonly version: string;
  /** Origins whose pages may call the host from a browser. */
  readonly allowOrigins: readonly string[];
  readonly log: Log;
}

/** A running host. */
export interface ServedHost {
  readonly port: number;
  /** The address for its peers, "host:port". */
  readonly peerAddress: string;
  /** Finishes pending requests and closes all sockets, within a deadline in milliseconds. */
  stop(deadline: number): Promise<void>;
  /** Resolves when the host has stopped after a call to Stop. */
  readonly stopped: Promise<void>;
}

/**
 * Starts a host without nodes, which a runner configures. Its ports are open when this resolves. The code that answers
 * is loaded on the first connection, so that many hosts can start at the same time.
 *
 * @throws GossipError `input` if it cannot listen on the address
 */
export async function serveHost(options: HostOptions): Promise<ServedHost> {
  const { host: address, token, credentials, code, version, allowOrigins, log } = options;
  const peers = await listenForPeers({ host: address, port: options.peerPort });
  const peerAddress = addressOf(peers);
  const peerPort = Number(peerAddress.slice(peerAddress.lastIndexOf(':') + 1));
  const stopping = new AbortController();
  const stopped = Promise.withResolvers<void>();
  let opened: Promise<OpenedHost> | null = null;
  let closing: Promise<void> | null = null;
  let web: OnePort;

  async function open(): Promise<OpenedHost> {
    const { openHost } = await import('./handler.ts');
    peers.off('connection', wait);
    const stopLater = (deadline: number) =>
      void stop(deadline).then(stopped.resolve, stopped.reject);
    const process = { version, peerPort, stopping: stopping.signal, stop: stopLater };
    return openHost(peers, process, code, credentials);
  }

  /** Holds a peer that connects before the host is loaded. */
  async function wait(socket: Socket): Promise<void> {
    socket.on('error', () => {}); // the peer has disconnected
    opened ??= open();
    await opened;
    peers.emit('connection', socket);
  }

  function stop(deadline: number): Promise<void> {
    closing ??= (async () => {
      const until = performance.now() + deadline;
      stopping.abort();
      if (opened === null) peers.close();
      else await (await opened).close(deadline);
      await web.close(Math.max(0, until - performance.now()));
      log('stopped', {});
    })();
    return closing;
  }

  peers.on('connection', wait);
  try {
    const load = async () => {
      opened ??= open();
      return (await opened).answer;
    };
    const rules = hostRules({
      host: address,
      token,
      allowOrigins,
      certified: credentials !== undefined,
    });
    // Loaded only if needed, because it imports Connect.
    const cors =
      allowOrigins.length > 0
        ? (await import('../../http/connect/cors.ts')).createCors(allowOrigins)
        : undefined;
    const gate = createGate(
      { ...rules, cors },
      firstHealth(load, () => !stopping.signal.aborted),
    );
    const listening = { host: address, port: options.port };
    web = await serveOnePort(async () => gate, listening, '--port', credentials);
  } catch (error) {
    peers.close();
    throw error;
  }
  log('listening', { port: web.port, peerAddress });
  return { port: web.port, peerAddress, stop, stopped: stopped.promise };
}
