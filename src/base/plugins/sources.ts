/** Reads custom code and the local files that it imports, without running any of the code. */

import { createHash } from 'node:crypto';
import { readFile, realpath, stat } from 'node:fs/promises';
import { dirname, posix, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { inputError } from '../errors/index.ts';
import { recordInput } from '../runtime/input-files.ts';
import { MAX_IMPORTS } from './hashes.ts';

/** A file of custom code. */
export interface Source {
  /** The file URL with symbolic links resolved. Runtimes resolve the file's imports relative to this URL. */
  readonly url: string;
  readonly bytes: Uint8Array;
  /** SHA-256 of the bytes, in hex. */
  readonly sha256: string;
}

/** An entry file and its transitive local imports, keyed by their paths from its folder, or by their absolute paths. */
export interface Sources {
  readonly entry: Source;
  readonly imports: ReadonlyMap<string, Source>;
  /** Whether any of the files imports `PROVIDED_MODULE`. */
  readonly needsProvided: boolean;
  /** The URLs of the files that use `export` at run time, and so can only be ES modules. */
  readonly esModules: ReadonlySet<string>;
}

/**
 * The module that the running program provides to custom code, so that the code does not need to be part of an npm
 * project.
 */
export const PROVIDED_MODULE = 'gossip/protocols';

const LOCAL_SPECIFIER = /^(\.{0,2}\/|file:)/;
const SCRIPT = /\.[cm]?[jt]sx?$/;

/**
 * Reads an entry file and its local imports. Missing imports are skipped; the runtime reports them if it actually needs
 * them.
 *
 * @throws GossipError `input` if the entry file cannot be read, if it has more than MAX_IMPORTS imports, or if two
 * different imports have the same path
 */
export async function readSources(file: string): Promise<Sources> {
  const entry = await readSource(file).catch((cause) => {
    throw inputError(`${file} cannot be read: ${cause.message}`, { cause });
  });
  const entryPath = posix.basename(entry.url);
  const sources = new Map([[entryPath, entry]]);
  const esModules = new Set<string>();
  let needsProvided = false;
  // Iterating over a Map also visits the entries that are added during the loop.
  for (const [importerPath, importer] of sources) {
    const { specifiers, hasExports } = await scan(importer);
    if (hasExports) esModules.add(importer.url);
    for (const specifier of specifiers) {
      needsProvided ||= specifier === PROVIDED_MODULE;
      if (!LOCAL_SPECIFIER.test(specifier) || specifier.includes('/node_modules/')) continue;
      const url = URL.parse(specifier, importer.url);
      const source = url && (await readSource(url).catch(() => null));
      if (source === null) continue;
      // Derive the path from the import specifiers rather than from real paths, so that the fingerprint does not depend
      // on where the code is stored.
      const path = specifier.startsWith('.')
        ? posix.join(importerPath, '..', decodeURIComponent(specifier.replace(/[?#].*/s, '')))
        : decodeURIComponent(url!.pathname);
      if ((sources.get(path) ?? source).url !== source.url) {
        throw inputError(
          `${file} imports two different files that both have the path ${path} because of symbolic links: rename one of the files`,
        );
      }
      sources.set(path, source);
      if (sources.size > MAX_IMPORTS + 1) {
        throw inputError(
          `${file} imports more than ${MAX_IMPORTS} local files: bundle them, or move them into a package`,
        );
      }
    }
  }
  sources.delete(entryPath);
  return { entry, imports: sources, needsProvided, esModules };
}

/**
 * Reads the files of custom code that may be shared: the entry file and the modules that it imports, if they are inside
 * the entry file's folder after symbolic links are resolved. Data files and other folders may hold secrets. The user
 * names an executable without its folder, so its imports are never shared.
 *
 * @throws like `readSources`
 */
export async function readShareableSources(file: string, isExecutable = false): Promise<Source[]> {
  const { entry, imports } = await readSources(file);
  const folder = pathToFileURL((await realpath(dirname(file))) + sep).href;
  const modules = isExecutable ? [] : [...imports.values()].filter(({ url }) => SCRIPT.test(url));
  return [entry, ...modules].filter(({ url }) => url.startsWith(folder));
}

async function readSource(file: string | URL): Promise<Source> {
  const path = await realpath(typeof file === 'string' ? file : fileURLToPath(file));
  // Reading a device or a pipe may never end.
  if (!(await stat(path)).isFile()) throw new Error('it is not a file');
  const bytes = await readFile(path);
  recordInput(path);
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  return { url: pathToFileURL(path).href, bytes, sha256 };
}

/** Returns the literal specifiers that a module imports or re-exports at run time, and whether it exports a value. */
async function scan({
  url,
  bytes,
}: Source): Promise<{ specifiers: string[]; hasExports: boolean }> {
  if (!SCRIPT.test(url)) return { specifiers: [], hasExports: false };
  const { init, parse } = await import('es-module-lexer');
  await init();
  const text = new TextDecoder().decode(bytes);
  try {
    const [imports, exports] = parse(text);
    const specifiers = imports.flatMap((found) => {
      const isSkipped =
        found.type === 'dynamic' ? found.probablyTypeOnly || found.glob : found.typeOnly;
      return isSkipped ? [] : (found.specifier ?? []);
    });
    return { specifiers, hasExports: exports.some(({ typeOnly }) => !typeOnly) };
  } catch {
    // The lexer could not parse the file, but the runtime may still accept it, so find the imports with a regular
    // expression instead. False matches are acceptable: hashing an extra file is better than missing a change in an
    // imported file.
    const specifiers = text.match(/(?<=\b(?:from|import)[\s(]{0,99}['"`])[^'"`\n]+/g) ?? [];
    return { specifiers, hasExports: false };
  }
}
