import type { Kind, KubernetesObject, Metadata } from './kinds.ts';

export interface ObjectKey {
  readonly name: string;
  /** Absent for cluster-scoped kinds. */
  readonly namespace?: string;
}

/**
 * An object key with optional preconditions. If the object's uid or resourceVersion does not match, the request has no
 * effect.
 */
export interface ExactKey extends ObjectKey {
  readonly uid?: string;
  readonly resourceVersion?: string;
}

export interface RequestOptions {
  /** Aborts the request and its retries, in which case the call throws the signal's reason. */
  readonly signal?: AbortSignal;
  /** The timeout of one attempt, in milliseconds. Time spent logging in does not count. */
  readonly deadline?: number;
  /** How long to retry after the first failure, in milliseconds. 0 means a single attempt. */
  readonly patience?: number;
}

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
  /** How to delete the object's dependents. By default, they are deleted after the object itself (Background). */
  readonly propagation?: 'Background' | 'Foreground' | 'Orphan';
  readonly gracePeriodSeconds?: number;
}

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
 * A client for the Kubernetes API server.
 *
 * If the server is busy, fails or is unreachable, requests are retried for a limited time (the option `patience`).
 * Retries use exponential backoff, or the delay that the server requests. All methods throw a KubernetesError on
 * failure, or the signal's reason if they are aborted.
 */
export interface KubeClient {
  /** The address of the server, for messages. */
  readonly server: string;
  /** The default namespace, from the kubeconfig context or from this pod. */
  readonly namespace: string;
  /** The kubeconfig context, if the user selected one explicitly. Used in messages. */
  readonly context?: string;
  readonly requests: readonly RequestCount[];
  /** Reads an object. Returns null if it does not exist. */
  get<T extends KubernetesObject>(
    kind: Kind<T>,
    key: ObjectKey,
    options?: RequestOptions,
  ): Promise<T | null>;
  /** Lists the objects in a namespace, or in all namespaces if `namespace` is null. Fetches all pages of the result. */
  list<T extends KubernetesObject>(
    kind: Kind<T>,
    namespace: string | null,
    selection?: ListOptions,
  ): Promise<Listed<T>>;
  /**
   * Like `list`, but keeps only what `transform` returns for each object, so that one page is in memory at a time. If
   * the list has to start over, `transform` sees objects again.
   */
  mapList<T extends KubernetesObject, R>(
    kind: Kind<T>,
    namespace: string | null,
    transform: (object: T) => R,
    selection?: ListOptions,
  ): Promise<Listed<R>>;
  /** Lists only the metadata, which is useful for large objects. */
  listMetadata(
    kind: Kind,
    namespace: string | null,
    selection?: ListOptions,
  ): Promise<Listed<{ readonly metadata: Metadata }>>;
  /**
   * Creates an object. Returns null if an object with that name already exists. A retry also returns null if an earlier
   * attempt of the same call created the object.
   */
  create<T extends KubernetesObject>(
    kind: Kind<T>,
    object: T,
    options?: RequestOptions,
  ): Promise<T | null>;
  /**
   * Applies an object (server-side apply, with force): sets the given fields, and removes the fields that an earlier
   * call set but this call omits. If nothing changes, the object keeps its resourceVersion.
   */
  apply<T extends KubernetesObject>(kind: Kind<T>, object: T, options?: RequestOptions): Promise<T>;
  /**
   * Changes only the given fields (JSON merge patch). Returns null if the object no longer exists, or if its uid or
   * resourceVersion no longer matches the key.
   */
  patch<T extends KubernetesObject>(
    kind: Kind<T>,
    key: ExactKey,
    fields: KubernetesObject & { readonly spec?: object },
    options?: RequestOptions,
  ): Promise<T | null>;
  /**
   * Replaces the object's status, using server-side apply. Fields that an earlier call set but this call omits are
   * removed.
   *
   * Returns null if the object no longer exists or has a different resourceVersion. A status is therefore never written
   * to an object that has since been changed or recreated. The resourceVersion is required because the API server does
   * not check the uid for this request.
   */
  patchStatus<T extends KubernetesObject>(
    kind: Kind<T>,
    key: ExactKey & { readonly resourceVersion: string },
    status: object,
    options?: RequestOptions,
  ): Promise<T | null>;
  /**
   * Replaces the whole object. Returns null if the object no longer exists, or if its `metadata.resourceVersion` is
   * outdated.
   */
  update<T extends KubernetesObject>(
    kind: Kind<T>,
    object: T,
    options?: RequestOptions,
  ): Promise<T | null>;
  /**
   * Deletes an object. Returns false if the object does not exist, or if its uid or resourceVersion does not match the
   * key.
   */
  delete(kind: Kind, key: ExactKey, options?: DeleteOptions): Promise<boolean>;
  /** Yields the events of a single watch request. Prefer `watchAll`, which restarts the watch when it ends. */
  watch(kind: Kind, namespace: string | null, options: WatchOptions): AsyncGenerator<WatchEvent>;
  /** Yields the lines of a container's log, oldest first, with timestamps: `2026-01-02T03:04:05.678901234Z text`. */
  logs(pod: ObjectKey, container: string, options?: LogOptions): AsyncGenerator<string>;
  /** Closes the connections, and stops any running credential plugin. */
  close(): void;
}

interface LogOptions extends Pick<RequestOptions, 'signal'> {
  /** Whether to wait for further lines until the container exits. */
  readonly follow?: boolean;
  /** Yields only the lines from this time on (ISO 8601, with a resolution of one second). */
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
