// Proxy support for API requests. Node's built-in support for HTTPS_PROXY is not used, because it is missing before
// Node 22.21, and because it follows different rules than kubectl.
import http, { type Agent, type ClientRequest, type OutgoingHttpHeaders } from 'node:http';
import https from 'node:https';
import { BlockList, isIP } from 'node:net';
import querystring from 'node:querystring';
import type { Duplex } from 'node:stream';
import tls from 'node:tls';
import { inputError } from '../../base/errors/index.ts';
import type { Environment, KubeContext } from './kube-config.ts';

/** The proxy between this process and an API server. */
export interface ApiProxy {
  readonly url: URL;
  /** The proxy's address without the password, and the setting that it came from. Used in messages. */
  readonly name: string;
  readonly isSocks: boolean;
}

const LOOPBACK = ['127.0.0.0/8', '::1'];

/**
 * Returns the proxy for a cluster, or null if there is none. The cluster's proxy-url takes precedence. Otherwise,
 * HTTPS_PROXY, HTTP_PROXY and NO_PROXY apply, with the same rules as in Go programs such as kubectl.
 *
 * @throws GossipError `input` if the proxy's address is invalid
 */
export function resolveProxy(
  cluster: KubeContext['cluster'],
  environment: Environment,
): ApiProxy | null {
  if (cluster['proxy-url']) return parseProxy(cluster['proxy-url'], 'proxy-url of the kubeconfig');
  const server = new URL(cluster.server);
  const upper = server.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const variable = [upper, upper.toLowerCase()].find((name) => environment[name]);
  if (variable === undefined || server.hostname === 'localhost') return null;
  const exempt = (environment.NO_PROXY || environment.no_proxy || '').toLowerCase().split(',');
  if ([...LOOPBACK, ...exempt].some((entry) => matchesNoProxyEntry(entry.trim(), server)))
    return null;
  const address = environment[variable]!;
  return parseProxy(address.includes('://') ? address : `http://${address}`, variable);
}

function parseProxy(address: string, source: string): ApiProxy {
  const url = URL.parse(address);
  if (!url?.host || !/^(https?|socks(4a?|5h?)?):$/.test(url.protocol))
    throw inputError(
      `${source} is not the address of a proxy, such as http://host:port, https://host:port or socks5://host:port`,
    );
  const name = `${url.protocol}//${url.host} (${source})`;
  // Like kubectl, let the proxy resolve host names. Users rely on this to reach a private cluster through ssh -D.
  if (url.protocol === 'socks5:') url.protocol = 'socks5h:';
  return { url, name, isSocks: url.protocol.startsWith('socks') };
}

const withoutBrackets = (host: string) => host.replace(/^\[(.*)\]$/, '$1');
const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');
const portOf = (url: URL) => url.port || (url.protocol === 'https:' ? '443' : '80');

/**
 * Returns whether a NO_PROXY entry matches a server. An entry is `*`, a CIDR range, or an address or domain with an
 * optional port.
 */
function matchesNoProxyEntry(entry: string, server: URL): boolean {
  if (entry === '*') return true;
  const host = withoutBrackets(server.hostname);
  const [, named = entry, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (named === '' || (port !== undefined && port !== portOf(server))) return false;
  if (isIP(host) === 0) {
    // A domain with a leading dot matches only its subdomains.
    const domain = named.replace(/^\*\./, '.');
    return domain.startsWith('.') ? host.endsWith(domain) : `.${host}`.endsWith(`.${domain}`);
  }
  const [address, bits] = withoutBrackets(named).split('/');
  const all = isIP(address) === 6 ? 128 : 32;
  if (isIP(address) !== isIP(host) || !/^\d+$/.test(bits ?? '0') || Number(bits) > all)
    return false;
  const range = new BlockList();
  range.addSubnet(address, Number(bits ?? all), familyOf(address));
  return range.check(host, familyOf(host));
}

/**
 * Creates an HTTP agent for the connections to a server. If there is a proxy, the connections are tunneled through it.
 *
 * @param closed aborts the tunnel requests that the proxy has not answered yet
 */
export async function createAgent(
  server: URL,
  proxy: ApiProxy | null,
  options: https.AgentOptions,
  closed: AbortSignal,
): Promise<Agent> {
  if (proxy?.isSocks) {
    const { SocksProxyAgent } = await import('socks-proxy-agent');
    return new SocksProxyAgent(proxy.url, options);
  }
  const isSecure = server.protocol === 'https:';
  const agent = new (isSecure ? https : http).Agent(options);
  if (proxy === null) return agent;
  const path = `${server.hostname}:${portOf(server)}`;
  agent.createConnection = (connection, callback) => {
    const done = callback as (error: Error | null, socket?: Duplex) => void;
    const request = startProxyRequest(proxy, { method: 'CONNECT', path, headers: { Host: path } });
    const abort = () => request.destroy(closed.reason);
    closed.addEventListener('abort', abort);
    request.once('close', () => closed.removeEventListener('abort', abort));
    request.setTimeout(30_000, () => request.destroy(new DOMException('', 'TimeoutError')));
    request.once('error', done);
    request.once('connect', ({ statusCode, statusMessage }, socket) => {
      socket.setTimeout(0);
      if (statusCode === 200) {
        const secure = { ...(connection as tls.ConnectionOptions), socket };
        return done(null, isSecure ? tls.connect(secure) : socket);
      }
      socket.destroy();
      done(Object.assign(new Error(`${statusCode} ${statusMessage}`), { proxyStatus: statusCode }));
    });
    request.end();
    return undefined;
  };
  return agent;
}

/** Starts a request to the HTTP proxy itself, authenticated with the user name and password in the proxy's URL. */
export function startProxyRequest(
  { url }: ApiProxy,
  { headers, ...options }: { method: string; path: string; headers: OutgoingHttpHeaders },
): ClientRequest {
  const host = withoutBrackets(url.hostname);
  const user = querystring.unescape(`${url.username}:${url.password}`);
  const basic = `Basic ${Buffer.from(user).toString('base64')}`;
  return (url.protocol === 'https:' ? https : http).request({
    ...options,
    host,
    port: portOf(url),
    // Set `servername` explicitly. Otherwise, the proxy's certificate would be checked against the Host header, which
    // names the API server.
    servername: isIP(host) === 0 ? host : '',
    agent: false,
    headers: { ...headers, ...(user !== ':' && { 'Proxy-Authorization': basic }) },
  });
}
