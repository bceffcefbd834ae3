/** A node's storage in a file. A save has reached the disk when it resolves, and a crash during one keeps the last. */
import { Buffer } from 'node:buffer';
import { constants } from 'node:fs';
import { open, readFile, readlink, realpath, rename, rm, stat, truncate } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import process from 'node:process';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { type MemberSettings, namePlace } from '../settings.ts';
import { lockFile } from './lock.ts';
import { DISK_FULL, type Medium } from './saver.ts';
import { nameTemporaryFile } from './state-file-names.ts';

/** The entries are not encrypted. */
const OWNER_ONLY = 0o600;
const LINE_BREAK = 10;

/** Returns the storage of `stateFile`. Its `load` throws GossipError `input` if the file cannot be read. */
export function openStateFile(settings: MemberSettings): Medium {
  const { name, stateFile, isStateFileDefault, nameOption } = settings;
  let path = resolve(stateFile!);
  /** The size that this node has left the file with. After a failed write, it is between the two. */
  let expected = { min: 0, max: 0 };
  /** Whether the first `expected.min` bytes are those that the caller knows to be saved. */
  let canAppend = true;
  let unlock: (() => void) | null = null;

  /** Nobody has chosen the default file, so two clusters that are started in one folder would share it. */
  async function lock(): Promise<void> {
    if (!isStateFileDefault) return;
    unlock ??= await lockFile(path);
    if (unlock !== null) return;
    throw inputError(
      `a running node with the same ${nameOption('name')} uses ${stateFile}: stop it, start this one in another folder, or set ${nameOption('stateFile')}`,
    );
  }

  async function load(): Promise<string | null> {
    if (/[\\/]$/.test(stateFile!)) throw new Error('it names a folder');
    const size = await measure(path).catch((error) => {
      // A node that never gets an entry may run in a folder that it cannot even read.
      if (!isStateFileDefault || error.code !== 'EACCES') throw error;
    });
    if (size === undefined) return null;
    path = await followLinks(path);
    await stat(dirname(path));
    if (size > 0) await lock();
    const bytes = size === 0 ? new Uint8Array() : await readFile(path);
    expected = { min: bytes.lastIndexOf(LINE_BREAK) + 1, max: bytes.length };
    return new TextDecoder().decode(bytes) || null;
  }

  /** A second node with this file would overwrite acknowledged writes, and may run on another machine. */
  async function checkUnchanged(): Promise<number> {
    const size = await measure(path);
    if (size === 0 || (size >= expected.min && size <= expected.max)) return size;
    throw new GossipError(
      'failed',
      `another process has written to ${stateFile}: give each node its own file, and restart this one`,
    );
  }

  async function save(text: string): Promise<void> {
    const temporary = nameTemporaryFile(path, name);
    await lock();
    await checkUnchanged();
    // One that a crash has left would pass its mode on.
    await rm(temporary, { force: true });
    try {
      await writeSynced(temporary, 'wx', text);
      await checkUnchanged();
      await rename(temporary, path);
    } catch (error) {
      await rm(temporary, { force: true });
      throw error;
    }
    const size = Buffer.byteLength(text);
    expected = { min: size, max: size };
    canAppend = false;
    await syncFolder(dirname(path));
    canAppend = true;
  }

  async function append(text: string): Promise<void> {
    const size = await checkUnchanged();
    if (size === 0 || !canAppend) throw new Error('the file must be written again');
    const { min } = expected;
    if (size > min) await truncate(path, min);
    const max = min + Buffer.byteLength(text);
    expected = { min, max };
    // It must not create the file, which would lack its first line.
    await writeSynced(path, constants.O_WRONLY | constants.O_APPEND, text);
    expected = { min: max, max };
  }

  const fail = (cause: Error) => Promise.reject(explainFailure(cause, settings));
  return {
    cutsBack: true,
    release: () => unlock?.(),
    save: (text) => save(text).catch(fail),
    append: (text) => append(text).catch(fail),
    load: () =>
      load().catch((cause) => {
        if (cause instanceof GossipError) throw cause;
        throw inputError(
          `${namePlace(settings)} cannot be used (${cause.message}): ${adviseOnPath(settings)}`,
          { cause },
        );
      }),
  };
}

function explainFailure(cause: NodeJS.ErrnoException, settings: MemberSettings): GossipError {
  if (cause instanceof GossipError) return cause;
  const failure = `${namePlace(settings)} cannot be written`;
  if (cause.code === 'ENOSPC' || cause.code === 'EDQUOT')
    return new GossipError('failed', `${failure}, because the disk is full: free some space`, {
      cause,
      reason: DISK_FULL,
    });
  const text = `${failure} (${cause.code ?? cause.message}): ${adviseOnPath(settings)}`;
  return new GossipError('failed', text, { cause });
}

function adviseOnPath({ isStateFileDefault, nameOption }: MemberSettings): string {
  if (isStateFileDefault)
    return `set ${nameOption('stateFile')} to a file in a folder to which this user can write, or to none to keep the entries only in memory`;
  return 'give the path of a file in a folder that exists, and to which this user can write; in a container, mount that folder, and not the file';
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
