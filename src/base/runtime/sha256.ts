import { sha256 } from '@noble/hashes/sha2.js';

/** An incremental SHA-256 hasher. */
export interface Sha256 {
  /** Adds bytes, or a string encoded as UTF-8. */
  update(data: Uint8Array | string): void;
  /** Returns the 32-byte hash. `update` must not be called afterward. */
  digest(): Uint8Array;
}

/**
 * Creates a SHA-256 hasher. On Node and Deno, it uses the native implementation, which is three times as fast as the
 * JavaScript implementation.
 */
export function createSha256(): Sha256 {
  // Use getBuiltinModule, because browsers could not resolve an import of node:crypto.
  const crypto = globalThis.process?.getBuiltinModule?.('node:crypto');
  if (crypto === undefined) return createPortableSha256();
  const hash = crypto.createHash('sha256');
  return {
    update: (data) => void hash.update(data),
    digest: () => new Uint8Array(hash.digest()),
  };
}

/** Creates a SHA-256 hasher that is implemented in pure JavaScript. */
export function createPortableSha256(): Sha256 {
  const hash = sha256.create();
  const utf8 = new TextEncoder();
  return {
    update: (data) => void hash.update(typeof data === 'string' ? utf8.encode(data) : data),
    digest: () => hash.digest(),
  };
}
