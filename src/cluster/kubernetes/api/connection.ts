import http, { type Agent, type IncomingMessage } from 'node:http';
import https from 'node:https';
import type { KubeConfig } from '@kubernetes/client-node';
import { inputError } from '../../../base/errors/index.ts';
import { type Environment, loadKubeConfig } from './kube-config.ts';

/** A request to the API server. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** The path with its query, starting with `/api` or `/apis`. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** The address of an API server and the credentials for it. */
export interface ApiConnection {
  readonly server: string;
  /** The namespace of the context or of this pod; `default` if there is none. */
  readonly namespace: string;
  /** The configuration for classes of the client library. */
  readonly kubeConfig: KubeConfig;
  /**
   * Sends a request with the current credentials. Rejects with the system's errors, with GossipError `input` if there are no
   * credentials, or with the signal's reason. The signal also aborts the body of the response.
   */
  send(request: ApiRequest, signal: AbortSignal): Promise<IncomingMessage>;
  /** Closes connections. */
  close(): void;
}

/**
 * Connects to the cluster in KUBECONFIG (which can name several files, as for kubectl), in ~/.kube/config, or of this pod.
 * Sends no request yet.
 *
 * @param context the context of the kubeconfig; by default the current one
 * @throws GossipError `input` if there is no cluster, or its configuration is invalid
 */
export async function connectKubernetes(
  environment: Environment = process.env,
  context?: string,
): Promise<ApiConnection> {
  const kubeConfig = await loadKubeConfig(environment, context);
  const cluster = kubeConfig.getCurrentCluster()!;
  const server = cluster.server.replace(/\/+$/, '');
  // Without this option, the library refuses servers without a certificate.
  if (server.startsWith('http:')) Object.assign(cluster, { skipTLSVerify: true });
  const pool = createPool(server);

  /** Reads the credentials for each request, because tokens and certificates of a pod are replaced while it runs. */
  async function credentials(): Promise<https.RequestOptions> {
    const options: https.RequestOptions = {};
    try {
      await kubeConfig.applyToHTTPSOptions(options);
    } catch (error) {
      // The first line names the file that cannot be read, or is the error of the credentials command.
      const [why] = String((error as Error).message)
        .trim()
        .split('\n', 1);
      throw inputError(`cannot get credentials for ${server}: ${why}`);
    }
    return options;
  }

  return {
    server,
    namespace: kubeConfig.getContextObject(kubeConfig.getCurrentContext())?.namespace || 'default',
    kubeConfig,
    async send({ method, path, headers, body }, signal) {
      const options = await credentials();
      const all: Record<string, string> = { ...headers };
      // A token file may end with a newline, which headers cannot contain.
      for (const [name, value] of Object.entries(options.headers ?? {}))
        all[name] = String(value).trim();
      if (options.auth) all.Authorization = `Basic ${Buffer.from(options.auth).toString('base64')}`;
      const agent = cluster.proxyUrl ? (options.agent as Agent) : pool.agent(options);
      return send(new URL(server + path), { method, headers: all, agent, body }, signal);
    },
    close: pool.close,
  };
}

/** Creates a pool that reuses connections as long as the certificates stay the same. */
function createPool(server: string) {
  let current: { readonly key: string; readonly agent: Agent } | null = null;
  return {
    agent({ ca, cert, key, passphrase, rejectUnauthorized, servername }: https.RequestOptions) {
      const tls = { ca, cert, key, passphrase, rejectUnauthorized, servername };
      const text = Object.values(tls).map(String).join('\n');
      if (current?.key !== text) {
        const given = Object.entries(tls).filter(([, value]) => value !== undefined);
        const options = { keepAlive: true, ...Object.fromEntries(given) };
        const { Agent } = server.startsWith('https:') ? https : http;
        current = { key: text, agent: new Agent(options) };
      }
      return current.agent;
    },
    close: () => current?.agent.destroy(),
  };
}

/** A request to send. */
interface OutgoingRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly agent: Agent;
  readonly body?: string;
}

/** Maximum size of a response, in bytes. */
const MOST_BYTES = 2 ** 28;
/** Maximum length of a line, such as an object of a watch, in characters. */
const LONGEST_LINE = 2 ** 26;

/** Sends a request. Resolves when the response begins. The signal aborts the request and the response at any time. */
function send(
  url: URL,
  { body = '', headers, ...options }: OutgoingRequest,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const carrier = url.protocol === 'https:' ? https : http;
    // Without Content-Length, Node would not frame the body of a DELETE request.
    const length = { 'Content-Length': String(Buffer.byteLength(body)) };
    const request = carrier.request(url, { ...options, headers: { ...headers, ...length } });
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
    request.end(body);
  });
}

/** Reads the whole body as text. */
export async function textOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > MOST_BYTES) throw new Error(`an answer has more than ${MOST_BYTES} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/**
 * Yields the lines of a body as they arrive.
 *
 * @param unfinished whether to yield a last line without a line end
 */
export async function* linesOf(
  response: IncomingMessage,
  { unfinished }: { readonly unfinished: boolean },
): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let begun: string[] = [];
  let length = 0;
  for await (const chunk of response) {
    const [first, ...more] = decoder.decode(chunk, { stream: true }).split('\n');
    begun.push(first);
    length += first.length;
    if (length > LONGEST_LINE) throw new Error(`a line has more than ${LONGEST_LINE} characters`);
    for (const next of more) {
      yield begun.join('');
      begun = [next];
      length = next.length;
    }
  }
  if (unfinished && length > 0) yield begun.join('');
}

/** A time limit, combined with another signal. */
export interface Deadline {
  readonly signal: AbortSignal;
  /** Starts the time limit again, with a new duration. */
  restart(milliseconds: number): void;
  /** Releases the timer and the other signal. */
  end(): void;
}

/** Creates a signal that aborts with a TimeoutError after a time, or when `outer` aborts. */
export function createDeadline(milliseconds: number, outer?: AbortSignal): Deadline {
  const controller = new AbortController();
  const late = () => controller.abort(new DOMException('no answer in time', 'TimeoutError'));
  const abort = () => controller.abort(outer?.reason);
  let timer = setTimeout(late, milliseconds);
  if (outer?.aborted) abort();
  outer?.addEventListener('abort', abort);
  return {
    signal: controller.signal,
    restart(milliseconds) {
      clearTimeout(timer);
      timer = setTimeout(late, milliseconds);
    },
    end() {
      clearTimeout(timer);
      outer?.removeEventListener('abort', abort);
    },
  };
}
