import { inputError } from '../base/errors/index.ts';
import { redactUrl } from '../base/text/index.ts';

export interface Address {
  /** A name, an IPv4 address, or an IPv6 address without brackets. */
  readonly host: string;
  /** 0..65535; 0 for any free port. */
  readonly port: number;
}

const PATTERN =
  /^(?:\[(?<v6>(?<ip>[\da-fA-F:.]{2,45})(?:%[\w.:-]{1,32})?)\]|(?<host>[^[\]:\s/]{1,255})):(?<port>\d{1,5})$/;

/**
 * Parses `host:port`, `1.2.3.4:port` or `[::1]:port`.
 *
 * @throws GossipError `input`
 */
export function parseAddress(text: string): Address {
  const { v6, ip, host = v6, port } = PATTERN.exec(text)?.groups ?? {};
  if (host === undefined || (ip && !URL.canParse(`http://[${ip}]`)) || Number(port) > 65535) {
    throw inputError(
      `${JSON.stringify(redactUrl(text).slice(0, 300))} is not an address: use host:port, such as gossip-3:50052, 10.0.0.7:50052 or [::1]:50052`,
    );
  }
  return { host, port: Number(port) };
}

/** Checks whether an address or a name is reachable only from this machine. */
export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d{1,3}){3}|::1|\[::1\])$/.test(host);
}

/** Returns a host without the brackets that an IPv6 address has before a port. */
export function removeBrackets(host: string): string {
  return host.replace(/^\[(.*:.*)\]$/, '$1');
}

/** Checks whether a text is an origin exactly as browsers send it: a scheme and a host, without a path. */
export function isOrigin(text: string): boolean {
  return URL.canParse(text) && new URL(text).origin === text;
}

/** Whether a value is what Kubernetes puts in the variable `NAME_PORT` for each Service of a pod's namespace. */
export function isServiceLink(value: unknown): boolean {
  return typeof value === 'string' && /^(tcp|udp|sctp):\/\//.test(value);
}

/** Formats an address in the syntax that `parseAddress` accepts. */
export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
