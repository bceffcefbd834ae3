/** Reads and converts plain objects, such as parsed JSON. Imports nothing, so any module can use it. */

/** An object whose properties have not been validated. */
export type UnknownRecord = Readonly<Record<string, unknown>>;

/** Values of settings by name, nested as in a Simulation: `{ faults: { loss: 0.1 } }`. */
export type Settings = UnknownRecord;

const EMPTY: UnknownRecord = Object.freeze({});

/** Checks whether a value is an object or an array. */
export function isObject(value: unknown): value is UnknownRecord {
  return typeof value === 'object' && value !== null;
}

/** Checks whether a value is an object and not an array. */
export function isRecord(value: unknown): value is UnknownRecord {
  return isObject(value) && !Array.isArray(value);
}

/** Returns the value if it is an object or an array, and otherwise an empty object. */
export function toRecord(value: unknown): UnknownRecord {
  return isObject(value) ? value : EMPTY;
}

/** Returns undefined if the text is not JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns an object with the same keys, and converted values. */
export function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  convert: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, convert(value)]));
}
