import type {
  KubeClient,
  Listed,
  ListOptions,
  ObjectKey,
  RequestOptions,
  WatchEvent,
} from './client.ts';
import type { ApiConnection } from './connection.ts';
import { type Kind, type KubernetesObject, type Metadata, POD } from './kinds.ts';
import { type ApiStatus, createResponseError, KubernetesError } from './kubernetes-error.ts';
import { type ApiAction, createApiRequest, createSender, selectionQuery } from './request.ts';

export interface OpenOptions {
  /** The field manager for server-side apply. It is also sent as the user agent. */
  readonly fieldManager: string;
  /** How long to retry after the first failure, in milliseconds; by default 30 s. */
  readonly patience?: number;
}

const DEFAULT_RETRY_TIMEOUT_MS = 30_000;
const PAGE_SIZE = 500;
const APPLY = { 'Content-Type': 'application/apply-patch+yaml' };
const MERGE = { 'Content-Type': 'application/merge-patch+json' };
const METADATA = {
  Accept: 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1',
};

/** Creates a client on top of a connection. Does not send any request yet. */
export function openCluster(connection: ApiConnection, options: OpenOptions): KubeClient {
  const { server, namespace } = connection;
  const { fieldManager, patience = DEFAULT_RETRY_TIMEOUT_MS } = options;
  const sender = createSender(connection, patience);
  // By default, the server drops unknown fields silently. With `Strict` they are errors.
  const strictly = { fieldManager, fieldValidation: 'Strict' };

  const send = <T extends KubernetesObject>(
    kind: Kind<T>,
    action: ApiAction,
    options?: RequestOptions,
  ) => sender.send(createApiRequest(kind, action, fieldManager), options) as Promise<T>;

  /** Reads all pages of a list. Starts over once if the continue token expires in the meantime (410). */
  async function mapList<T extends KubernetesObject, R>(
    kind: Kind<T>,
    namespace: string | null,
    transform: (object: T) => R,
    selection: ListOptions = {},
    headers?: Readonly<Record<string, string>>,
  ): Promise<Listed<R>> {
    const key = { namespace: namespace ?? undefined };
    const query = { ...selectionQuery(selection), limit: selection.limit ?? PAGE_SIZE };
    const page = (next?: string) => {
      const action = { verb: 'list', key, headers } as const;
      const sent = send(kind, { ...action, query: { ...query, continue: next } }, selection);
      return sent as Promise<Page<T>>;
    };
    for (let isRetry = false; ; isRetry = true) {
      try {
        const all: R[] = [];
        for (let next: string | undefined; ; ) {
          const { metadata, items } = await page(next);
          for (const item of items ?? []) all.push(transform(slim(item, kind)));
          next = metadata?.continue || undefined;
          if (next === undefined)
            return { items: all, resourceVersion: metadata?.resourceVersion ?? '' };
        }
      } catch (error) {
        if (isRetry || !(error instanceof KubernetesError) || error.status !== 410) throw error;
      }
    }
  }

  return {
    server,
    namespace,
    requests: sender.requests,
    get: (kind, key, options) => send(kind, { verb: 'get', key }, options).catch(nullOn(404)),
    list: (kind, namespace, selection) => mapList(kind, namespace, (object) => object, selection),
    mapList,
    listMetadata: (kind, namespace, selection) =>
      mapList(kind, namespace, (object) => object as { metadata: Metadata }, selection, METADATA),
    create(kind, object, options) {
      const body = complete(kind, object);
      const action = { verb: 'create', key: keyIn(object), query: strictly } as const;
      return send(kind, { ...action, body }, options).catch(nullOn('AlreadyExists'));
    },
    apply(kind, object, options) {
      const query = { ...strictly, force: true };
      const action = { verb: 'patch', key: keyIn(object), query } as const;
      return send(kind, { ...action, headers: APPLY, body: complete(kind, object) }, options);
    },
    patch(kind, key, fields, options) {
      const { uid, resourceVersion } = key;
      const body = { ...fields, metadata: { ...fields.metadata, uid, resourceVersion } };
      const action = { verb: 'patch', key, query: strictly, body } as const;
      return send(kind, { ...action, headers: MERGE }, options).catch(nullOn(404, 409));
    },
    patchStatus(kind, key, status, options) {
      const body = complete(kind, { metadata: key, status });
      const query = { fieldManager, force: true };
      const action = { verb: 'patch', key, subresource: 'status', query } as const;
      return send(kind, { ...action, headers: APPLY, body }, options).catch(nullOn(404, 409));
    },
    update(kind, object, options) {
      const action = { verb: 'update', key: keyIn(object), query: strictly } as const;
      return send(kind, { ...action, body: complete(kind, object) }, options).catch(
        nullOn(404, 409),
      );
    },
    async delete(kind, key, { propagation = 'Background', gracePeriodSeconds, ...options } = {}) {
      const { uid, resourceVersion } = key;
      const preconditions = { uid, resourceVersion };
      const body = { propagationPolicy: propagation, gracePeriodSeconds, preconditions };
      const action = { verb: 'delete', key, body } as const;
      const absent = uid === undefined && resourceVersion === undefined ? [404] : [404, 409];
      return (await send(kind, action, options).catch(nullOn(...absent))) !== null;
    },
    async *watch(kind, namespace, { labels, fields, resourceVersion, seconds, signal }) {
      const key = { namespace: namespace ?? undefined };
      const query = {
        ...selectionQuery({ labels, fields }),
        resourceVersion,
        watch: true,
        allowWatchBookmarks: true,
        timeoutSeconds: seconds,
      };
      const request = createApiRequest(kind, { verb: 'watch', key, query }, fieldManager);
      for await (const line of sender.stream(request, seconds, signal)) {
        const { type, object } = line as WatchEvent | { type: 'ERROR'; object: ApiStatus };
        if (type === 'ERROR')
          throw createResponseError({ ...request.subject, server }, object.code ?? 0, object);
        yield { type, object: slim(object, kind) };
      }
    },
    logs(key, container, { follow, since: sinceTime, signal } = {}) {
      const query = { container, follow, sinceTime, timestamps: true };
      const headers = { Accept: '*/*' };
      const action = { verb: 'get', key, subresource: 'log', query } as const;
      return sender.lines(createApiRequest(POD, { ...action, headers }, fieldManager), signal);
    },
    close: connection.close,
  };
}

interface Page<T> {
  readonly metadata?: { readonly continue?: string; readonly resourceVersion?: string };
  /** The objects on this page. For an empty metadata-only list, the server sends null instead of an empty array. */
  readonly items?: readonly T[] | null;
}

/**
 * Adds apiVersion and kind to an object, because the items of a list response lack these fields. Also removes
 * `metadata.managedFields`, which makes up half the size of a small object.
 */
function slim<T extends KubernetesObject>(object: T, { apiVersion, kind }: Kind): T {
  delete object.metadata?.managedFields;
  return Object.assign(object, { apiVersion, kind });
}

function complete(kind: Kind, object: object): object {
  return { apiVersion: kind.apiVersion, kind: kind.kind, ...object };
}

function keyIn({ metadata, kind = 'object' }: KubernetesObject): ObjectKey {
  if (!metadata?.name) throw new Error(`the ${kind} has no name`);
  return { name: metadata.name, namespace: metadata.namespace };
}

/** Returns a handler for `catch` that converts errors with one of these statuses or reasons to null. */
function nullOn(...expected: (number | string)[]): (error: unknown) => null {
  return (error) => {
    if (!(error instanceof KubernetesError)) throw error;
    if (expected.includes(error.status) || expected.includes(error.reason)) return null;
    throw error;
  };
}
