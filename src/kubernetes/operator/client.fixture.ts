import type { WatchEvent } from '../api/client.ts';
import {
  type ExactKey,
  type Kind,
  type KubeClient,
  KubernetesError,
  type KubernetesObject,
  type ObjectKey,
} from '../api/index.ts';

type Stored = KubernetesObject & { status?: unknown };

/** For tests: an API server in memory, with a garbage collector for owned objects. It records all requests. */
export interface ClientFixture extends KubeClient {
  /** "create Secret x", "apply Job y", "delete Service z", "status Simulation s", in order. */
  readonly changes: readonly string[];
  put(kind: Kind, object: KubernetesObject): void;
  setStatus(kind: Kind, name: string, status: object): void;
  names(kind: Kind): string[];
  find<T extends KubernetesObject>(kind: Kind<T>, name: string): T;
  /** Whether reading objects of a namespace is allowed ('' for kinds without a namespace). By default, it is. */
  allow(namespace: string, allowed: boolean): void;
  /** The error that `apply` and `create` throw for objects of a kind from now on; null for none. */
  refuse(kind: Kind, error: Error | null): void;
}

export function clientFixture(): ClientFixture {
  const objects = new Map<string, Stored>();
  const changes: string[] = [];
  const refused = new Map<string, Error>();
  const closed = new Set<string>();
  const watchers = new Set<(kind: string, event: WatchEvent) => void>();
  let version = 0;

  const idOf = (kind: Kind, { namespace = '', name }: ObjectKey) =>
    `${kind.kind} ${namespace}/${name}`;
  const keyIn = ({ metadata = {} }: KubernetesObject): ObjectKey => ({
    namespace: metadata.namespace,
    name: metadata.name ?? '',
  });

  function store(kind: Kind, object: Stored): Stored {
    const id = idOf(kind, keyIn(object));
    const before = objects.get(id);
    const { metadata = {} } = object;
    const stored = {
      ...object,
      apiVersion: kind.apiVersion,
      kind: kind.kind,
      metadata: {
        creationTimestamp: new Date().toISOString(),
        generation: 1,
        ...metadata,
        uid: before?.metadata?.uid ?? metadata.uid ?? `uid-${++version}`,
        resourceVersion: String(++version),
      },
    };
    objects.set(id, stored);
    tell(kind.kind, before === undefined ? 'ADDED' : 'MODIFIED', stored);
    return stored;
  }

  function tell(kind: string, type: WatchEvent['type'], object: KubernetesObject): void {
    for (const watcher of watchers) watcher(kind, { type, object });
  }

  function remove(id: string): boolean {
    const object = objects.get(id);
    if (object === undefined) return false;
    objects.delete(id);
    tell(object.kind ?? '', 'DELETED', object);
    for (const [other, { metadata }] of [...objects])
      if (metadata?.ownerReferences?.some(({ uid }) => uid === object.metadata?.uid)) remove(other);
    return true;
  }

  function selected(kind: Kind, namespace: string | null, labels: unknown): Stored[] {
    return [...objects.values()].filter(
      ({ kind: own, metadata = {} }) =>
        own === kind.kind &&
        (namespace === null || metadata.namespace === namespace) &&
        isLabeled({ metadata }, labels),
    );
  }

  /** Whether labels match a selector: labels that must all match, or a text, of which only `label=value` is supported. */
  function isLabeled({ metadata }: KubernetesObject, labels: unknown): boolean {
    const wanted =
      typeof labels === 'string'
        ? labels.split(',').flatMap((part) => (/^[^ ]+=/.test(part) ? [part.split('=')] : []))
        : Object.entries(labels ?? {});
    return wanted.every(([label, value]) => metadata?.labels?.[label] === value);
  }

  function read(namespace = ''): void {
    if (!closed.has(namespace)) return;
    const answer = { status: 403, reason: 'Forbidden', retryAfter: null };
    throw new KubernetesError('input', `may not read "${namespace}"`, answer);
  }

  function admit(kind: Kind): void {
    const error = refused.get(kind.kind);
    if (error !== undefined) throw error;
  }

  const fixture: Omit<ClientFixture, keyof KubeClient> & Record<string, unknown> = {
    server: 'http://test',
    namespace: 'n',
    requests: [],
    changes,
    put: store,
    setStatus(kind: Kind, name: string, status: object) {
      store(kind, { ...fixture.find(kind, name), status } as Stored);
    },
    names: (kind: Kind) => selected(kind, null, {}).map(({ metadata }) => metadata?.name ?? ''),
    find<T extends KubernetesObject>(kind: Kind<T>, name: string): T {
      const found = selected(kind, null, {}).find(({ metadata }) => metadata?.name === name);
      if (found === undefined) throw new Error(`there is no ${kind.kind} ${name}`);
      return found as T;
    },
    allow(namespace: string, allowed: boolean) {
      if (allowed) closed.delete(namespace);
      else closed.add(namespace);
    },
    refuse(kind: Kind, error: Error | null) {
      if (error === null) refused.delete(kind.kind);
      else refused.set(kind.kind, error);
    },
    close() {},
    async get(kind: Kind, key: ObjectKey) {
      read(key.namespace);
      return objects.get(idOf(kind, key)) ?? null;
    },
    async list(kind: Kind, namespace: string | null, { labels }: { labels?: unknown } = {}) {
      return { items: selected(kind, namespace, labels), resourceVersion: String(version) };
    },
    async mapList(
      kind: Kind,
      namespace: string | null,
      transform: (object: KubernetesObject) => unknown,
      { labels }: { labels?: unknown } = {},
    ) {
      const items = selected(kind, namespace, labels).map(transform);
      return { items, resourceVersion: String(version) };
    },
    async listMetadata(
      kind: Kind,
      namespace: string | null,
      { labels }: { labels?: unknown } = {},
    ) {
      return { items: selected(kind, namespace, labels), resourceVersion: String(version) };
    },
    async create(kind: Kind, object: KubernetesObject) {
      admit(kind);
      if (objects.has(idOf(kind, keyIn(object)))) return null;
      changes.push(`create ${kind.kind} ${object.metadata?.name}`);
      return store(kind, object);
    },
    async apply(kind: Kind, object: KubernetesObject) {
      admit(kind);
      changes.push(`apply ${kind.kind} ${object.metadata?.name}`);
      const before = objects.get(idOf(kind, keyIn(object)));
      return store(kind, {
        ...object,
        ...(before?.status !== undefined && { status: before.status }),
      });
    },
    async update(kind: Kind, object: KubernetesObject) {
      const before = objects.get(idOf(kind, keyIn(object)));
      if (before?.metadata?.resourceVersion !== object.metadata?.resourceVersion) return null;
      changes.push(`update ${kind.kind} ${object.metadata?.name}`);
      return store(kind, object);
    },
    async patch(kind: Kind, key: ExactKey, fields: KubernetesObject & { spec?: object }) {
      const before = objects.get(idOf(kind, key)) as Stored & { spec?: object };
      if (before?.metadata?.resourceVersion !== key.resourceVersion) return null;
      changes.push(`patch ${kind.kind} ${key.name}`);
      const metadata = { ...before.metadata, ...fields.metadata };
      return store(kind, {
        ...before,
        metadata,
        spec: { ...before.spec, ...fields.spec },
      } as Stored);
    },
    async patchStatus(
      kind: Kind,
      key: ObjectKey & { resourceVersion?: string; uid?: string },
      status: object,
    ) {
      const before = objects.get(idOf(kind, key));
      if (before === undefined || before.metadata?.uid !== key.uid) return null;
      if (before.metadata?.resourceVersion !== key.resourceVersion) return null;
      changes.push(`status ${kind.kind} ${key.name}`);
      return store(kind, { ...before, status });
    },
    async delete(kind: Kind, key: ObjectKey) {
      const was = remove(idOf(kind, key));
      if (was) changes.push(`delete ${kind.kind} ${key.name}`);
      return was;
    },
    async *watch(
      kind: Kind,
      namespace: string | null,
      { signal, labels }: { signal?: AbortSignal; labels?: unknown },
    ) {
      const events: WatchEvent[] = [];
      const known = new Set(selected(kind, namespace, labels).map(({ metadata }) => metadata?.uid));
      let wake = () => {};
      const watcher = (own: string, event: WatchEvent) => {
        const isMeant = namespace === null || event.object.metadata?.namespace === namespace;
        if (own !== kind.kind || !isMeant) return;
        // For a watch with a selector, an object that no longer matches counts as deleted.
        const { uid } = event.object.metadata ?? {};
        if (isLabeled(event.object, labels)) {
          known.add(uid);
          events.push(event);
        } else if (known.delete(uid)) events.push({ ...event, type: 'DELETED' });
        wake();
      };
      watchers.add(watcher);
      signal?.addEventListener('abort', () => wake());
      while (!signal?.aborted) {
        while (events.length > 0) yield events.shift()!;
        const { promise, resolve } = Promise.withResolvers<void>();
        wake = resolve;
        if (events.length === 0 && !signal?.aborted) await promise;
      }
      watchers.delete(watcher);
    },
  };
  return fixture as unknown as ClientFixture;
}
