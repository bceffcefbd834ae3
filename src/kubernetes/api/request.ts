import type { IncomingMessage } from 'node:http';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { retry } from '../../base/runtime/index.ts';
import { MAX_TIMER_DELAY_MS } from '../../base/runtime/max-timer-delay.ts';
import { isObject, tryParseJson } from '../../base/schema/record.ts';
import type { ExactKey, ListOptions, ObjectKey, RequestCount, RequestOptions } from './client.ts';
import {
  type ApiAccess,
  type ApiConnection,
  type ApiRequest,
  createDeadline,
  type Deadline,
  readResponseLines,
  readResponseText,
} from './connection.ts';
import type { Kind } from './kinds.ts';
import {
  type ApiStatus,
  createConnectionError,
  createNotKubernetesError,
  createResponseError,
  KubernetesError,
  type RequestSubject,
} from './kubernetes-error.ts';

/** The HTTP method for each RBAC verb. */
const METHODS = {
  get: 'GET',
  list: 'GET',
  watch: 'GET',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
} as const;

/** An action on objects of a kind. */
export interface ApiAction {
  readonly verb: keyof typeof METHODS;
  /**
   * The target object. If the key has no name, the action applies to all objects in the namespace. If it has no
   * namespace either, the action applies to all namespaces.
   */
  readonly key: Partial<ExactKey>;
  readonly subresource?: string;
  readonly query?: Readonly<Record<string, unknown>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: object;
}

/** A request with the metadata for error messages and metrics. */
export interface DescribedRequest extends ApiRequest {
  /** Describes what the request does and which object it targets, for error messages. */
  readonly subject: Omit<RequestSubject, 'server'>;
  /** The kind under which the request is counted in metrics, such as `Simulation/status`. */
  readonly counted: string;
}

/** Returns the request for an action. */
export function createApiRequest(
  kind: Kind,
  action: ApiAction,
  userAgent: string,
): DescribedRequest {
  const { verb, key, subresource, query = {}, headers, body } = action;
  const { name, namespace } = key;
  const path =
    name === undefined || verb === 'create'
      ? collectionPath(kind, namespace ?? null)
      : objectPath(kind, { name, namespace }, subresource);
  return {
    method: METHODS[verb],
    path: withQuery(path, query),
    headers: {
      Accept: 'application/json',
      'User-Agent': userAgent,
      ...(body && { 'Content-Type': 'application/json' }),
      ...headers,
    },
    body: body && JSON.stringify(body),
    subject: {
      verb,
      resource: formatResourceName(kind, subresource),
      name,
      namespace: kind.namespaced ? namespace : undefined,
    },
    counted: subresource === undefined ? kind.kind : `${kind.kind}/${subresource}`,
  };
}

/** The default timeout of one attempt, in milliseconds. */
const ATTEMPT_TIMEOUT_MS = 30_000;
const INITIAL_BACKOFF_MS = 100;
/** The maximum backoff between attempts, in milliseconds. It also caps the delays that the server requests. */
const MAX_BACKOFF_MS = 10_000;
/**
 * The grace period, in milliseconds, for which a watch stream may outlast its requested duration before the client
 * aborts it.
 */
const STREAM_GRACE_MS = 10_000;

/** Sends requests with timeouts and retries, and counts them. Failures are thrown as KubernetesError. */
export interface Sender {
  readonly requests: readonly RequestCount[];
  /** Sends a request, and returns the JSON object in the response. */
  send(request: DescribedRequest, options?: RequestOptions): Promise<object>;
  /** Yields the objects of a stream that lasts the given number of seconds. Does not retry. */
  stream(request: DescribedRequest, seconds: number, signal?: AbortSignal): AsyncGenerator<object>;
  /**
   * Yields the lines of a text response as they arrive, including a final line without a newline. Has no time limit,
   * and does not retry.
   */
  lines(request: DescribedRequest, signal?: AbortSignal): AsyncGenerator<string>;
}

/**
 * Creates a Sender.
 *
 * @param retryTimeoutMs the default for how long to keep retrying after the first failure, in milliseconds
 */
export function createSender(connection: ApiConnection, retryTimeoutMs: number): Sender {
  const { server, proxy } = connection;
  const counts = new Map<string, RequestCount>();
  const requests: RequestCount[] = [];

  function count({ subject: { verb }, counted: kind }: DescribedRequest, status: number): void {
    const key = `${verb} ${kind} ${status}`;
    let entry = counts.get(key);
    if (entry === undefined) {
      entry = { verb, kind, status, count: 0 };
      counts.set(key, entry);
      requests.push(entry);
    }
    entry.count++;
  }

  /** Makes one attempt, and reads the response if it is successful. */
  async function attempt<T>(
    request: DescribedRequest,
    access: ApiAccess,
    deadline: Deadline,
    read: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    let status = 0;
    try {
      const response = await connection.send(request, access, deadline.signal);
      status = response.statusCode ?? 0;
      if (status >= 200 && status < 300) return await read(response);
      throw await readResponseError(response, describeRequest(request));
    } catch (error) {
      if (error instanceof GossipError) throw error;
      status = 0;
      throw createConnectionError(describeRequest(request), error);
    } finally {
      count(request, status);
    }
  }

  /** Yields the lines of one response, which may stay open for up to `lasting` milliseconds. */
  async function* read(
    request: DescribedRequest,
    { lasting, ...how }: { readonly lasting: number; readonly unfinished: boolean },
    signal?: AbortSignal,
  ): AsyncGenerator<string> {
    let deadline: Deadline | undefined;
    try {
      const response = await connection.withAccess(async (access) => {
        deadline = createDeadline(ATTEMPT_TIMEOUT_MS, signal);
        return attempt(request, access, deadline, async (response) => response).catch((error) => {
          deadline?.end();
          throw error;
        });
      }, signal);
      deadline?.restart(lasting);
      try {
        yield* readResponseLines(response, how);
      } finally {
        response.destroy();
      }
    } catch (error) {
      signal?.throwIfAborted();
      throw error instanceof GossipError
        ? error
        : createConnectionError(describeRequest(request), error);
    } finally {
      deadline?.end();
    }
  }

  const describeRequest = ({ subject }: DescribedRequest): RequestSubject => ({
    ...subject,
    server,
    proxy,
  });

  function object(text: string, request: DescribedRequest): object {
    const value = tryParseJson(text);
    if (!isObject(value)) throw createNotKubernetesError(describeRequest(request));
    return value;
  }

  return {
    requests,
    send(request, options = {}) {
      const { signal } = options;
      // Start the timeout only once credentials are available, so that time spent logging in does not count.
      const once = async (access: ApiAccess) => {
        const deadline = createDeadline(options.deadline ?? ATTEMPT_TIMEOUT_MS, signal);
        try {
          return await attempt(request, access, deadline, async (response) =>
            object(await readResponseText(response), request),
          );
        } finally {
          deadline.end();
        }
      };
      return retry(() => connection.withAccess(once, signal), {
        delayOf: (error) => (error instanceof KubernetesError ? error.retryAfter : null),
        patience: options.patience ?? retryTimeoutMs,
        initialBackoffMs: INITIAL_BACKOFF_MS,
        maxBackoffMs: MAX_BACKOFF_MS,
        onRetry() {},
        signal,
      }).catch((error) => {
        signal?.throwIfAborted();
        throw error;
      });
    },
    async *stream(request, seconds, signal) {
      const how = { lasting: seconds * 1000 + STREAM_GRACE_MS, unfinished: false };
      for await (const line of read(request, how, signal)) yield object(line, request);
    },
    lines: (request, signal) =>
      read(request, { lasting: MAX_TIMER_DELAY_MS, unfinished: true }, signal),
  };
}

/** Reads an unsuccessful response, and converts it to an error. */
export async function readResponseError(
  response: IncomingMessage,
  subject: RequestSubject,
): Promise<KubernetesError> {
  const text = await readResponseText(response);
  const json = tryParseJson(text);
  const apiStatus: ApiStatus = isObject(json) ? json : { message: text };
  return createResponseError(
    subject,
    response.statusCode ?? 0,
    apiStatus,
    response.headers['retry-after'],
  );
}

/** Returns the name of a kind in RBAC and messages: `pods`, `jobs.batch`, `simulations.gossip.io/status`. */
export function formatResourceName({ apiVersion, plural }: Kind, subresource?: string): string {
  const [group, version] = apiVersion.split('/');
  const resource = version === undefined ? plural : `${plural}.${group}`;
  return subresource === undefined ? resource : `${resource}/${subresource}`;
}

/** Returns the path of the collection of a kind in one namespace, or in all namespaces if `namespace` is null. */
function collectionPath({ apiVersion, plural, namespaced }: Kind, namespace: string | null) {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  if (!namespaced || namespace === null) return `${root}/${plural}`;
  return `${root}/namespaces/${segment(namespace, 'namespace')}/${plural}`;
}

/** Returns the path of an object. Throws if the key is incomplete. */
function objectPath(kind: Kind, { name, namespace }: ObjectKey, subresource?: string) {
  if (kind.namespaced && namespace === undefined)
    throw new Error(
      `the ${kind.kind} "${name}" was given without a namespace, but objects of this kind require one`,
    );
  const path = `${collectionPath(kind, namespace ?? null)}/${segment(name, 'name')}`;
  return subresource === undefined ? path : `${path}/${subresource}`;
}

/** Appends query parameters to a path, omitting those whose value is undefined. */
function withQuery(path: string, query: Readonly<Record<string, unknown>>): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  if (given.length === 0) return path;
  return `${path}?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`;
}

/** Returns the query parameters that select objects. */
export function selectionQuery({ labels, fields }: Pick<ListOptions, 'labels' | 'fields'>) {
  const labelSelector =
    typeof labels === 'object'
      ? Object.entries(labels)
          .map(([name, value]) => `${name}=${value}`)
          .join(',')
      : labels;
  return { labelSelector, fieldSelector: fields };
}

/** Encodes a path segment. Rejects "", "." and "..", which would change the meaning of the path. */
function segment(text: string, what: string): string {
  if (/^(|\.|\.\.)$/.test(text)) throw inputError(`"${text}" is not a valid ${what}`);
  return encodeURIComponent(text);
}
