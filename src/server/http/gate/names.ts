import { isLoopback } from '../../address.ts';
import type { HttpRequest } from '../handler.ts';
import type { Rejection } from './message.ts';
import { isOwnName, type OwnNames } from './own-names.ts';

/** The host names under which a server may be called, and the origins that may call it. */
export interface NameSettings extends OwnNames {
  readonly host: string;
  /** Returns the port that the server listens on. If absent, any loopback name is accepted, with any port. */
  readonly port?: () => number;
  /** The public URLs of the server behind a proxy, with http or https. Only the web UI has them. */
  readonly publicUrls?: readonly URL[];
  /** Further names of the server, in lower case. They are accepted with any port. */
  readonly serverNames?: readonly string[];
  /** Additional origins that may call the server from a browser. */
  readonly allowOrigins?: readonly string[];
}

/** The paths of health checks. Load balancers send them with any name. */
export const HEALTH_PATHS: readonly string[] = [
  '/healthz',
  '/grpc.health.v1.Health/Check',
  '/grpc.health.v1.Health/Watch',
];
/** The maximum number of characters from a request that an error message quotes. */
const MAX_QUOTED_LENGTH = 200;

/** Returns whether a server listens on loopback, and has no name under which other machines could reach it. */
export function isLocal({ host, publicUrls = [], serverNames = [] }: NameSettings): boolean {
  return [host, ...publicUrls.map(({ hostname }) => hostname), ...serverNames].every(isLoopback);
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
 * A server on loopback or with public URLs accepts only those names. Any other accepts all that `isOwnName` does.
 */
export function createNameCheck(
  settings: NameSettings,
): (request: HttpRequest, path: string) => string | null {
  const { host, port, publicUrls = [], serverNames = [], allowOrigins = [] } = settings;
  const local = isLocal(settings);
  const knowsItsNames = isLoopback(host) || publicUrls.length > 0;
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
    if (serverNames.includes(withoutPort(name))) return true;
    if (!knowsItsNames) return isOwnName(withoutPort(name), settings);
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

  function describeUnknownHost(name: string | undefined): string {
    const problem = `this server is not ${quoted(name)}`;
    if (port === undefined && knowsItsNames) return `${problem}: use ${host}`;
    if (port === undefined)
      return `${problem}: use its IP address, or add the page's origin with gossip host --allow-origin`;
    const expected = knowsItsNames ? listAllowedHosts(port())[0] : 'its IP address';
    return `${problem}: use ${expected}, or give gossip serve that name with --server-name, or the URL of its proxy with --public-url`;
  }

  return ({ headers, socket }, path) => {
    if (!local && HEALTH_PATHS.includes(path)) return null;
    const { origin } = headers;
    const requestedHosts = listRequestedHosts(headers);
    // Prometheus knows only the server's address, not its public URL.
    const isScrape = (name: string) =>
      !local && path === '/metrics' && isOwnName(withoutPort(name), settings);
    const unknownHost = requestedHosts.find(
      (name) => !isAllowedHost(name) && !hasLostPort(name) && !isScrape(name),
    );
    if (unknownHost !== undefined || requestedHosts.length === 0)
      return describeUnknownHost(unknownHost);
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
 * Protects a server from DNS rebinding; CORS already stops direct calls from other origins. Browsers send Origin with
 * every POST. Other callers may use any name, as they do through tunnels, proxies and Kubernetes Services.
 *
 * @param fix what the message advises
 */
export function rejectForeignPage(
  headers: HttpRequest['headers'],
  server: OwnNames & Pick<NameSettings, 'allowOrigins'>,
  fix = 'add that origin to ALLOW_ORIGINS',
): Rejection | null {
  const { origin } = headers;
  if (origin === undefined || server.allowOrigins?.includes(origin)) return null;
  const isPlainLoopback = isLoopback(server.host ?? '') && server.credentials === undefined;
  const isKnown = (name: string) => (isPlainLoopback ? isLoopback(name) : isOwnName(name, server));
  const foreign = listRequestedHosts(headers).find((name) => !isKnown(withoutPort(name)));
  if (foreign === undefined) return null;
  return {
    code: 'permission_denied',
    message: `a page from ${quoted(origin)} may not call this server as ${quoted(foreign)}: ${fix}`,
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
