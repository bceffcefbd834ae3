import { inputError } from '../../base/errors/index.ts';

const mark: unique symbol = Symbol('float');

/** A number that is written like a Python float. For example, 2 is written as 2.0. */
export interface PythonFloat {
  readonly [mark]: number;
}

/**
 * A value that `pythonJson` can write. Use a Map if the order of keys matters, because JavaScript objects move integer
 * keys to the front. A plain number without a fractional part is written as a Python int.
 */
export type PythonValue =
  | null
  | boolean
  | number
  | string
  | PythonFloat
  | readonly PythonValue[]
  | ReadonlyMap<string, PythonValue>
  | { readonly [key: string]: PythonValue };

/** Marks a number as a float. */
export function float(value: number): PythonFloat {
  return { [mark]: value };
}

/**
 * Returns the text of Python's json.dumps(value, indent=2): ASCII only, without a newline at the end.
 * @throws GossipError `input` if a number is not finite, since JSON has no such numbers
 */
export function pythonJson(value: PythonValue): string {
  return jsonText(value, '\n');
}

/** Formats a value as JSON. `newline` is a line break followed by the indentation of the value's nesting level. */
function jsonText(value: PythonValue, newline: string): string {
  if (value === null || typeof value === 'boolean') return String(value);
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'number') return numberText(value);
  if (mark in value) return pythonFloat(finite((value as PythonFloat)[mark]));
  const inner = `${newline}  `;
  if (Array.isArray(value)) {
    const items = value.map((item) => inner + jsonText(item, inner));
    return items.length === 0 ? '[]' : `[${items.join(',')}${newline}]`;
  }
  const entries: Iterable<[string, PythonValue]> =
    value instanceof Map ? value : Object.entries(value);
  const items = Array.from(
    entries,
    ([key, item]) => `${inner}${quoted(key)}: ${jsonText(item, inner)}`,
  );
  return items.length === 0 ? '{}' : `{${items.join(',')}${newline}}`;
}

function numberText(value: number): string {
  return Number.isInteger(value) ? BigInt(value).toString() : pythonFloat(finite(value));
}

function finite(value: number): number {
  if (!Number.isFinite(value)) throw inputError(`JSON does not support the number ${value}`);
  return value;
}

/**
 * Quotes a string as JSON, and escapes every character that is not printable ASCII. Non-ASCII characters become \uXXXX,
 * or two such escapes (a surrogate pair) if they are above U+FFFF.
 */
function quoted(text: string): string {
  return JSON.stringify(text).replace(
    /[\u007f-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/**
 * Returns Python's repr of a float: the shortest text that is read back as the same number, always with a point or an
 * exponent ("2.0", "0.0001", "1e-05", "1e+16").
 */
export function pythonFloat(value: number): string {
  if (Number.isNaN(value)) return 'nan';
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  if (!Number.isFinite(value)) return `${sign}inf`;
  const [digits, exponentText] = Math.abs(value).toExponential().split('e');
  const exponent = Number(exponentText);
  if (exponent < -4 || exponent >= 16) {
    const exponentSign = exponent < 0 ? '-' : '+';
    return `${sign}${digits}e${exponentSign}${String(Math.abs(exponent)).padStart(2, '0')}`;
  }
  // Only 0 and numbers from 1e-4 to 1e16 remain. JavaScript uses no exponent for 0 or from 1e-6 to 1e21.
  const plain = String(Math.abs(value));
  return sign + (plain.includes('.') ? plain : `${plain}.0`);
}
