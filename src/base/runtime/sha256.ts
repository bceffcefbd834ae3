import { sha256 } from '@noble/hashes/sha2.js';

const utf8 = new TextEncoder();

/** An incremental SHA-256 hasher. */
export interface Sha256 {
  /** Adds bytes, or a string encoded as UTF-8. */
  update(data: Uint8Array | string): void;
  /** Returns the 32-byte hash. `update` must not be called afterward. */
  digest(): Uint8Array;
}

/**
 * Creates a SHA-256 hasher that also works in browsers, where `crypto.subtle` is asynchronous and needs HTTPS. That of
 * Node and Deno is about ten times as fast, which a node needs for its saves.
 */
export function createSha256(): Sha256 {
  const hash =
    globalThis.process?.getBuiltinModule?.('node:crypto')?.createHash('sha256') ?? sha256.create();
  return {
    update: (data) => void hash.update(typeof data === 'string' ? utf8.encode(data) : data),
    digest: () => new Uint8Array(hash.digest()),
  };
}
