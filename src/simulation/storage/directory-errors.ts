import { GossipError, inputError } from '../../base/errors/index.ts';

/** Returns the system's code of an error, such as ENOSPC, or '' if it has none. */
export function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException | null)?.code ?? '';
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
    // These are `input` errors, because only the user can free some space or choose another folder.
    case 'ENOSPC':
    case 'EDQUOT':
      return inputError(
        `${cannot}: the disk or its quota is full (${code}); free some space or choose another folder, then start again: finished objects are kept`,
        cause,
      );
    case 'EFBIG':
      return inputError(
        `${cannot}: the file is larger than the file system allows (EFBIG); store less, or choose another folder`,
        cause,
      );
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return inputError(
        `${cannot}: permission denied (${code}); change the folder's permissions or choose another`,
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
        `${cannot}: a part of the path is a file (${code}); choose a folder`,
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
