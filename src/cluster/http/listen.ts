import { lookup } from 'node:dns/promises';
import type { Server } from 'node:net';
import { inputError } from '../../base/errors/index.ts';

/** The address and port to listen on. */
export interface Listening {
  /** An address or a host name. Defaults to all addresses of this machine. */
  readonly host?: string;
  /** 0 selects a free port. */
  readonly port: number;
}

/**
 * Starts listening, and returns the port.
 *
 * @param setting the flag or variable that sets the port, for messages
 * @throws GossipError `input` if the address does not belong to this machine, is in use, or requires a privilege
 */
export function listenOn(
  server: Server,
  { host, port }: Listening,
  setting: string,
): Promise<number> {
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException) => {
      reject(inputError(listenProblem(error, host, port, setting), { cause: error }));
    };
    server.once('error', onError);
    server.listen({ port, host, backlog: 4096 }, () => {
      server.off('error', onError);
      const address = server.address();
      resolve(address !== null && typeof address === 'object' ? address.port : port);
    });
  });
}

function listenProblem(
  error: NodeJS.ErrnoException,
  host: string | undefined,
  port: number,
  setting: string,
): string {
  const where = host === undefined ? `port ${port}` : `${host}, port ${port}`;
  switch (error.code) {
    case 'EADDRINUSE':
      return `cannot listen on ${where}: the port is in use; stop the other process, or choose another port (${setting})`;
    case 'EACCES':
    case 'EPERM':
      return `cannot listen on ${where}: ports below 1024 need a privilege (root, or CAP_NET_BIND_SERVICE); grant the privilege, or choose port 1024 or higher (${setting})`;
    case 'EADDRNOTAVAIL':
    case 'EINVAL': // Deno's code for the same error
      return `cannot listen on ${where}: the address does not belong to this machine; choose one of this machine's addresses (--host)`;
    default:
      return `cannot listen on ${where}: ${error.message}`;
  }
}

/**
 * Resolves a host name to an IPv4 address.
 *
 * @param what the flag or variable that the name came from, for messages
 * @throws GossipError `input` if the name does not resolve
 */
export async function resolveHost(host: string, what: string): Promise<string> {
  try {
    return (await lookup(host, { family: 4 })).address;
  } catch (cause) {
    throw inputError(
      `${what} ${host} does not resolve to an address (${(cause as Error).message}): it must be a name or an address of this machine`,
      { cause },
    );
  }
}
