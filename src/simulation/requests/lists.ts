/** Lists in a request. Any value may be a list of alternatives, and so may each field of a nested setting. */
import type { Settings } from '../../base/errors/index.ts';
import { isRecord } from '../../base/schema/record.ts';

/** The values of settings by name. */
export type Lists = Readonly<Record<string, readonly unknown[]>>;

/** Returns every combination of one value from each list. The last list varies fastest. */
export function cartesianProduct(lists: Lists): Settings[] {
  return Object.entries(lists).reduce<Settings[]>(
    (all, [field, values]) =>
      all.flatMap((partial) => values.map((value) => ({ ...partial, [field]: value }))),
    [{}],
  );
}

/** Returns the length of `cartesianProduct(lists)`. */
export function countCombinations(lists: Lists): number {
  return Object.values(lists).reduce((count, { length }) => count * length, 1);
}

/** Returns the alternatives that a value stands for, without validating them. `{ k: [1, 2] }` has two. */
export function listAlternatives(value: unknown): unknown[] {
  return [value].flat().flatMap((item) => {
    if (!isRecord(item)) return [item];
    const given = Object.entries(item).filter(([, field]) => field !== undefined);
    return cartesianProduct(
      Object.fromEntries(given.map(([name, field]) => [name, listAlternatives(field)])),
    );
  });
}

/** Converts paths to nested objects: `{ 'faults.loss': 0.1 }` becomes `{ faults: { loss: 0.1 } }`. */
export function nestPaths(settings: Settings): Settings {
  const byHead = Map.groupBy(Object.entries(settings), ([path]) => path.split('.')[0]);
  return Object.fromEntries(
    Array.from(byHead, ([head, entries]) => {
      if (Object.hasOwn(settings, head)) return [head, settings[head]];
      const inner = entries.map(([path, value]) => [path.slice(head.length + 1), value]);
      return [head, nestPaths(Object.fromEntries(inner))];
    }),
  );
}

/** The inverse of `nestPaths`. Lists and empty objects stay whole. */
export function flattenPaths(settings: Settings): Settings {
  return Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) => {
      const inner = isRecord(value) ? Object.entries(flattenPaths(value)) : [];
      if (inner.length > 0) return inner.map(([path, field]) => [`${name}.${path}`, field]);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
