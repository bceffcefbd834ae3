import { statSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { isGraphFile } from '../../graph/formats/index.ts';
import { isYaml } from './read-file.ts';

/**
 * Returns the files among the paths, and the files directly in folders that can contain graphs or resources, sorted by name.
 * Throws GossipError `input` if a path does not exist, or a folder has no such file.
 */
export async function findFiles(paths: readonly string[]): Promise<string[]> {
  const files: string[] = [];
  for (const path of paths) {
    try {
      if (!(await stat(path)).isDirectory()) {
        files.push(path);
        continue;
      }
      const inside = (await readdir(path))
        .filter((name) => !name.startsWith('.'))
        .map((name) => join(path, name))
        .filter((file) => (isYaml(file) || isGraphFile(file)) && !isFolder(file))
        .sort();
      if (inside.length === 0)
        throw inputError(
          'the folder contains no graph file and no YAML file: name another folder, or a file',
          { place: path },
        );
      // As arguments of one call, many thousands of files would overflow the stack.
      for (const file of inside) files.push(file);
    } catch (error) {
      throw unreadable(path, error);
    }
  }
  return files;
}

/** Whether a path is a folder or a link to one. A broken link is not; reading it reports the error. */
function isFolder(file: string): boolean {
  try {
    return statSync(file).isDirectory();
  } catch {
    return false;
  }
}

function unreadable(path: string, error: unknown): unknown {
  if (error instanceof GossipError) return error;
  const { code, message } = error as NodeJS.ErrnoException;
  const reason =
    code === 'ENOENT'
      ? 'there is no such file or folder'
      : code === 'ENOTDIR'
        ? 'a part of this path is a file, not a folder'
        : code === 'EACCES'
          ? 'no permission to read it'
          : code === 'ELOOP'
            ? 'this is a link that leads back to itself'
            : message;
  return inputError(reason, { place: path, cause: error });
}
