import type { Socket } from 'node:net';
import { type Spelling, setting } from '../../base/errors/index.ts';
import type { Log } from '../../base/log.ts';
import {
  createGate,
  type OnePort,
  serveOnePort,
  withEarlyHealthCheck,
} from '../../server/http/index.ts';
import { listenForPeers, reachableAddress } from '../../server/listening.ts';
import type { Credentials } from '../../server/tls/credentials.ts';
import type { NodeCode } from '../../simulator/model/setup.ts';
import { hostRules } from './access.ts';
import type { OpenedHost } from './handler.ts';

export interface HostOptions {
  /** The port for the runner. 0 picks a free port. */
  readonly port: number;
  /** The port for other hosts. 0 picks a free port. */
  readonly peerPort: number;
  /** The address to listen on, for both ports. */
  readonly host: string;
  /** The token of the host's owner, or an empty string if none is required. */
  readonly token: string;
  /** If present, both ports use TLS and require a certificate from callers. Otherwise nothing is encrypted. */
  readonly credentials?: Required<Credentials>;
  /** The strategies and protocols that the runner may select. By default, only built-in code is available. */
  readonly code?: NodeCode;
  readonly version: string;
  /** The origins that may call the host from a browser (CORS). */
  readonly allowOrigins: readonly string[];
  readonly log: Log;
  /** Spells the settings in errors, which reach the runner as plain text. */
  readonly spell?: Spelling;
}

export interface ServedHost {
  readonly port: number;
  /** The address at which peers reach the host, as "host:port". */
  readonly peerAddress: string;
  /** Finishes pending requests and closes all sockets. `deadline` is a timeout in milliseconds. */
  stop(deadline: number): Promise<void>;
  /** Resolves when the host has shut down in response to the `Stop` RPC. */
  readonly stopped: Promise<void>;
}

/**
 * Starts a host that has no nodes until a runner configures it. Its ports are open when the promise resolves. The
 * request handlers are loaded on the first connection, so that many hosts can start at the same time.
 *
 * @throws GossipError `input` if the host cannot listen on the address
 */
export async function serveHost(options: HostOptions): Promise<ServedHost> {
  const { host: address, token, credentials, code, version, allowOrigins, log, spell } = options;
  const peers = await listenForPeers({
    host: address,
    port: options.peerPort,
    reservedPort: options.port,
  });
  const peerAddress = reachableAddress(peers);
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
    const process = { version, peerPort, stopping: stopping.signal, stop: stopLater, spell };
    return openHost(peers, process, code, credentials);
  }

  /** Holds a peer's connection until the request handlers are loaded, and then passes it to them. */
  async function wait(socket: Socket): Promise<void> {
    socket.on('error', () => {}); // ignore errors, which only mean that the peer has disconnected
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
      credentials,
      certified: credentials !== undefined,
    });
    // Load the CORS module only if needed, because it imports the Connect RPC library.
    const cors =
      allowOrigins.length > 0
        ? (await import('../../server/http/connect/cors.ts')).createCors(allowOrigins)
        : undefined;
    const gate = createGate(
      { ...rules, cors },
      withEarlyHealthCheck(load, () => !stopping.signal.aborted),
    );
    const listening = { host: address, port: options.port };
    web = await serveOnePort(async () => gate, listening, setting('port'), credentials);
  } catch (error) {
    peers.close();
    throw error;
  }
  log('listening', { port: web.port, peerAddress });
  return { port: web.port, peerAddress, stop, stopped: stopped.promise };
}
