import type { Kind, KubernetesObject, Metadata } from './kinds.ts';

/** The name and namespace of an object. */
export interface ObjectKey {
  readonly name: string;
  /** Absent for kinds without a namespace. */
  readonly namespace?: string;
}

/** A key that also identifies the object and its version. If they do not match, the request does nothing. */
export interface ExactKey extends ObjectKey {
  readonly uid?: string;
  readonly resourceVersion?: string;
}

/** Options of a single request. */
export interface RequestOptions {
  /** Aborts the request and its retries. Its reason is thrown. */
  readonly signal?: AbortSignal;
  /** Deadline of one attempt, in milliseconds. It starts after a login. */
  readonly deadline?: number;
  /** How long to retry after the first failure, in milliseconds. 0 means a single attempt. */
  readonly patience?: number;
}

/** Selects objects of a kind. */
export interface ListOptions extends RequestOptions {
  /** A label selector in the syntax of kubectl's `-l`, or labels that must all match. */
  readonly labels?: string | Readonly<Record<string, string>>;
  /** Field selectors, such as `involvedObject.name=x`. */
  readonly fields?: string;
  /** Maximum number of objects per page. Use a lower number for large objects. */
  readonly limit?: number;
}

export interface Listed<T> {
  /** The objects with their apiVersion and kind, but without `metadata.managedFields`. */
  readonly items: T[];
  /** The version from which a watch can continue. */
  readonly resourceVersion: string;
}

interface DeleteOptions extends RequestOptions {
  /** How to delete the objects that it owns; by default after the object itself (Background). */
  readonly propagation?: 'Background' | 'Foreground' | 'Orphan';
  readonly gracePeriodSeconds?: number;
}

/** The number of requests by verb, kind and status. */
export interface RequestCount {
  /** The verb in RBAC: get, list, watch, create, update, patch or delete. */
  readonly verb: string;
  /** The kind, such as `Job` or `Simulation/status`. */
  readonly kind: string;
  /** The HTTP status; 0 if there was no complete response. */
  readonly status: number;
  count: number;
}

/**
 * A client of the API server. Requests are retried for a while (`patience`) if the server is busy, fails or is unreachable,
 * with growing pauses or those that the server requests. All methods throw KubernetesError, or the signal's reason.
 */
export interface Cluster {
  /** The address of the server, for messages. */
  readonly server: string;
  /** The default namespace: that of the context, or of this pod. */
  readonly namespace: string;
  /** The context that the user chose instead of the current one, for messages. */
  readonly context?: string;
  /** All requests of this client. */
  readonly requests: readonly RequestCount[];
  /** Reads an object. Returns null if it does not exist. */
  get<T extends KubernetesObject>(
    kind: Kind<T>,
    key: ObjectKey,
    options?: RequestOptions,
  ): Promise<T | null>;
  /** Lists the objects of a namespace, or of all namespaces (null), page by page. */
  list<T extends KubernetesObject>(
    kind: Kind<T>,
    namespace: string | null,
    selection?: ListOptions,
  ): Promise<Listed<T>>;
  /** Lists only the metadata, which is useful for large objects. */
  listMetadata(
    kind: Kind,
    namespace: string | null,
    selection?: ListOptions,
  ): Promise<Listed<{ readonly metadata: Metadata }>>;
  /** Creates an object. Returns null if the name exists already, possibly from an earlier attempt. */
  create<T extends KubernetesObject>(
    kind: Kind<T>,
    object: T,
    options?: RequestOptions,
  ): Promise<T | null>;
  /**
   * Applies an object (server-side apply, with force): sets the given fields, and removes fields that an earlier call has
   * set but this one does not. If nothing changes, the object keeps its resourceVersion.
   */
  apply<T extends KubernetesObject>(kind: Kind<T>, object: T, options?: RequestOptions): Promise<T>;
  /**
   * Changes only the given fields (JSON merge patch). Returns null if the object no longer exists, or no longer has the uid
   * and version of the key.
   */
  patch<T extends KubernetesObject>(
    kind: Kind<T>,
    key: ExactKey,
    fields: KubernetesObject & { readonly spec?: object },
    options?: RequestOptions,
  ): Promise<T | null>;
  /**
   * Applies the whole status (server-side apply): fields that an earlier call has set but this one does not are removed.
   * Returns null if the object no longer exists or has another version. So no status is written for an outdated object, or
   * for another one of the same name. The API server does not check a uid here.
   */
  patchStatus<T extends KubernetesObject>(
    kind: Kind<T>,
    key: ExactKey & { readonly resourceVersion: string },
    status: object,
    options?: RequestOptions,
  ): Promise<T | null>;
  /** Replaces the whole object. Returns null if its `metadata.resourceVersion` is outdated. */
  update<T extends KubernetesObject>(
    kind: Kind<T>,
    object: T,
    options?: RequestOptions,
  ): Promise<T | null>;
  /** Deletes an object. Returns whether it existed and matched the key. */
  delete(kind: Kind, key: ExactKey, options?: DeleteOptions): Promise<boolean>;
  /** Yields the changes of a single stream. Use `watchAll` instead, which restarts streams. */
  watch(kind: Kind, namespace: string | null, options: WatchOptions): AsyncGenerator<WatchEvent>;
  /** Yields the lines of a container's log, oldest first, with their times: `2026-01-02T03:04:05.678901234Z text`. */
  logs(pod: ObjectKey, container: string, options?: LogOptions): AsyncGenerator<string>;
  /** Closes connections, and ends a credential plugin that is running. */
  close(): void;
}

interface LogOptions extends Pick<RequestOptions, 'signal'> {
  /** Whether to wait for further lines until the container exits. */
  readonly follow?: boolean;
  /** Yield only lines from this second on (ISO 8601). */
  readonly since?: string;
}

interface WatchOptions extends Pick<ListOptions, 'labels' | 'fields' | 'signal'> {
  readonly resourceVersion: string;
  /** Requested duration of the stream. */
  readonly seconds: number;
}

export interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK';
  readonly object: KubernetesObject;
}
