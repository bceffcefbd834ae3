import { existsSync } from 'node:fs';
import { rename, unlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { inputError } from '../../base/errors/index.ts';
import {
  codeOf,
  directoryError,
  removeLeftovers,
  temporaryName,
} from '../../simulation/storage/index.ts';

/** Throws GossipError `input` if the folder of a file does not exist. */
export function checkFolderOf(path: string, cause?: unknown): void {
  const folder = dirname(path);
  if (existsSync(folder)) return;
  throw inputError(`cannot write ${path}: there is no folder ${folder}; create it first`, {
    cause,
  });
}

/**
 * Writes a file atomically: `write` gets the path of a temporary file, which is then renamed. Throws GossipError if
 * that fails, and the errors of `write`.
 */
export async function writeWhole(
  path: string,
  write: (temporary: string) => Promise<void>,
): Promise<void> {
  const folder = dirname(path);
  const temporary = join(folder, temporaryName());
  try {
    await removeLeftovers(folder);
    await write(temporary);
    await rename(temporary, path);
  } catch (error) {
    await unlink(temporary).catch(() => {});
    if (codeOf(error) === 'ENOENT') checkFolderOf(path, error);
    throw isOfSystem(error) ? directoryError(error, 'write', path) : error;
  }
}

function isOfSystem(error: unknown): boolean {
  return typeof (error as NodeJS.ErrnoException | null)?.syscall === 'string';
}
