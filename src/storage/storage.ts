import { inputError } from '../base/errors/index.ts';

/**
 * An object's content: a string (stored as UTF-8), bytes, or chunks of bytes if a single array or string would be too
 * large.
 */
export type Content = string | Uint8Array | readonly Uint8Array[];

export interface PutOptions {
  /** Media type of the object. Directory storage ignores it. */
  readonly contentType?: string;
  /** Whether to keep an existing object with this key instead of replacing it (default: false). */
  readonly ifAbsent?: boolean;
}

/**
 * A storage for results: objects with keys, as in S3. Every method throws GossipError: `input` if the location or the
 * key is invalid, `failed` if the storage fails.
 */
export interface Storage {
  /**
   * Stores an object atomically: readers see either the old content or the new content, even after a crash. Returns
   * whether the object was written.
   *
   * With `ifAbsent`, an existing object is kept and the result is false. If several such calls race to create the same
   * object, exactly one of them returns true.
   */
  put(key: string, content: Content, options?: PutOptions): Promise<boolean>;
  /** Returns the object, or null if it does not exist. */
  get(key: string): Promise<Uint8Array | null>;
  /** Removes an object if it exists. */
  remove(key: string): Promise<void>;
  /**
   * Yields the keys that start with `prefix`, sorted by their UTF-8 bytes. The prefix may end in the middle of a path
   * segment, and the empty prefix matches all keys. Keys are streamed, so only the names needed for sorting are held in
   * memory.
   */
  list(prefix: string): AsyncIterable<string>;
  /**
   * Yields the folders that start with `prefix`, in ascending order and without a trailing '/'. The prefix may end in
   * the middle of a path segment. Does not read the contents of the folders.
   */
  folders(prefix: string): AsyncIterable<string>;
  /** Returns the location of the storage, for messages. */
  describe(): string;
}

/** Maximum length of a key in S3, in bytes of UTF-8. */
const MAX_KEY_BYTES = 1024;

/**
 * Validates a key and splits it into its path segments. Keys contain user input, so the validation ensures that they
 * cannot point outside the storage.
 *
 * @throws GossipError `input` if a segment is empty, '.' or '..', or if the key contains a NUL, a backslash or a lone
 * surrogate, or is over 1024 bytes
 */
export function keySegments(key: string): string[] {
  const refuse = (why: string) => {
    const shown = JSON.stringify(key.length > 80 ? `${key.slice(0, 80)}…` : key);
    return inputError(`${shown} is not a valid object key: ${why}`);
  };
  if (Buffer.byteLength(key) > MAX_KEY_BYTES)
    throw refuse(`it is longer than ${MAX_KEY_BYTES} bytes; use shorter names`);
  if (/[\0\\]/.test(key)) throw refuse('it contains a NUL or a backslash');
  if (!key.isWellFormed()) throw refuse('it is not well-formed Unicode');
  const segments = key.split('/');
  for (const segment of segments) {
    if (segment === '')
      throw refuse(
        'a path segment is empty; write the key like a/b, without a leading, trailing or doubled /',
      );
    if (segment === '.' || segment === '..') throw refuse(`'${segment}' is not allowed in it`);
  }
  return segments;
}

/** Checks whether keySegments accepts a key. */
export function isKey(key: string): boolean {
  try {
    keySegments(key);
    return true;
  } catch {
    return false;
  }
}

/** Returns the part of a prefix up to its last '/', or '' if it has none. Throws like keySegments. */
export function parsePrefixFolder(prefix: string): string {
  const folder = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  if (folder !== '') keySegments(folder.slice(0, -1));
  return folder;
}

/**
 * Compares keys by their UTF-8 bytes, as S3 does. JavaScript's own string order differs from this byte order for
 * characters above U+FFFF.
 */
export function compareKeys(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}

/** Returns the S3 or system code of an error, or '' if it has none. */
export function codeOf(error: unknown): string {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === 'string' ? code : '';
}
