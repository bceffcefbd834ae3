/** Writes the files of all commands. */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { appendFile, chmod, open, rename, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import {
  directoryError,
  removeLeftovers,
  temporaryName,
  whenUnlocked,
} from '../../../storage/file-system.ts';
import { checkColumns, checkReplaceable, claim, nameOutput, type Output } from './protection.ts';

/** An output with its content. */
export interface OutputFile extends Output {
  /** A function appends the content to the file whose path it gets. Null removes a file that no longer belongs. */
  readonly content: string | Uint8Array | ((path: string) => Promise<unknown>) | null;
  /** The permissions, such as 0o600. By default, a replaced file keeps its own. */
  readonly mode?: number;
}

/** A file whose content is complete, but does not have its name yet. */
interface StagedFile {
  readonly file: OutputFile;
  readonly target: string;
  readonly temporary: string;
}

/**
 * Writes all of the files, or none. A file with the same bytes is left alone, and any other is replaced only if
 * `checkReplaceable` agrees. Devices and pipes are written directly.
 *
 * @param folder the folder of the files, to create it if it is missing
 * @throws GossipError `input` if a file may not be replaced or its path is unusable, and `failed` if the disk is full
 */
export async function writeOutputs(
  files: Iterable<OutputFile> | AsyncIterable<OutputFile>,
  folder?: string,
): Promise<void> {
  const staged: StagedFile[] = [];
  const created: string[] = [];
  function discard(): void {
    for (const { temporary } of staged) attempt(() => fs.unlinkSync(temporary));
    for (const path of created) attempt(() => fs.rmdirSync(path));
  }
  process.on('exit', discard);
  try {
    if (folder !== undefined) await explained(folder, () => createFolder(resolve(folder), created));
    for await (const file of files) await explained(file.path, () => stage(file, staged));
    const changed: StagedFile[] = [];
    for (const one of staged) {
      if (await explained(one.file.path, () => checkChange(one))) changed.push(one);
    }
    for (const one of changed) await explained(one.file.path, () => commit(one));
  } finally {
    process.off('exit', discard);
    discard();
  }
}

/**
 * Throws what `writeOutputs` would throw for a file with a mark, so that a command can refuse before its long work.
 * Call it after the inputs are read.
 */
export function checkOutput(output: Output): void {
  try {
    const target = locate(output);
    if (target !== null && fs.existsSync(target)) checkReplaceable(output, target);
  } catch (error) {
    throw explainWriteError(error, output.path);
  }
}

/** Checks whether an output is a device or a pipe. */
export function isStream(path: string): boolean {
  // /dev/stdout is a link to a regular file if the shell redirects it.
  if (/^\/dev\/(std(out|err)$|fd\/)/.test(path)) return true;
  return fs.statSync(path, { throwIfNoEntry: false })?.isFile() === false;
}

/** Returns the real path of an output and claims it, or returns null for a device or a pipe. */
function locate(output: Output): string | null {
  const { path } = output;
  if (!fs.statSync(dirname(path), { throwIfNoEntry: false })?.isDirectory())
    throw inputError(`${nameOutput(output)}: there is no folder ${dirname(path)}; create it first`);
  const found = fs.statSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() || /[/\\]$/.test(path))
    throw inputError(`${nameOutput(output)}: this is a folder; give the name of a file`);
  if (isStream(path)) return null;
  const target = followLinks(path);
  fs.accessSync(dirname(target), fs.constants.W_OK);
  claim(output, target);
  return target;
}

/** Like `realpath`, but the file need not exist. */
function followLinks(path: string): string {
  const folder = fs.realpathSync.native(dirname(path));
  const isLink = fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink();
  return isLink
    ? followLinks(resolve(folder, fs.readlinkSync(path)))
    : join(folder, basename(path));
}

/** Adds the folders that it creates to `created`, the innermost first. */
async function createFolder(path: string, created: string[]): Promise<void> {
  if (fs.existsSync(path)) return;
  await createFolder(dirname(path), created);
  fs.mkdirSync(path);
  created.unshift(path);
}

async function stage(file: OutputFile, staged: StagedFile[]): Promise<void> {
  const target = locate(file);
  if (target === null) return append(file.path, file);
  // Computing the content may take long, and it cannot equal a file that lacks its mark.
  if (file.mark !== undefined && fs.existsSync(target)) checkReplaceable(file, target);
  if (staged.length === 0) await removeLeftovers(dirname(target));
  const temporary = join(dirname(target), temporaryName());
  staged.push({ file, target, temporary });
  const mode = file.mode ?? fs.statSync(target, { throwIfNoEntry: false })?.mode;
  await writeFile(temporary, '', { flag: 'wx', mode: mode === undefined ? 0o666 : 0o600 });
  await append(temporary, file);
  await sync(temporary);
  // Some file systems have no permissions.
  if (mode !== undefined) await chmod(temporary, mode & 0o777).catch(() => {});
}

async function append(path: string, { content }: OutputFile): Promise<void> {
  if (typeof content === 'function') await content(path);
  else if (content !== null) await appendFile(path, content);
}

/** Without it, a power cut after the rename could leave an empty file in place of the old one. */
async function sync(path: string): Promise<void> {
  const file = await open(path, 'r+');
  await file.datasync().finally(() => file.close());
}

/** Returns whether a file changes, and throws if it must not. */
async function checkChange({ file, target, temporary }: StagedFile): Promise<boolean> {
  if (!fs.existsSync(target)) return file.content !== null;
  if (file.content !== null && (await haveSameBytes(target, temporary))) return false;
  checkReplaceable(file, target);
  checkColumns(file, target, temporary);
  return true;
}

async function haveSameBytes(a: string, b: string): Promise<boolean> {
  return fs.statSync(a).size === fs.statSync(b).size && (await hash(a)) === (await hash(b));
}

async function hash(file: string): Promise<string> {
  const sha256 = createHash('sha256');
  for await (const chunk of fs.createReadStream(file)) sha256.update(chunk);
  return sha256.digest('hex');
}

async function commit({ file, target, temporary }: StagedFile): Promise<void> {
  if (file.content === null) fs.unlinkSync(file.path);
  else await whenUnlocked(() => rename(temporary, target));
}

async function explained<Result>(path: string, action: () => Promise<Result>): Promise<Result> {
  return action().catch((error) => {
    throw explainWriteError(error, path);
  });
}

/** Converts an error of the file system to a GossipError. */
export function explainWriteError(cause: unknown, path: string): unknown {
  const { code, syscall } = (cause ?? {}) as NodeJS.ErrnoException;
  if (code !== 'ENOSPC' && code !== 'EDQUOT')
    return syscall === undefined ? cause : directoryError(cause, 'write', path);
  return new GossipError(
    'failed',
    `cannot write ${path}: the disk or its quota is full (${code}); free some space or choose another folder`,
    { cause },
  );
}

/** Fails for a file that got its name, and for a folder that is not empty. Both must stay. */
function attempt(remove: () => void): void {
  try {
    remove();
  } catch {}
}
