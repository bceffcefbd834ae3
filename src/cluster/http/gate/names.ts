import { isLoopback } from '../../transport/address.ts';
import type { HttpRequest } from '../handler.ts';
import type { Rejection } from './message.ts';

/** The host names under which a server may be called, and the origins that may call it. */
export interface NameSettings {
  /** The address that the server listens on. */
  readonly host: string;
  /** Returns the port that the server listens on. If absent, any loopback name is accepted, with any port. */
  readonly port?: () => number;
  /** The public URLs of the server behind a proxy, with http or https. */
  readonly publicUrls?: readonly URL[];
  /** Additional origins that may call the server from a browser. */
  readonly allowOrigins?: readonly string[];
}

/** The paths used by monitoring clients that know only a server's address, such as the kubelet and Prometheus. */
const MONITORING_PATHS = ['/healthz', '/metrics'];
/** The maximum number of characters from a request that an error message quotes. */
const MAX_QUOTED_LENGTH = 200;

/**
 * Returns whether a server is reachable only from this machine. Assumes that any proxy in front of the server is
 * declared in `publicUrls`.
 */
export function isLocal({
  host,
  publicUrls = [],
}: Pick<NameSettings, 'host' | 'publicUrls'>): boolean {
  return isLoopback(host) && publicUrls.every(({ hostname }) => isLoopback(hostname));
}

/**
 * Returns a function that checks the Host and Origin headers of a request. The function returns the reason for
 * rejecting the request, or null to admit it.
 *
 * Even a server on the loopback address needs this check, because any website can reach it through a browser on the
 * same machine. There are two ways to do so:
 * - The website calls the server's address directly. The Origin header reveals this.
 * - The website makes its own domain resolve to the server's address (DNS rebinding). The Host header reveals this.
 *
 * If the server is reachable from other machines, the Host header is checked only if the server's public URLs are
 * known.
 */
export function createNameCheck(
  settings: NameSettings,
): (request: HttpRequest, path: string) => string | null {
  const { host, port, publicUrls = [], allowOrigins = [] } = settings;
  const local = isLocal(settings);
  const knowsItsNames = local || publicUrls.length > 0;
  const origins = [...publicUrls.map(({ origin }) => origin), ...allowOrigins];
  const publicHosts = publicUrls.flatMap(({ host, hostname, protocol }) => [
    host,
    `${hostname}:${host.slice(hostname.length + 1) || (protocol === 'https:' ? 443 : 80)}`,
  ]);

  function listAllowedHosts(port: number): string[] {
    const names = ['localhost', '127.0.0.1', '[::1]'];
    if (isLoopback(host))
      names.unshift(host.includes(':') ? `[${host.replace(/[[\]]/g, '')}]` : host);
    const here = [...new Set(names)].map((name) => `${name}:${port}`);
    // For ports 80 and 443, also allow names without a port, because browsers omit default ports from the Host header.
    return [...publicHosts, ...here, ...(port === 80 || port === 443 ? names : [])];
  }

  function isAllowedHost(name: string): boolean {
    if (port === undefined) return isLoopback(withoutPort(name));
    return listAllowedHosts(port()).includes(name);
  }

  /**
   * Whether a proxy has removed the port from a public name, as nginx does with `$host`. Accepting that is safe from
   * DNS rebinding, which needs a name that the attacker controls.
   */
  function hasLostPort(name: string): boolean {
    return publicUrls.some(({ hostname }) => hostname === name) && !isAllowedHost(name);
  }

  return ({ headers, socket }, path) => {
    if (!local && MONITORING_PATHS.includes(path)) return null;
    const { origin } = headers;
    const requestedHosts = listRequestedHosts(headers);
    if (knowsItsNames) {
      const unknownHost = requestedHosts.find((name) => !isAllowedHost(name) && !hasLostPort(name));
      if (unknownHost !== undefined || requestedHosts.length === 0) {
        const expectedHost = port === undefined ? host : listAllowedHosts(port())[0];
        // Only the server of the web UI has the flag --public-url.
        const hint = settings.publicUrls
          ? " (gossip serve --public-url adds another name, such as a proxy's)"
          : '';
        return `this server is not ${quoted(unknownHost)}: use ${expectedHost}${hint}`;
      }
    }
    if (origin === undefined || origins.includes(origin)) return null;
    const schemes = 'encrypted' in socket ? ['https'] : local ? ['http'] : ['http', 'https'];
    // Without its port, a name would match the origin of another site: the one on the default port.
    const ownHosts = requestedHosts.filter((name) => !hasLostPort(name));
    if (ownHosts.some((name) => schemes.some((scheme) => origin === `${scheme}://${name}`)))
      return null;
    // Only simulation hosts have the flag --allow-origin. The other kind of server is the web UI's, which accepts calls
    // only from its own pages.
    const allowed = settings.allowOrigins
      ? 'gossip host --allow-origin or gossip node --allow-origin adds an origin'
      : 'the server accepts calls only from its own web UI';
    return `a page from ${quoted(origin)} is not allowed to call this server: ${allowed}`;
  };
}

/**
 * Protects a node service on the loopback address from DNS rebinding; CORS already stops direct calls from other
 * origins. Browsers send Origin with every POST. Other callers may use any name, as they do through tunnels and proxies.
 */
export function rejectForeignPage(
  { headers }: HttpRequest,
  allowOrigins: readonly string[],
): Rejection | null {
  const { origin } = headers;
  if (origin === undefined || allowOrigins.includes(origin)) return null;
  const foreign = listRequestedHosts(headers).find((name) => !isLoopback(withoutPort(name)));
  if (foreign === undefined) return null;
  return {
    code: 'permission_denied',
    message: `a page from ${quoted(origin)} may not call this node as ${quoted(foreign)}: add that origin to ALLOW_ORIGINS`,
  };
}

/** An HTTP/2 request can have both an :authority and a Host header. */
function listRequestedHosts(headers: HttpRequest['headers']): string[] {
  return [headers[':authority'], headers.host].flatMap((name) =>
    name ? `${name}`.toLowerCase() : [],
  );
}

function withoutPort(name: string): string {
  return name.replace(/:\d+$/, '');
}

function quoted(text = ''): string {
  return JSON.stringify(text.slice(0, MAX_QUOTED_LENGTH));
}
