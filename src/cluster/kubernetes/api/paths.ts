import type { ObjectKey, Selection } from './cluster.ts';
import type { Kind } from './kinds.ts';

/** Returns the name of a kind in RBAC and messages: `pods`, `jobs.batch`, `simulations.gossip.io/status`. */
export function resourceOf({ apiVersion, plural }: Kind, subresource?: string): string {
  const [group, version] = apiVersion.split('/');
  const resource = version === undefined ? plural : `${plural}.${group}`;
  return subresource === undefined ? resource : `${resource}/${subresource}`;
}

/** Returns the path of all objects of a kind, in a namespace or in all (null). */
export function collectionPath({ apiVersion, plural, namespaced }: Kind, namespace: string | null) {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  if (!namespaced || namespace === null) return `${root}/${plural}`;
  return `${root}/namespaces/${segment(namespace, 'namespace')}/${plural}`;
}

/** Returns the path of an object. Throws if the key is incomplete. */
export function objectPath(kind: Kind, { name, namespace }: ObjectKey, subresource?: string) {
  if (kind.namespaced && namespace === undefined)
    throw new Error(`the ${kind.kind} "${name}" is given without its namespace`);
  const path = `${collectionPath(kind, namespace ?? null)}/${segment(name, 'name')}`;
  return subresource === undefined ? path : `${path}/${subresource}`;
}

/** Appends query parameters to a path. Undefined ones are omitted. */
export function withQuery(path: string, query: Readonly<Record<string, unknown>>): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  if (given.length === 0) return path;
  return `${path}?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`;
}

/** Returns the query parameters that select objects. */
export function selectionQuery({ labels, fields }: Pick<Selection, 'labels' | 'fields'>) {
  const labelSelector =
    typeof labels === 'object'
      ? Object.entries(labels)
          .map(([name, value]) => `${name}=${value}`)
          .join(',')
      : labels;
  return { labelSelector, fieldSelector: fields };
}

/** Encodes a segment of a path. An empty segment, or one of dots, would lead to another path. */
function segment(text: string, what: string): string {
  if (/^(|\.|\.\.)$/.test(text)) throw new Error(`"${text}" is not a valid ${what}`);
  return encodeURIComponent(text);
}
