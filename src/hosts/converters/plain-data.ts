/**
 * Encodes plain data as JSON, because the runtime parses JSON fastest. A parser in JavaScript would be faster only for
 * messages of a few bytes.
 */
import { isObject } from '../../base/schema/record.ts';

/**
 * A value that JSON cannot represent becomes a string that consists of this prefix, the type's name, a colon, and the
 * value as text.
 */
const MARK = '\0';
/** The maximum nesting depth that the parser accepts. The engine limits messages to 32 levels. */
const MAX_DEPTH = 64;
const [QUOTE, BACKSLASH, OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] =
  Buffer.from('"\\[]{}');
const ARRAYS = new Map(
  [
    Int8Array,
    Uint8Array,
    Uint8ClampedArray,
    Int16Array,
    Uint16Array,
    Int32Array,
    Uint32Array,
    Float32Array,
    Float64Array,
    BigInt64Array,
    BigUint64Array,
    // Float16Array is missing in Node 22.
    globalThis.Float16Array ?? Float32Array,
  ].map((type) => [type.name, type as new (buffer: ArrayBuffer) => unknown]),
);

/** Serializes plain data: numbers, strings, booleans, null, arrays, typed arrays and plain objects. */
export function stringifyPlainData(data: unknown): string {
  // Avoid the replacer where possible, because it makes JSON.stringify several times slower.
  return isJson(data) ? JSON.stringify(data) : JSON.stringify(data, replace);
}

/** Parses a string produced by `stringifyPlainData`. Throws if it is invalid. */
export function parsePlainData(text: string): unknown {
  if (text.length > MAX_DEPTH) checkDepth(text);
  // The search is fast because it starts with a rare character.
  return text.includes('\\u0000') ? revive(JSON.parse(text)) : JSON.parse(text);
}

/**
 * Throws if the JSON is nested too deeply. The check runs before parsing, because parsing a long sequence of opening
 * brackets would use hundreds of megabytes of memory.
 */
function checkDepth(text: string): void {
  for (let at = 0, depth = 0, isQuoted = false; at < text.length; at++) {
    const char = text.charCodeAt(at);
    if (char === QUOTE) isQuoted = !isQuoted;
    else if (isQuoted) at += +(char === BACKSLASH);
    else if (char === CLOSE_ARRAY || char === CLOSE_OBJECT) depth--;
    else if ((char === OPEN_ARRAY || char === OPEN_OBJECT) && ++depth > MAX_DEPTH) {
      throw new Error(`plain data must not be nested more than ${MAX_DEPTH} levels deep`);
    }
  }
}

function isJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value === 'string') return value[0] !== MARK;
  if (!isObject(value)) return value === null || value === !!value;
  if (ArrayBuffer.isView(value)) return false;
  if (Array.isArray(value)) return value.findIndex((entry) => !isJson(entry)) === -1;
  for (const field in value) if (!isJson(value[field as never])) return false;
  return true;
}

function replace(this: Record<string, unknown>, field: string): unknown {
  // Read the original value from the containing object. The replacer's second argument cannot be used, because `toJSON`
  // has already been applied to it, which would turn a Buffer into a plain object.
  const value = this[field];
  if (ArrayBuffer.isView(value)) {
    const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
    return `${MARK}${Reflect.get(value, Symbol.toStringTag)}:${bytes.toString('base64')}`;
  }
  if (typeof value === 'object' || isJson(value)) return value;
  if (typeof value === 'symbol') throw new Error('a message contains a symbol: use a string');
  // Use hexadecimal, because converting a bigint to decimal takes superlinear time.
  if (typeof value === 'bigint') return `${MARK}bigint:${value.toString(16)}`;
  return `${MARK}${typeof value}:${Object.is(value, -0) ? '-0' : String(value)}`;
}

/**
 * Decodes the strings in parsed JSON that start with `MARK` back into their original values. This is a separate pass
 * rather than a reviver, because JSON.parse deletes any field for which a reviver returns undefined.
 */
function revive(value: unknown): unknown {
  if (isObject(value)) {
    const fields = value as Record<string, unknown>;
    for (const field of Array.isArray(value) ? value.keys() : Object.keys(value)) {
      fields[field] = revive(fields[field]);
    }
  }
  if (typeof value !== 'string' || value[0] !== MARK) return value;
  const colon = value.indexOf(':');
  const type = value.slice(1, colon);
  const text = value.slice(colon + 1);
  if (type === 'string') return text;
  if (type === 'number') return Number(text);
  if (type === 'bigint')
    return text[0] === '-' ? -BigInt(`0x${text.slice(1)}`) : BigInt(`0x${text}`);
  if (type === 'undefined') return undefined;
  const Type = ARRAYS.get(type);
  if (Type === undefined) throw new Error(`${type.slice(0, 40)} is not a plain data type`);
  return new Type(new Uint8Array(Buffer.from(text, 'base64')).buffer);
}
