/** Returns the value of a key, and calls `compute` only if the key is new. */
export type Memo<Value> = (key: string, compute: () => Value) => Value;

/**
 * Creates a memo for the results of a pure function, which forgets the oldest key when it has `capacity` of them. Unlike
 * `createCache`, it is synchronous, and adds no package to the bundles for browsers.
 */
export function createMemo<Value>(capacity: number): Memo<Value> {
  const values = new Map<string, Value>();
  return (key, compute) => {
    if (values.has(key)) return values.get(key)!;
    const value = compute();
    const [oldest] = values.keys();
    if (values.size >= capacity) values.delete(oldest);
    values.set(key, value);
    return value;
  };
}
