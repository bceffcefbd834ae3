/** A node's storage in a file. A save has reached the disk when it resolves, and a crash during one keeps the last. */
import { constants } from 'node:fs';
import { open, readFile, realpath, rename, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import process from 'node:process';
import { inputError } from '../../base/errors/index.ts';
import type { NodeStorage } from '../options.ts';
import type { NodeSettings } from '../settings.ts';

/** The entries are not encrypted. */
const OWNER_ONLY = 0o600;

/** Returns the storage of `stateFile`. Its `load` throws GossipError `input` if the file cannot be read. */
export function openStateFile({ name, stateFile, nameOption }: NodeSettings): NodeStorage {
  let path = resolve(stateFile!);
  /** Whether the file has had no state since the node started. */
  let isNew = true;

  /** Returns the size of the file, or 0 if there is none. */
  async function measure(): Promise<number> {
    const found = await stat(path).catch(ignoreAbsence);
    if (found === undefined || found.isFile()) return found?.size ?? 0;
    throw new Error('it is not a file');
  }

  async function load(): Promise<string | null> {
    // A rename would replace a link, instead of its target.
    path = (await realpath(path).catch(ignoreAbsence)) ?? path;
    await stat(dirname(path));
    isNew = (await measure()) === 0;
    return isNew ? null : new TextDecoder().decode(await readFile(path));
  }

  return {
    load: () =>
      load().catch((cause) => {
        throw inputError(
          `${nameOption('stateFile')} ${stateFile} cannot be used (${cause.message}): give the path of a file in a folder that exists, and to which this user can write`,
          { cause },
        );
      }),
    async save(text) {
      const temporary = `${path}.${name}.tmp`;
      await writeSynced(temporary, 'w', text);
      if (isNew && (await measure()) > 0)
        throw new Error(`another node has just created ${stateFile}: give each node its own file`);
      await rename(temporary, path);
      isNew = false;
      await syncFolder(dirname(path));
    },
    // It must not create a file that is gone, which would lack the first line.
    append: (text) => writeSynced(path, constants.O_WRONLY | constants.O_APPEND, text),
  };
}

async function writeSynced(path: string, flags: string | number, text: string): Promise<void> {
  const file = await open(path, flags, OWNER_ONLY);
  try {
    await file.writeFile(text);
    await file.datasync();
  } finally {
    await file.close();
  }
}

/** Makes a rename last through a power cut. Windows cannot sync a folder. */
async function syncFolder(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const folder = await open(path, 'r');
  await folder.sync().finally(() => folder.close());
}

function ignoreAbsence(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
}
