/**
 * File system helpers: creating folders, explaining errors, and removing the temporary files of killed processes.
 */

import { createHash, randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { lstat, mkdir, readdir, stat, unlink, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { GossipError, inputError } from '../base/errors/index.ts';
import { retry } from '../base/runtime/retry.ts';
import { codeOf } from './storage.ts';

/**
 * Creates a folder and its missing parents. It does not use the `recursive` option of `mkdir`, which hangs on file
 * systems that always report ENOENT, such as /proc.
 *
 * @param path an absolute path
 * @throws GossipError `input` with the part of the path that cannot be created, and the reason
 */
export async function makeFolder(path: string): Promise<void> {
  if (isFolder(path)) return;
  if (dirname(path) !== path) await makeFolder(dirname(path));
  try {
    await mkdir(path);
  } catch (error) {
    // Another process may have created it at the same time.
    if (codeOf(error) === 'EEXIST' && isFolder(path)) return;
    throw await createError(`cannot create the folder ${path}`, error, path);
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
    throw await createError(`cannot write to the folder ${path}`, error, temporary);
  }
}

async function createError(cannot: string, cause: unknown, path: string): Promise<GossipError> {
  const reason = ['ENOSPC', 'EDQUOT'].includes(codeOf(cause)) ? 'StorageFull' : undefined;
  return inputError(`${cannot}: ${await explainCreateError(cause, path)}`, { cause, reason });
}

/**
 * Checks whether a path is a folder or a link to one. The check is synchronous because it runs for every write, and
 * going through the thread pool would take longer than the check itself.
 */
function isFolder(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
  } catch (cause) {
    // Deno's permissions hide this path. Creating its parents would blame the root folder.
    if ((cause as Error).name === 'NotCapable')
      throw inputError(`cannot use the folder ${path}: ${(cause as Error).message}`, { cause });
    return false;
  }
}

/** Explains why a folder or file cannot be created at `path`, and how to fix it. */
async function explainCreateError(error: unknown, path: string): Promise<string> {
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

/** Matches the names of temporary files: .gossip-<hash of the host name>-<process id>-<random>.tmp */
const PATTERN = /^\.gossip-([0-9a-f]{8})-(\d{1,10})-[0-9a-f]{12}\.tmp$/;
const machine = createHash('sha256').update(hostname()).digest('hex').slice(0, 8);
const DAY = 24 * 60 * 60 * 1000;

/** Returns a new temporary file name that is short enough for every file system. */
export function temporaryName(): string {
  return `.gossip-${machine}-${process.pid}-${randomBytes(6).toString('hex')}.tmp`;
}

/** Checks whether a file name has the format of `temporaryName`. */
export function isTemporary(name: string): boolean {
  return PATTERN.test(name);
}

/**
 * Removes abandoned temporary files from a folder. A file is abandoned if it was created on this machine by a process
 * that is no longer running, or if it has not changed for a day.
 */
export async function removeLeftovers(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    const match = PATTERN.exec(name);
    if (match === null) continue;
    const path = join(folder, name);
    const abandoned = match[1] === machine && !isRunning(Number(match[2]));
    // Another process may remove the file at the same time.
    if (abandoned || (await isOld(path))) await unlink(path).catch(() => {});
  }
}

function isRunning(processId: number): boolean {
  try {
    process.kill(processId, 0);
    return true;
  } catch (error) {
    // Any other error, such as a missing permission, means that the process exists.
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

async function isOld(path: string): Promise<boolean> {
  return stat(path).then(
    ({ mtimeMs }) => Date.now() - mtimeMs > DAY,
    () => false,
  );
}

/** Converts an error of the file system to a GossipError that explains the problem and the fix. */
export function directoryError(
  error: unknown,
  action: 'read' | 'write' | 'remove',
  path: string,
): GossipError {
  if (error instanceof GossipError) return error;
  const code = codeOf(error);
  const cannot = `cannot ${action} ${path}`;
  const cause = { cause: error };
  switch (code) {
    // These errors have the code `input`, because only the user can fix them, by freeing space or choosing another
    // folder.
    case 'ENOSPC':
    case 'EDQUOT':
      return inputError(
        `${cannot}: the disk or its quota is full (${code}); free some space or choose another folder: results that were already stored are kept`,
        { ...cause, reason: 'StorageFull' },
      );
    case 'EFBIG':
      return inputError(
        `${cannot}: the file is larger than the file system allows (EFBIG); store less data, or choose a folder on another file system`,
        cause,
      );
    case 'EACCES':
    case 'EPERM':
      return inputError(
        `${cannot}: permission denied (${code}); change the folder's permissions or choose another folder`,
        cause,
      );
    case 'EROFS':
      return inputError(
        `${cannot}: the file system is read-only (EROFS); choose another folder`,
        cause,
      );
    // Node reports ENOENT if mkdir fails on a read-only file system.
    case 'ENOENT':
      return inputError(
        `${cannot}: its folder was removed or cannot be created (ENOENT); choose a folder on a writable file system`,
        cause,
      );
    case 'ENOTDIR':
    case 'EEXIST':
      return inputError(
        `${cannot}: a part of the path is a file, not a folder (${code}); choose another path`,
        cause,
      );
    case 'EISDIR':
    case 'ENOTEMPTY':
      return inputError(`${cannot}: a folder with this name exists (${code})`, cause);
    case 'ENAMETOOLONG':
      return inputError(`${cannot}: the name is too long (${code}); choose a shorter one`, cause);
    default:
      return new GossipError('failed', `${cannot}: ${String((error as Error)?.message)}`, cause);
  }
}

/** The error codes of a file that a virus scanner, an indexer or a reader has open. Only Windows locks such files. */
const LOCKED = ['EPERM', 'EBUSY', 'EACCES'];

/** Retries a rename or a removal for a few seconds while Windows says that the file is in use. */
export function whenUnlocked(change: () => Promise<void>): Promise<void> {
  return retry(change, {
    delayOf: (error) => (process.platform === 'win32' && LOCKED.includes(codeOf(error)) ? 0 : null),
    patience: 5000,
    initialBackoffMs: 10,
    maxBackoffMs: 500,
    onRetry() {},
  });
}
