import { setTimeout as sleep } from 'node:timers/promises';
import { type Log, type OnePort, resolveHost, serveOnePort } from '../http/index.ts';
import type { Address } from '../transport/address.ts';
import type { NodeEnvironment } from './environment.ts';
import { createPublishedHost, type PublishedHost } from './host.ts';
import { createPublishedNode } from './node.ts';
import { listenToPeers } from './peer.ts';

/** The ports that the original Python implementation uses. */
const PUBLISHED_PORT = 50051;
const PUBLISHED_PEER_PORT = 90;

/** How long an exchange may take, and how long a connected peer may be idle, in milliseconds. */
const EXCHANGE_DEADLINE = 5000;
/** How long shutdown may take, in milliseconds. This is longer than `EXCHANGE_DEADLINE`. */
const STOP_DEADLINE = 8000;
/**
 * Minimum time allowed for sending the last responses during shutdown, in milliseconds. This time is granted even if
 * the shutdown deadline has already passed.
 */
const MIN_DRAIN_MS = 200;

/** Command-line options, which override the environment variables. */
export interface ServeOptions {
  /** The port for runners. */
  readonly port?: number;
  /** The port for peers, which is the same for all nodes. */
  readonly peerPort?: number;
  /**
   * The address to bind both ports to. By default, the peer port binds to HOSTNAME, and the runner port binds to all
   * addresses.
   */
  readonly host?: string;
  /** Origins whose pages may call the services from a browser. */
  readonly allowOrigins?: readonly string[];
  /**
   * Returns the address of another node. By default, the address consists of the other node's name and this node's peer
   * port.
   */
  readonly addressOf?: (name: string) => Address;
  readonly log: Log;
}

/** A running node. */
export interface ServedNode {
  readonly host: PublishedHost;
  readonly port: number;
  readonly peerPort: number;
  /**
   * Finishes the current exchange, rejects new exchanges, and closes all sockets. `deadline` is in milliseconds
   * (default: 8 s). Repeated calls wait for the first call to finish.
   */
  stop(deadline?: number): Promise<void>;
  /** Resolves when the node has stopped after a call of StopApplication. */
  readonly stopped: Promise<void>;
}

/**
 * Serves the node that the environment variables describe. The runner calls the node through the gossip.Gossip gRPC
 * service, and other nodes use the exchange protocol of the original Python implementation.
 *
 * @throws GossipError if the algorithm does not match the variables, or if the node cannot listen on a port or address
 */
export async function serveNode(
  environment: NodeEnvironment,
  options: ServeOptions,
): Promise<ServedNode> {
  const { log } = options;
  const { host, peers } = await hostWithPeers(environment, options);
  let stopping: Promise<void> | null = null;
  let web: OnePort;
  const stopped = Promise.withResolvers<void>();

  function stop(deadline = STOP_DEADLINE): Promise<void> {
    stopping ??= shutDown(performance.now() + deadline);
    return stopping;
  }

  async function shutDown(end: number): Promise<void> {
    await Promise.race([host.stop(), sleep(end - performance.now(), undefined, { ref: false })]);
    await peers.close();
    await web.close(Math.max(end - performance.now(), MIN_DRAIN_MS));
    log('stopped', { node: environment.name });
  }

  const load = async () => {
    const { publishedHandler } = await import('./site.ts');
    const leave = () => stop().then(stopped.resolve, stopped.reject);
    return publishedHandler(host, leave, options.allowOrigins);
  };
  try {
    const address = {
      host: options.host,
      port: options.port ?? environment.port ?? PUBLISHED_PORT,
    };
    web = await serveOnePort(load, address, 'GRPC_PORT or --port');
  } catch (error) {
    await peers.close();
    throw error;
  }
  log('listening', {
    node: environment.name,
    port: web.port,
    peerPort: peers.port,
    algorithm: environment.algorithm,
    neighbors: environment.neighbors.length,
    seed: host.node.seed,
  });
  return { host, port: web.port, peerPort: peers.port, stop, stopped: stopped.promise };
}

/** Creates the node and opens its port for peers, but not the port for its runner. */
export async function hostWithPeers(environment: NodeEnvironment, options: ServeOptions) {
  const { log } = options;
  const node = await createPublishedNode(environment, (text) =>
    log(text, { node: environment.name }),
  );
  const address = {
    host: options.host ?? (await resolveHost(environment.name, 'HOSTNAME')),
    port: options.peerPort ?? environment.peerPort ?? PUBLISHED_PEER_PORT,
  };
  let peerPort = address.port;
  const addressOf = options.addressOf ?? ((name) => ({ host: name, port: peerPort }));
  const host = createPublishedHost(node, addressOf, EXCHANGE_DEADLINE, log);
  const peers = await listenToPeers(host, address, EXCHANGE_DEADLINE, log);
  peerPort = peers.port;
  return { host, peers };
}
