/** A node's storage in a file. A save has reached the disk when it resolves, and a crash during one keeps the last. */
import { Buffer } from 'node:buffer';
import { constants } from 'node:fs';
import { open, readFile, readlink, realpath, rename, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import process from 'node:process';
import { inputError } from '../../base/errors/index.ts';
import type { MemberSettings } from '../settings.ts';
import type { NodeStorage } from './saver.ts';

/** The entries are not encrypted. */
const OWNER_ONLY = 0o600;

/** Returns the storage of `stateFile`. Its `load` throws GossipError `input` if the file cannot be read. */
export function openStateFile({ name, stateFile, nameOption }: MemberSettings): NodeStorage {
  let path = resolve(stateFile!);
  /** The size that this node has left the file with. After a failed write, it is between the two. */
  let expected = { min: 0, max: 0 };

  async function load(): Promise<string | null> {
    if (/[\\/]$/.test(stateFile!)) throw new Error('it names a folder');
    const size = await measure(path);
    path = await followLinks(path);
    await stat(dirname(path));
    const bytes = size === 0 ? new Uint8Array() : await readFile(path);
    expected = { min: bytes.length, max: bytes.length };
    return new TextDecoder().decode(bytes) || null;
  }

  /** A second node with this file would overwrite acknowledged writes. Unlike a lock, this check cannot outlast a crash. */
  async function checkUnchanged(): Promise<number> {
    const size = await measure(path);
    if (size === 0 || (size >= expected.min && size <= expected.max)) return size;
    throw new Error(
      `another process has written to ${stateFile}: give each node its own file, and restart this one`,
    );
  }

  async function save(text: string): Promise<void> {
    const temporary = `${path}.${name}.tmp`;
    await checkUnchanged();
    await writeSynced(temporary, 'w', text);
    await checkUnchanged();
    await rename(temporary, path);
    const size = Buffer.byteLength(text);
    expected = { min: size, max: size };
    await syncFolder(dirname(path));
  }

  async function append(text: string): Promise<void> {
    const before = await checkUnchanged();
    if (before === 0) throw new Error('the file is gone');
    const after = before + Buffer.byteLength(text);
    expected = { min: before, max: after };
    // It must not create the file, which would lack its first line.
    await writeSynced(path, constants.O_WRONLY | constants.O_APPEND, text);
    expected = { min: after, max: after };
  }

  return {
    save,
    append,
    load: () =>
      load().catch((cause) => {
        throw inputError(
          `${nameOption('stateFile')} ${stateFile} cannot be used (${cause.message}): give the path of a file in a folder that exists, and to which this user can write`,
          { cause },
        );
      }),
  };
}

/** Returns the size of a file, or 0 if there is none. */
async function measure(path: string): Promise<number> {
  const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
  if (!found) return 0;
  if (!found.isFile()) throw new Error('it is not a file');
  return found.size;
}

/** A rename would replace a link instead of its target. `realpath` fails if that does not exist yet. */
async function followLinks(path: string): Promise<string> {
  const target = await readlink(path).catch(() => null);
  return target === null ? path : followLinks(resolve(await realpath(dirname(path)), target));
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
