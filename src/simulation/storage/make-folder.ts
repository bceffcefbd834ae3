import { lstat, mkdir, stat, unlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { inputError } from '../../base/errors/index.ts';
import { codeOf } from './directory-errors.ts';
import { temporaryName } from './temporary.ts';

/**
 * Creates a folder and its missing parents. Node's own `recursive` option never returns on file systems that always
 * report ENOENT, such as /proc.
 *
 * @param path absolute
 * @throws GossipError `input` with the part of the path that cannot be created, and the reason
 */
export async function makeFolder(path: string): Promise<void> {
  if (await isFolder(path)) return;
  if (dirname(path) !== path) await makeFolder(dirname(path));
  try {
    await mkdir(path);
  } catch (error) {
    // Another process may have created it at the same time.
    if (codeOf(error) === 'EEXIST' && (await isFolder(path))) return;
    throw inputError(`cannot create the folder ${path}: ${await reasonOf(error, path)}`, {
      cause: error,
    });
  }
}

/** Creates a folder if it is missing, and checks that it is writable. Throws GossipError `input` if it is not. */
export async function prepareFolder(path: string): Promise<void> {
  await makeFolder(path);
  const temporary = join(path, temporaryName());
  try {
    await writeFile(temporary, '');
    await unlink(temporary);
  } catch (error) {
    throw inputError(`cannot write to the folder ${path}: ${await reasonOf(error, temporary)}`, {
      cause: error,
    });
  }
}

/** Checks whether a path is a folder or a link to one. */
async function isFolder(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );
}

/** Explains why a folder or file cannot be created at `path`, and how to fix it. */
async function reasonOf(error: unknown, path: string): Promise<string> {
  const code = codeOf(error);
  switch (code) {
    case 'EEXIST':
      return (await lstat(path)).isSymbolicLink()
        ? 'it is a symbolic link, but not to a folder; remove it or choose another folder'
        : 'a file with this name exists; choose another folder';
    case 'ENOENT':
      return `files cannot be created in ${dirname(path)} (${code}); choose another folder`;
    case 'EACCES':
    case 'EPERM':
      return `permission denied (${code}); change the permissions of ${dirname(path)} or choose another folder`;
    case 'EROFS':
      return `the file system is read-only (${code}); choose another folder`;
    case 'ENOSPC':
    case 'EDQUOT':
      return `the disk or its quota is full (${code}); free some space or choose another folder`;
    case 'ENAMETOOLONG':
      return `the name is too long (${code}); choose a shorter one`;
    default:
      return `${(error as Error).message}; choose another folder`;
  }
}
