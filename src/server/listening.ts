import { once } from 'node:events';
import { type AddressInfo, createServer, type ListenOptions, type Server } from 'node:net';
import { inputError, type Message, msg, setting } from '../base/errors/index.ts';
import { formatAddress, removeBrackets } from './address.ts';

/** All addresses of a machine: those of IPv6 and IPv4, or only the latter if the kernel has no IPv6. */
export const ANY_ADDRESS = '::';

export interface Listening {
  /** An address, with or without brackets, or a host name. Defaults to all addresses of this machine. */
  readonly host?: string;
  /** 0 selects a free port. */
  readonly port: number;
  /** A port that 0 must not select, because this process is about to listen on it. */
  readonly reservedPort?: number;
}

/** The servers of this process that listen, each with the flag or variable that sets its port. */
const ownServers = new Map<Server, Message>();

/**
 * Starts listening, and returns the port.
 *
 * @param portSetting the flag or variable that sets the port, for messages
 * @param hostSetting the same for the address
 * @throws GossipError `input` if the address does not belong to this machine, is in use, or requires a privilege
 */
export async function listenOn(
  server: Server,
  listening: Listening,
  portSetting: Message,
  hostSetting = setting('host'),
): Promise<number> {
  const { host, port, reservedPort } = listening;
  await bind(server, { port, host: host && removeBrackets(host), backlog: 4096 }).catch((error) => {
    throw inputError(listenProblem(error, host, port, portSetting, hostSetting), { cause: error });
  });
  const address = server.address();
  const bound = address !== null && typeof address === 'object' ? address.port : port;
  if (port === 0 && bound === reservedPort) {
    await once(server.close(), 'close');
    return listenOn(server, listening, portSetting, hostSetting);
  }
  ownServers.set(server, portSetting);
  server.once('close', () => ownServers.delete(server));
  return bound;
}

/**
 * Makes a server listen. Without a host, or with `ANY_ADDRESS`, it accepts both address families.
 *
 * @throws the error of the system
 */
async function bind(server: Server, options: ListenOptions): Promise<void> {
  try {
    await once(server.listen(options), 'listening');
  } catch (error) {
    const lacksIPv6 = (error as NodeJS.ErrnoException).code === 'EAFNOSUPPORT';
    if (options.host !== ANY_ADDRESS || !lacksIPv6) throw error;
    await bind(server, { ...options, host: '0.0.0.0' });
  }
}

function listenProblem(
  error: NodeJS.ErrnoException & { readonly address?: string },
  host: string | undefined,
  port: number,
  portSetting: Message,
  hostSetting: Message,
): Message {
  const where = host === undefined ? `port ${port}` : `${host}, port ${port}`;
  switch (error.code) {
    case 'EADDRINUSE': {
      const ownSetting = findOwnSetting(error.address ?? ANY_ADDRESS, port);
      return ownSetting === undefined
        ? msg`cannot listen on ${where}: the port is in use; stop the other process, or choose another port (${portSetting})`
        : msg`cannot listen on ${where}: the port is in use by this process, for ${ownSetting}; choose another port (${portSetting})`;
    }
    case 'EACCES':
    case 'EPERM':
      return msg`cannot listen on ${where}: ${explainDenial(port)} (${portSetting})`;
    case 'EADDRNOTAVAIL':
    case 'EINVAL': // Deno's code for the same error
      return msg`cannot listen on ${where}: the address does not belong to this machine; choose one of this machine's addresses, or 0.0.0.0 or :: for all (${hostSetting})`;
    case 'ENOTFOUND':
      return msg`cannot listen on ${where}: the name does not resolve; choose one of this machine's addresses (${hostSetting})`;
    default:
      return `cannot listen on ${where}: ${error.message}`;
  }
}

/** Returns the flag or variable of the server of this process that occupies a port of an IP address, if any does. */
function findOwnSetting(address: string, port: number): Message | undefined {
  for (const [server, portSetting] of ownServers) {
    const own = server.address() as AddressInfo | null;
    if (own?.port !== port) continue;
    if (own.address === address || [own.address, address].some(isWildcard)) return portSetting;
  }
  return undefined;
}

export function isWildcard(address: string): boolean {
  return address === ANY_ADDRESS || address === '0.0.0.0';
}

/** Says why the system denies a port, and what to do. */
function explainDenial(port: number): string {
  // Windows has no privileged ports. Hyper-V, WSL and Docker Desktop reserve ranges above 49151, often with 50051.
  if (process.platform === 'win32')
    return 'Windows has reserved the port, or another program holds it; choose a port that "netsh interface ipv4 show excludedportrange protocol=tcp" does not list';
  if (port > 0 && port < 1024)
    return 'ports below 1024 need a privilege (root, or CAP_NET_BIND_SERVICE); grant the privilege, or choose port 1024 or higher';
  return 'a security policy of this machine denies the port; allow it, or choose another port';
}

/**
 * Starts listening for peers, without a connection handler. `createTcp` attaches the handler later. That way, a host
 * can report its port before it has loaded the transport code.
 *
 * @throws GossipError `input` if it cannot listen on the address
 */
export async function listenForPeers(address: Listening): Promise<Server> {
  const server = createServer();
  await listenOn(server, address, setting('peerPort'));
  // Ignore errors of individual connections, because their peers retry.
  return server.on('error', () => {});
}

/** Returns the address at which peers on this machine can reach a listening server. */
export function reachableAddress(server: Server): string {
  const { address, port } = server.address() as { address: string; port: number };
  return formatAddress({ host: reachable(address), port });
}

/** Replaces the wildcard addresses 0.0.0.0 and ::, to which clients cannot connect, with the loopback address. */
function reachable(host: string): string {
  return host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host;
}
