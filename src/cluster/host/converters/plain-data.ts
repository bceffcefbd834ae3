/**
 * Plain data as JSON. What JSON lacks becomes a string that begins with U+0000, followed by its type, a colon and its
 * text. JSON is used since the runtime parses it fastest, and never takes much more memory than its text has.
 */

const MARK = '\0';
const ARRAYS = new Map(
  [
    ...[Int8Array, Uint8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array],
    ...[Float32Array, Float64Array, BigInt64Array, BigUint64Array],
  ].map((type) => [type.name, type as new (buffer: ArrayBuffer) => unknown]),
);

/** Returns the text of numbers, strings, booleans, null, arrays, typed arrays and plain objects. */
export function plainDataText(data: unknown): string {
  // A replacer makes it several times as slow.
  return isJson(data) ? JSON.stringify(data) : JSON.stringify(data, replace);
}

/** Returns the data of such a text. Throws if it is invalid. */
export function parsePlainData(text: string): unknown {
  return text.includes('"\\u0000') ? JSON.parse(text, revive) : JSON.parse(text);
}

function isJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value === 'string') return value[0] !== MARK;
  if (typeof value !== 'object' || value === null) return value === null || value === !!value;
  if (ArrayBuffer.isView(value)) return false;
  if (Array.isArray(value)) return value.findIndex((entry) => !isJson(entry)) === -1;
  for (const field in value) if (!isJson(value[field as never])) return false;
  return true;
}

function replace(this: Record<string, unknown>, field: string): unknown {
  // The second argument is the result of toJSON, which a Buffer has.
  const value = this[field];
  if (ArrayBuffer.isView(value)) {
    const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
    return `${MARK}${Object(value)[Symbol.toStringTag]}:${bytes.toString('base64')}`;
  }
  if (typeof value === 'object' || isJson(value)) return value;
  return `${MARK}${typeof value}:${Object.is(value, -0) ? '-0' : String(value)}`;
}

function revive(_: string, value: unknown): unknown {
  if (typeof value !== 'string' || value[0] !== MARK) return value;
  const colon = value.indexOf(':');
  const [type, text] = [value.slice(1, colon), value.slice(colon + 1)];
  if (type === 'string') return text;
  if (type === 'number') return Number(text);
  if (type === 'bigint') return BigInt(text);
  if (type === 'undefined') return undefined;
  const Type = ARRAYS.get(type);
  if (Type === undefined) throw new Error(`${type.slice(0, 40)} is no type of plain data`);
  return new Type(new Uint8Array(Buffer.from(text, 'base64')).buffer);
}
