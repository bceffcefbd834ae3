// A list-and-watch cache. The informer in @kubernetes/client-node is not used, because it stops at the first error and
// never resyncs.
import { setTimeout as sleep } from 'node:timers/promises';
import type { KubeClient, ListOptions } from './client.ts';
import type { Kind, KubernetesObject } from './kinds.ts';
import { KubernetesError } from './kubernetes-error.ts';
import { formatResourceName } from './request.ts';

/** Timing of a watch, in milliseconds. */
export interface WatchTiming {
  /** Maximum duration of one stream. */
  readonly stream: number;
  /** The interval at which all objects are listed again, even if no event appears to have been missed. */
  readonly resync: number;
  /** The backoff after the first failure. It doubles with each failure, up to `maxBackoffMs`. */
  readonly initialBackoffMs: number;
  readonly maxBackoffMs: number;
}

export interface WatchAllOptions<T> {
  /** The namespaces to watch; null for all. */
  readonly namespaces: readonly string[] | null;
  readonly labels?: ListOptions['labels'];
  /**
   * Called for each object that was created, changed, recreated under the same name, or deleted. For a deleted object,
   * `object` is null. The periodic resync also calls this function for every existing object. It must not throw.
   */
  readonly onChange: (key: string, object: T | null) => void;
  /**
   * Receives status messages. It is called once when the watch starts failing, with the reason, and once when the watch
   * recovers.
   */
  readonly notice?: (text: string) => void;
  readonly signal: AbortSignal;
  readonly timing?: Partial<WatchTiming>;
}

const TIMING: WatchTiming = {
  stream: 150_000,
  resync: 600_000,
  initialBackoffMs: 200,
  maxBackoffMs: 10_000,
};

/** The watched objects. */
interface WatchedObjects<T> {
  /** The objects by `namespace/name`, without `metadata.managedFields`. */
  readonly objects: ReadonlyMap<string, T>;
  /** Resolves when all objects have been listed once. Rejects with the signal's reason if it is aborted first. */
  readonly synced: Promise<void>;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

/** Returns the key of an object in caches and queues: `namespace/name`. */
export function getObjectKey({ metadata }: KubernetesObject): string {
  return `${metadata?.namespace ?? ''}/${metadata?.name}`;
}

/**
 * Watches all objects of a kind until the signal is aborted. Lists the objects first, and then follows their changes.
 * Lists them again if a stream ends early, if the resource version has expired (410), or when a resync is due.
 */
export function watchAll<T extends KubernetesObject>(
  cluster: KubeClient,
  kind: Kind<T>,
  { namespaces, labels, onChange, notice = () => {}, signal, ...options }: WatchAllOptions<T>,
): WatchedObjects<T> {
  const timing = { ...TIMING, ...options.timing };
  const objects = new Map<string, T>();
  let isFailing = false;

  function set(object: T): void {
    objects.set(getObjectKey(object), object);
    onChange(getObjectKey(object), object);
  }

  function remove(key: string): void {
    if (objects.delete(key)) onChange(key, null);
  }

  /**
   * Lists the objects of one namespace, or of all namespaces, and updates the cache. Returns the resource version from
   * which to watch.
   */
  async function list(namespace: string | null, notifyAll: boolean): Promise<string> {
    // Disable the client's retries, because the watch loop retries on its own.
    const selection = { labels, signal, patience: 0 };
    const { items, resourceVersion } = await cluster.list(kind, namespace, selection);
    const listedKeys = new Set(items.map(getObjectKey));
    for (const key of [...objects.keys()])
      if ((namespace === null || key.startsWith(`${namespace}/`)) && !listedKeys.has(key))
        remove(key);
    for (const item of items) {
      const before = objects.get(getObjectKey(item))?.metadata?.resourceVersion;
      if (notifyAll || item.metadata?.resourceVersion !== before) set(item);
    }
    return resourceVersion;
  }

  /**
   * Applies the watch events after the resource version `since` to the cache. Returns true when it is time for the
   * periodic resync, or false if a watch stream ends earlier than requested.
   */
  async function follow(namespace: string | null, since: string): Promise<boolean> {
    const due = performance.now() + jittered(timing.resync);
    for (let resourceVersion = since; ; ) {
      const seconds = Math.ceil(jittered(timing.stream) / 1000);
      const begin = performance.now();
      const watch = { labels, resourceVersion, seconds, signal };
      for await (const { type, object } of cluster.watch(kind, namespace, watch)) {
        resourceVersion = object.metadata?.resourceVersion ?? resourceVersion;
        if (type === 'DELETED') remove(getObjectKey(object));
        else if (type !== 'BOOKMARK') set(object as T);
      }
      if (performance.now() >= due) return true;
      if (performance.now() - begin < seconds * 900) return false;
    }
  }

  async function listAndWatch(namespace: string | null, listed: () => void): Promise<void> {
    let resync = false;
    let backoff = timing.initialBackoffMs;
    while (!signal.aborted) {
      const begin = performance.now();
      try {
        const version = await list(namespace, resync);
        listed();
        if (isFailing) notice(`the watch of ${formatResourceName(kind)} has recovered`);
        isFailing = false;
        resync = await follow(namespace, version);
      } catch (error) {
        resync = false;
        if (signal.aborted) return;
        const isExpired = error instanceof KubernetesError && error.status === 410;
        if (!isFailing && !isExpired) notice(`${(error as Error).message}; trying again …`);
        isFailing ||= !isExpired;
      }
      if (performance.now() - begin > timing.maxBackoffMs) backoff = timing.initialBackoffMs;
      if (!resync) await sleep(jittered(backoff), undefined, { signal }).catch(() => {});
      backoff = Math.min(2 * backoff, timing.maxBackoffMs);
    }
  }

  const first = (namespaces ?? [null]).map((namespace) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    return { listed: promise, ended: listAndWatch(namespace, resolve) };
  });
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  if (signal.aborted) reject(signal.reason);
  signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  const synced = Promise.race([Promise.all(first.map(({ listed }) => listed)), aborted]).then(
    () => {},
  );
  // Callers need not await `synced`, so its rejection must not count as unhandled.
  synced.catch(() => {});
  return { objects, synced, ended: Promise.all(first.map(({ ended }) => ended)).then(() => {}) };
}

/** Scales a duration by a random factor from 0.75 to 1.25, so that clients do not all retry at the same moment. */
function jittered(milliseconds: number): number {
  return milliseconds * (0.75 + Math.random() / 2);
}
