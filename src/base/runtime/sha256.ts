import { sha256 } from '@noble/hashes/sha2.js';

/** A SHA-256 that is computed piece by piece. */
export interface Sha256 {
  /** Adds bytes, or a text as UTF-8. */
  update(data: Uint8Array | string): void;
  /** Returns the 32 bytes; nothing can be added afterwards. */
  digest(): Uint8Array;
}

/** Creates a SHA-256. Node and Deno compute it natively, in a third of the time that JavaScript takes. */
export function createSha256(): Sha256 {
  // No browser could resolve an import.
  const crypto = globalThis.process?.getBuiltinModule?.('node:crypto');
  if (crypto === undefined) return createPortableSha256();
  const hash = crypto.createHash('sha256');
  return {
    update: (data) => void hash.update(data),
    digest: () => new Uint8Array(hash.digest()),
  };
}

/** Creates a SHA-256 in JavaScript alone. */
export function createPortableSha256(): Sha256 {
  const hash = sha256.create();
  const utf8 = new TextEncoder();
  return {
    update: (data) => void hash.update(typeof data === 'string' ? utf8.encode(data) : data),
    digest: () => hash.digest(),
  };
}
