import { writeFile } from 'node:fs';
import { link, lstat, open, readdir, readFile, rename, unlink } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { inputError } from '../base/errors/index.ts';
import { recordInput } from '../base/runtime/input-files.ts';
import {
  directoryError,
  isTemporary,
  makeFolder,
  removeLeftovers,
  temporaryName,
  whenUnlocked,
} from './file-system.ts';
import {
  type Content,
  codeOf,
  compareKeys,
  keySegments,
  type PutOptions,
  parsePrefixFolder,
  type Storage,
} from './storage.ts';

/**
 * Creates a storage in a folder. Keys are paths below the folder, which is created at the first write. Objects are
 * written under a temporary name and then renamed, so a killed process leaves no partial objects. Symbolic links are
 * followed but not listed.
 */
export function createDirectoryStorage(path: string): Storage {
  const root = resolve(path);
  /** The folders that have already been cleared of temporary files left behind by killed processes. */
  const clean = new Set<string>();

  const resolveKey = (key: string): string => {
    const segments = keySegments(key);
    if (segments.some(isTemporary)) {
      throw inputError(
        `"${key}" is not a valid object key: the name is reserved for unfinished files`,
      );
    }
    return join(root, ...segments);
  };

  return {
    async put(key: string, content: Content, options: PutOptions = {}): Promise<boolean> {
      const file = resolveKey(key);
      const folder = dirname(file);
      const temporary = join(folder, temporaryName());
      try {
        await makeFolder(folder);
        if (!clean.has(folder)) {
          await removeLeftovers(folder);
          clean.add(folder);
        }
        await write(temporary, content);
        if (options.ifAbsent) return await moveIfAbsent(temporary, file);
        await whenUnlocked(() => rename(temporary, file));
        return true;
      } catch (error) {
        await unlink(temporary).catch(() => {});
        throw directoryError(error, 'write', file);
      }
    },

    async get(key: string): Promise<Uint8Array | null> {
      const file = resolveKey(key);
      try {
        recordInput(file);
        return await readFile(file);
      } catch (error) {
        if (['ENOENT', 'ENOTDIR', 'EISDIR', 'ENAMETOOLONG'].includes(codeOf(error))) return null;
        throw directoryError(error, 'read', file);
      }
    },

    async remove(key: string): Promise<void> {
      const file = resolveKey(key);
      try {
        if ((await lstat(file)).isFile()) await whenUnlocked(() => unlink(file));
      } catch (error) {
        if (!isMissing(error)) throw directoryError(error, 'remove', file);
      }
    },

    async *list(prefix: string): AsyncIterable<string> {
      yield* walk(root, parsePrefixFolder(prefix), prefix);
    },

    async *folders(prefix: string): AsyncIterable<string> {
      const folder = parsePrefixFolder(prefix);
      for (const name of await namesIn(root, folder)) {
        const key = folder + name;
        if (name.endsWith('/') && key.startsWith(prefix)) yield key.slice(0, -1);
      }
    },

    describe: () => path,
  };
}

async function write(path: string, content: Content): Promise<void> {
  if (typeof content === 'string' || content instanceof Uint8Array) {
    // Avoid a FileHandle here: creating one takes longer than writing a small file.
    return promisify(writeFile)(path, content, { flag: 'wx' });
  }
  const file = await open(path, 'wx');
  try {
    // Each `writeFile` call appends to what the previous call wrote.
    for (const piece of content) await file.writeFile(piece);
  } finally {
    await file.close();
  }
}

/** Error codes of file systems without hard links. Windows reports EISDIR for exFAT. */
const NO_LINKS = ['EPERM', 'EISDIR', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS'];

/**
 * Moves a temporary file to `file` and returns true, unless `file` already exists. In that case, deletes the temporary
 * file and returns false.
 */
async function moveIfAbsent(temporary: string, file: string): Promise<boolean> {
  try {
    // Unlike a rename, a link never replaces an existing file.
    await link(temporary, file);
  } catch (error) {
    const code = codeOf(error);
    const noLinks = NO_LINKS.includes(code);
    if (code !== 'EEXIST' && !noLinks) throw error;
    if (noLinks && !(await exists(file))) {
      // The file system has no hard links, so fall back to checking and then renaming. That is not atomic, but it goes
      // wrong only if two processes write the file at the same moment.
      await whenUnlocked(() => rename(temporary, file));
      return true;
    }
    await whenUnlocked(() => unlink(temporary));
    return false;
  }
  await whenUnlocked(() => unlink(temporary));
  return true;
}

/** Checks whether an error means that nothing exists at a path. */
function isMissing(error: unknown): boolean {
  return ['ENOENT', 'ENOTDIR', 'ENAMETOOLONG'].includes(codeOf(error));
}

async function exists(file: string): Promise<boolean> {
  try {
    await lstat(file);
    return true;
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return false;
    throw error;
  }
}

/**
 * Recursively yields the keys below `folder` that start with `prefix`. `folder` is either empty or ends in '/'. Only
 * one directory listing per nesting level is held in memory.
 */
async function* walk(root: string, folder: string, prefix: string): AsyncGenerator<string> {
  for (const name of await namesIn(root, folder)) {
    const key = folder + name;
    if (name.endsWith('/')) {
      if (key.startsWith(prefix) || prefix.startsWith(key)) yield* walk(root, key, prefix);
    } else if (key.startsWith(prefix)) {
      yield key;
    }
  }
}

/** Returns the entry names of a folder, in key order. Subfolder names end in '/'. */
async function namesIn(root: string, folder: string): Promise<string[]> {
  const path = join(root, folder);
  const names: string[] = [];
  try {
    for (const entry of await readdir(path, { withFileTypes: true })) {
      // The trailing '/' makes a folder sort like the keys in it: "a-b" comes before "a/b".
      if (entry.isDirectory()) names.push(`${entry.name}/`);
      else if (entry.isFile() && !isTemporary(entry.name)) names.push(entry.name);
    }
  } catch (error) {
    if (!isMissing(error)) throw directoryError(error, 'read', path);
  }
  return names.sort(compareKeys);
}
