import { createPrivateKey, X509Certificate } from 'node:crypto';
import http, { type Agent, type ClientRequest, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { inputError } from '../../base/errors/index.ts';
import { redactUrl } from '../../base/text/index.ts';
import { type ApiCredentials, createCredentialSource } from './credentials.ts';
import { type Environment, loadKubeConfig } from './kube-config.ts';
import { KubernetesError } from './kubernetes-error.ts';
import { createAgent, resolveProxy, startProxyRequest } from './proxy.ts';

/** A request to the API server. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** The path with its query, starting with `/api` or `/apis`. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/**
 * The authentication headers and the HTTP agent that a request or WebSocket needs to connect to the API server with the
 * user's credentials.
 */
export interface ApiAccess {
  readonly headers: ApiCredentials['headers'];
  readonly agent: Agent;
}

/** The address of an API server and the credentials for it. */
export interface ApiConnection {
  /** The address of the server, for messages. */
  readonly server: string;
  /** The URL of the server, which may contain a password. */
  readonly url: string;
  /** The proxy in front of the server, for messages. */
  readonly proxy?: string;
  /** The namespace from the kubeconfig context or from this pod, or `default` if there is none. */
  readonly namespace: string;
  /**
   * Calls `use` with the current credentials, logging in first if necessary. If `use` throws a KubernetesError with
   * status 401 and a credential plugin can issue new credentials, `use` is retried once.
   *
   * @throws GossipError `input` if there are no credentials. If the signal is aborted, throws the signal's reason
   */
  withAccess<T>(use: (access: ApiAccess) => Promise<T>, signal?: AbortSignal): Promise<T>;
  /**
   * Sends a request. Rejects with the underlying system error, or with the signal's reason. The signal also aborts
   * reading the response.
   */
  send(request: ApiRequest, access: ApiAccess, signal: AbortSignal): Promise<IncomingMessage>;
  /** Closes the connections, and stops any running credential plugin. */
  close(): void;
}

/**
 * Creates a connection to a cluster, without sending any request yet. The cluster is taken from the files listed in
 * KUBECONFIG, as for kubectl. If KUBECONFIG is not set, it is taken from ~/.kube/config, or else from this pod.
 *
 * @param context the kubeconfig context to use. Defaults to the current context
 * @throws GossipError `input` if no cluster is configured, or its configuration is invalid
 */
export async function connectKubernetes(
  environment: Environment = process.env,
  context?: string,
): Promise<ApiConnection> {
  const chosen = loadKubeConfig(environment, context);
  const { server } = chosen.cluster;
  const proxy = resolveProxy(chosen.cluster, environment);
  const credentials = createCredentialSource(chosen, environment);
  let closing = new AbortController();
  let pool: { readonly key: string; readonly agent: Promise<Agent> } | null = null;

  /**
   * Returns the headers and HTTP agent for the given credentials. The agent, with its open connections, is reused as
   * long as the certificates stay the same.
   */
  async function accessWith({ headers, tls }: ApiCredentials): Promise<ApiAccess> {
    const key = Object.values(tls).map(String).join('\n');
    if (pool?.key !== key) {
      if (server.startsWith('https:')) checkCertificate(tls, server);
      const given = Object.entries(tls).filter(([, value]) => value !== undefined);
      const options = { keepAlive: true, ...Object.fromEntries(given) };
      pool = { key, agent: createAgent(new URL(server), proxy, options, closing.signal) };
    }
    return { headers, agent: await pool.agent };
  }

  return {
    server: redactUrl(server),
    url: server,
    proxy: proxy?.name,
    namespace: chosen.namespace,
    async withAccess(use, signal) {
      const first = await credentials.get(signal);
      try {
        return await use(await accessWith(first));
      } catch (error) {
        const isUnauthorized = error instanceof KubernetesError && error.status === 401;
        if (!isUnauthorized || !first.renew()) throw error;
        return use(await accessWith(await credentials.get(signal)));
      }
    },
    async send({ method, path, body = '', ...request }, { agent, ...access }, signal) {
      signal.throwIfAborted();
      const url = new URL(server + path);
      const bytes = Buffer.from(body);
      // Always set Content-Length. Without it, Node would send the body of a DELETE request with no indication of its
      // length.
      const headers = { ...request.headers, ...access.headers, 'Content-Length': bytes.length };
      const isSecure = url.protocol === 'https:';
      // If the server uses plain HTTP, send the request to the proxy directly instead of through a CONNECT tunnel. Most
      // proxies allow tunnels only to HTTPS ports.
      const started =
        isSecure || proxy === null || proxy.isSocks
          ? (isSecure ? https : http).request(url, { method, headers, agent })
          : startProxyRequest(proxy, {
              method,
              path: url.href,
              headers: { ...headers, Host: url.host },
            });
      // Flush the headers separately if they contain non-ASCII bytes. Over TLS, Deno double-encodes those bytes when it
      // writes the headers together with the body.
      if (/[\x80-\xff]/.test(Object.values(access.headers).join()))
        started.write('', 'latin1', () => started.end(bytes));
      else started.end(bytes);
      return responseTo(started, signal);
    },
    close() {
      credentials.stop();
      closing.abort();
      closing = new AbortController();
      pool?.agent.then((agent) => agent.destroy());
      pool = null;
    },
  };
}

/**
 * Checks that a client certificate and its key are valid and match each other. Without this check, a bad certificate or
 * key would look like a server error.
 */
function checkCertificate({ cert, key }: ApiCredentials['tls'], server: string): void {
  if (cert === undefined || key === undefined) return;
  // Extract the right PEM block, because one file may contain both the certificate and the key, and Deno reads only the
  // first block.
  const block = (pem: Buffer | string, label: string) =>
    new RegExp(`-----BEGIN [A-Z0-9 ]*${label}-----[^]*?-----END .*`).exec(String(pem))?.[0] ?? '';
  let problem = 'do not match';
  try {
    const certificate = new X509Certificate(block(cert, 'CERTIFICATE'));
    if (certificate.checkPrivateKey(createPrivateKey(block(key, 'PRIVATE KEY')))) return;
  } catch {
    problem = 'must both be in PEM format, without a password';
  }
  throw inputError(
    `cannot get credentials for ${redactUrl(server)}: the client certificate and its key ${problem}; correct the user entry in the kubeconfig`,
  );
}

/** Maximum size of a response, in bytes. */
const MAX_RESPONSE_BYTES = 2 ** 28;
/** The maximum length of a line, such as one event of a watch, in characters. */
const MAX_LINE_LENGTH = 2 ** 26;

/** Resolves when the response begins. The signal aborts the request and the response at any time. */
function responseTo(request: ClientRequest, signal: AbortSignal): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    let response: IncomingMessage | null = null;
    const abort = () => {
      response?.destroy(signal.reason);
      request.destroy(signal.reason);
      reject(signal.reason);
    };
    signal.addEventListener('abort', abort);
    request.once('close', () => signal.removeEventListener('abort', abort));
    request.on('error', reject);
    request.once('response', (answer) => {
      response = answer;
      resolve(answer);
    });
  });
}

/** Reads the whole response body as a string. */
export async function readResponseText(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > MAX_RESPONSE_BYTES)
      throw new Error(`a response has more than ${MAX_RESPONSE_BYTES} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/**
 * Yields the lines of a response body as they arrive.
 *
 * @param unfinished whether to yield a final line that has no trailing newline
 */
export async function* readResponseLines(
  response: IncomingMessage,
  { unfinished }: { readonly unfinished: boolean },
): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let partialLine: string[] = [];
  let length = 0;
  for await (const chunk of response) {
    const [first, ...more] = decoder.decode(chunk, { stream: true }).split('\n');
    partialLine.push(first);
    length += first.length;
    if (length > MAX_LINE_LENGTH)
      throw new Error(`a line has more than ${MAX_LINE_LENGTH} characters`);
    for (const next of more) {
      yield partialLine.join('');
      partialLine = [next];
      length = next.length;
    }
  }
  if (unfinished && length > 0) yield partialLine.join('');
}

/** An abort signal that fires on a timeout or when an outer signal is aborted. */
export interface Deadline {
  readonly signal: AbortSignal;
  /** Restarts the timeout with a new duration. */
  restart(milliseconds: number): void;
  /** Clears the timer and removes the listener from the outer signal. */
  end(): void;
}

/** Creates a signal that aborts with a TimeoutError after `milliseconds`, or when `outer` is aborted. */
export function createDeadline(milliseconds: number, outer?: AbortSignal): Deadline {
  const controller = new AbortController();
  const onTimeout = () => controller.abort(new DOMException('no answer in time', 'TimeoutError'));
  const abort = () => controller.abort(outer?.reason);
  let timer = setTimeout(onTimeout, milliseconds);
  if (outer?.aborted) abort();
  outer?.addEventListener('abort', abort);
  return {
    signal: controller.signal,
    restart(milliseconds) {
      clearTimeout(timer);
      timer = setTimeout(onTimeout, milliseconds);
    },
    end() {
      clearTimeout(timer);
      outer?.removeEventListener('abort', abort);
    },
  };
}
