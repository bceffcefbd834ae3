/** The maximum nesting depth of a message. This also catches circular references. */
const MAX_DEPTH = 32;

/** Returns a copy of a message, as a receiver would decode it. Throws if the message is not plain data. */
export function copyMessage(message: unknown, depth = 0): unknown {
  if (typeof message === 'function') throw notPlain('a function');
  if (typeof message !== 'object' || message === null) return message;
  if (depth === MAX_DEPTH)
    throw notPlain(`a circular reference, or more than ${MAX_DEPTH} levels of nesting`);
  if (message.constructor === Object) {
    const copy: Record<string, unknown> = { ...message };
    for (const field in copy) {
      const value = copy[field];
      if (typeof value === 'object' || typeof value === 'function') {
        copy[field] = copyMessage(value, depth + 1);
      }
    }
    return copy;
  }
  if (Array.isArray(message)) return message.map((entry) => copyMessage(entry, depth + 1));
  if (ArrayBuffer.isView(message) && !(message instanceof DataView)) {
    return Uint8Array.prototype.slice.call(message);
  }
  throw notPlain(`an object of the class ${message.constructor?.name ?? 'null'}`);
}

function notPlain(what: string): Error {
  return new Error(
    `a message contains ${what}: use only numbers, strings, booleans, null, arrays, typed arrays and plain objects`,
  );
}
