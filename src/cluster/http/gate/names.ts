import { isLoopback } from '../../transport/address.ts';
import type { HttpRequest } from '../handler.ts';

/** The names by which a server can be called, and the pages that may call it. */
export interface NameSettings {
  /** The address that the server listens on. */
  readonly host: string;
  /** Returns the port that the server listens on. If absent, callers may use any port and address of this machine. */
  readonly port?: () => number;
  /** The public URLs of the server behind a proxy, with http or https. */
  readonly publicUrls?: readonly URL[];
  /** Other origins whose pages may call the server. */
  readonly allowOrigins?: readonly string[];
}

/** Paths for programs that know only the address of a server, such as the kubelet and Prometheus. */
const FIGURES = ['/healthz', '/metrics'];
/** Maximum number of characters that a message quotes from a request. */
const MOST_SAID = 200;

/** Whether only this machine can reach a server, unless an unknown proxy forwards requests. */
export function isLocal({
  host,
  publicUrls = [],
}: Pick<NameSettings, 'host' | 'publicUrls'>): boolean {
  return isLoopback(host) && publicUrls.every(({ hostname }) => isLoopback(hostname));
}

/**
 * Returns a function that explains why a request is refused, or returns null to admit it.
 *
 * Pages of other websites can reach even a server on the loopback address, through a browser on this machine. They either
 * call its address, which their Origin header reveals, or a name of theirs that resolves to it (DNS rebinding), which the
 * Host header reveals. For other servers, the Host header is checked only if their names are known.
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

  function ownHosts(port: number): string[] {
    const names = ['localhost', '127.0.0.1', '[::1]'];
    if (isLoopback(host))
      names.unshift(host.includes(':') ? `[${host.replace(/[[\]]/g, '')}]` : host);
    const here = [...new Set(names)].map((name) => `${name}:${port}`);
    // Browsers omit the default ports.
    return [...publicHosts, ...here, ...(port === 80 || port === 443 ? names : [])];
  }

  function isOwn(name: string): boolean {
    if (port === undefined) return isLoopback(name.replace(/:\d+$/, ''));
    return ownHosts(port()).includes(name);
  }

  return ({ headers, socket }, path) => {
    if (!local && FIGURES.includes(path)) return null;
    const { ':authority': authority, origin } = headers;
    // HTTP/2 requests can have both.
    const named = [authority, headers.host].flatMap((name) =>
      name ? `${name}`.toLowerCase() : [],
    );
    if (knowsItsNames) {
      const strange = named.find((name) => !isOwn(name));
      if (strange !== undefined || named.length === 0) {
        const own = port === undefined ? host : ownHosts(port())[0];
        // Only servers of pages have the flag --public-url.
        const hint = settings.publicUrls
          ? " (--public-url adds another name, such as a proxy's)"
          : '';
        return `this server is not ${quoted(strange)}: use ${own}${hint}`;
      }
    }
    if (origin === undefined || origins.includes(origin)) return null;
    const schemes = 'encrypted' in socket ? ['https'] : local ? ['http'] : ['http', 'https'];
    if (named.some((name) => schemes.some((scheme) => origin === `${scheme}://${name}`)))
      return null;
    // Only hosts have the flag --allow-origin, and they have no page.
    const allowed = settings.allowOrigins
      ? '--allow-origin adds an origin'
      : 'only its own page is';
    return `a page of ${quoted(origin)} is not allowed to call this server: ${allowed}`;
  };
}

function quoted(text = ''): string {
  return JSON.stringify(text.slice(0, MOST_SAID));
}
