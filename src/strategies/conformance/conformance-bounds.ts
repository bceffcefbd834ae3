/**
 * Finds the indices with which a hook leaves its arrays. A typed array ignores them, so that a run goes on with a wrong
 * state. Extra entries cannot reveal them, because `fill` and `length` must see each array as it is in a run.
 */

type Arrays<Name extends string> = Record<Name, Float64Array>;

/** For the methods that take indices, the highest index that their arguments name. */
const HIGHEST_INDEX: Readonly<Record<string, (...indices: number[]) => number>> = {
  fill: (_, start = 0, end = 0) => Math.max(start, end) - 1,
  subarray: (start = 0, end = 0) => Math.max(start, end) - 1,
  copyWithin: (target, start, end = start + 1) => Math.max(end, target + end - start) - 1,
};

/**
 * Calls `use` with copies of the arrays, and describes its first access beyond one of them, such as "kept[2], but that
 * array has the length 2". Returns null if there is none.
 */
export function findOverrun<Name extends string>(
  arrays: Arrays<Name>,
  use: (watched: Arrays<Name>) => void,
): string | null {
  let overrun: string | null = null;
  const watched = Object.entries<Float64Array>(arrays).map(([name, array]) => [
    name,
    watch(array.slice(), name, (found) => {
      overrun ??= found;
    }),
  ]);
  try {
    use(Object.fromEntries(watched));
  } catch {
    // Correct code can fail on a proxy. The call with the real arrays reports errors.
  }
  return overrun;
}

function watch(array: Float64Array, name: string, report: (found: string) => void): Float64Array {
  const reportIndex = (index: number | string) =>
    report(`${name}[${index}], but that array has the length ${array.length}`);
  function access(key: string | symbol): void {
    if (typeof key === 'string' && `${Number(key)}` === key && !(key in array)) reportIndex(key);
  }
  const proxy: Float64Array = new Proxy(array, {
    set(_, key, value) {
      access(key);
      return Reflect.set(array, key, value);
    },
    get(_, key) {
      access(key);
      const value = Reflect.get(array, key);
      if (typeof value !== 'function' || key === 'constructor') return value;
      return (...args: number[]) => {
        const highest = Object.hasOwn(HIGHEST_INDEX, key)
          ? HIGHEST_INDEX[key as string](...args)
          : -1;
        if (highest >= array.length) reportIndex(highest);
        const result = value.apply(array, args);
        if (key === 'subarray') return watch(result, `${name}.subarray(${args})`, report);
        return result === array ? proxy : result;
      };
    },
  });
  return proxy;
}
