/** Lists in a request. Any value may be a list of alternatives, and so may each field of a nested setting. */
import type { Settings } from '../../../base/schema/record.ts';
import { isRecord } from '../../../base/schema/record.ts';

/** The values of settings by name. */
export type Lists = Readonly<Record<string, readonly unknown[]>>;

/** Matches a range such as 1..10. Captures both ends, and a trailing "?" that requests a random value. */
export const RANGE = /^([^.?]+(?:\.\d+)?)\.\.([^?]+)(\?)?$/;

/** Maximum number of values of one setting, and of simulations in a request. Planning each of them takes time. */
export const MAX_VALUES = 10_000;

/** Matches a comma, except in a number such as 0,05 or 1,000, which as a list would silently mean other values. */
const LIST_COMMA = /(?<!(?:^|[^\d.])(?:0|[1-9]\d{0,15})),|,(?!0\d)/;

/** Splits the text of a flag or a field into the values that it lists. */
export function splitValues(text: string): string[] {
  return text.split(LIST_COMMA).map((item) => item.trim());
}

/**
 * Expands a range such as 1..3 into its integers. Returns an error message if the range is invalid, or null if the
 * value is not a range.
 */
export function expandRange(value: unknown): number[] | string | null {
  const [, first, last, drawn] = (typeof value === 'string' && RANGE.exec(value.trim())) || [];
  const from = Number(first);
  const to = Number(last);
  if (Number.isNaN(from + to)) return null;
  if (drawn !== undefined)
    return 'a trailing "?" draws a random value from a range, which only works for graph parameters: remove the "?"';
  if (!Number.isSafeInteger(from) || !Number.isSafeInteger(to))
    return 'both ends of a range must be integers: for fractional values, use a list';
  const length = Math.abs(to - from) + 1;
  if (length > MAX_VALUES) return `it has more than ${MAX_VALUES} values: use fewer`;
  return Array.from({ length }, (_, index) => from + index * Math.sign(to - from));
}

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
    const range = expandRange(item);
    if (!isRecord(item)) return Array.isArray(range) ? range : [item];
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

/** The inverse of `nestPaths`. Lists stay whole. */
export function flattenPaths(settings: Settings): Settings {
  return Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) => {
      if (!isRecord(value)) return value === undefined ? [] : [[name, value]];
      return Object.entries(flattenPaths(value)).map(([path, field]) => [`${name}.${path}`, field]);
    }),
  );
}
