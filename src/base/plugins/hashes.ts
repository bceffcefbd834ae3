import { bytesToHex } from '@noble/hashes/utils.js';
import { createSha256 } from '../runtime/sha256.ts';

/** The maximum number of local files that an entry file may import, directly or transitively. */
export const MAX_IMPORTS = 1000;

/** The hashes that identify a version of code. */
export interface CodeHashes {
  /** SHA-256 of the entry file of custom code, in hex; null for built-in code. */
  readonly sha256: string | null;
  /**
   * The SHA-256 of each local file that the entry file imports, directly or transitively. The keys are POSIX paths
   * relative to the entry file's folder, such as `../lib/k.ts`. For files that are imported by absolute path, see
   * `hideAbsolutePaths`. Absent if there are no local imports.
   */
  readonly imports?: Readonly<Record<string, string>>;
}

/**
 * The version of code that is allowed to run. It is given as a `CodeHashes` object, as a fingerprint string, or as null
 * for built-in code.
 *
 * If only the hash of the entry file is given, the imports are not checked. This keeps compatibility with earlier
 * releases of Gossip, which did not record the hashes of imports.
 */
export type ExpectedCode = CodeHashes | string | null;

/**
 * Returns a single SHA-256 that covers an entry file and its imports. Without imports, this is the hash of the file
 * itself. Returns null for built-in code.
 */
export function fingerprint({ sha256, imports }: CodeHashes): string | null {
  if (imports === undefined) return sha256;
  const hash = createSha256();
  hash.update(JSON.stringify([sha256, Object.entries(imports).sort()]));
  return bytesToHex(hash.digest());
}

/**
 * Replaces the folders of each absolute import with a number, as in `/…/1/k.ts`, because results are shared with others.
 * Applying it twice changes nothing.
 */
export function hideAbsolutePaths({ sha256, imports }: CodeHashes): CodeHashes {
  if (imports === undefined) return { sha256 };
  let count = 0;
  const entries = Object.entries(imports).map(([path, hash]) => [
    path.startsWith('/') ? `/…/${++count}/${path.split('/').at(-1)}` : path,
    hash,
  ]);
  return { sha256, imports: Object.fromEntries(entries) };
}

/**
 * Describes how custom code differs from the expected version, or returns null if it matches. `noun` is the
 * `PluginKind.noun` of the code.
 *
 * @param actual with absolute paths, which the fingerprints of older manifests include
 */
export function findMismatch(
  actual: CodeHashes,
  expected: ExpectedCode,
  noun: string,
): string | null {
  const hidden = hideAbsolutePaths(actual);
  if (expected === fingerprint(hidden) || expected === fingerprint(actual)) return null;
  const found = hidden.imports ?? {};
  const { sha256, imports }: CodeHashes =
    typeof expected === 'string' || expected === null
      ? { sha256: expected }
      : hideAbsolutePaths(expected);
  if (sha256 !== actual.sha256) {
    return typeof expected === 'string' && actual.imports !== undefined
      ? `the file or one of its imports (${Object.keys(found).join(', ')}) is not the expected version: use the files that the simulation started with`
      : `its SHA-256 is ${actual.sha256}, but ${sha256 ?? `a built-in ${noun}`} was expected`;
  }
  if (imports === undefined) return null;
  const path = Object.keys({ ...imports, ...found }).find((key) => found[key] !== imports[key]);
  if (path === undefined) return null;
  const version = path in imports ? `, whose SHA-256 is ${imports[path]}` : '';
  return `its import ${path} ${path in found ? 'has changed' : 'is missing'}: restore the version that the simulation started with${version}`;
}
