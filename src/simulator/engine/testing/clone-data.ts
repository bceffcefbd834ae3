/**
 * For tests: does what `structuredClone` does, but is many times faster for small arrays and plain objects. It shares no
 * code with the engine's copying of messages, which the tests check.
 */
export function cloneData<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(cloneData) as Value;
  if (value.constructor !== Object) return structuredClone(value);
  const copy = { ...value };
  for (const field in copy) copy[field] = cloneData(copy[field]);
  return copy;
}
