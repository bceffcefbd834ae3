import { inputError } from '../base/errors/index.ts';
import { quoted, redactUrl } from '../base/text/index.ts';
import { type Address, formatAddress, parseAddress } from './address.ts';

/** Where a server answers calls: an address, or a URL. */
export interface Endpoint extends Address {
  /** The base URL of the server's methods, without a trailing slash. Absent if only an address was given. */
  readonly url?: string;
}

/**
 * Parses `host:port`, or a URL with `http` or `https` and an optional path prefix.
 *
 * @throws GossipError `input`
 */
export function parseEndpoint(text: string): Endpoint {
  if (!text.includes('/')) return parseAddress(text);
  const url = /^https?:\/\/[^\s?#]+$/i.test(text) && URL.canParse(text) ? new URL(text) : null;
  if (url === null || url.username || url.password) {
    throw inputError(
      `${quoted(redactUrl(text))} is not the URL of a server: use http:// or https://, a host, and optionally a port and a path, as in https://b.example.org/gossip`,
    );
  }
  return {
    host: url.hostname.replace(/[[\]]/g, ''),
    port: Number(url.port || (url.protocol === 'https:' ? 443 : 80)),
    url: url.href.replace(/\/+$/, ''),
  };
}

/** Formats an endpoint in the syntax that `parseEndpoint` accepts. */
export function formatEndpoint(endpoint: Endpoint): string {
  return endpoint.url ?? formatAddress(endpoint);
}

/** Whether calls use TLS. A URL says so itself. An address has TLS if the caller has credentials. */
export function usesTls({ url }: Pick<Endpoint, 'url'>, credentials?: object): boolean {
  return url?.startsWith('https:') ?? credentials !== undefined;
}

/** Returns the base URL of a server's methods for a caller with these credentials. */
export function toBaseUrl(endpoint: Endpoint, credentials?: object): string {
  return endpoint.url ?? `${credentials ? 'https' : 'http'}://${formatAddress(endpoint)}`;
}
