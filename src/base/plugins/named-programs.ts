/** Validates the files of programs that the user has named by path. Nothing here executes a file. */

import { Buffer } from 'node:buffer';
import {
  accessSync,
  closeSync,
  constants,
  openSync,
  readSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { parse, resolve } from 'node:path';
import { inputError, msg, setting } from '../errors/index.ts';
import { recordInput } from '../runtime/input-files.ts';
import { quoted, shellWord } from '../text/index.ts';
import type { PluginKind } from './registry.ts';
import { isModuleFile } from './registry.ts';

/**
 * Returns the absolute paths of programs, keyed by base name.
 *
 * @param others the plugin files that were found in folders, keyed by name
 * @throws GossipError `input` if a file is missing or cannot be executed, or if its name is invalid or already in use
 */
export function findProgramFiles(
  { noun, builtin, isName, nameRule }: PluginKind<unknown>,
  paths: readonly string[],
  others: ReadonlyMap<string, string> = new Map(),
): Map<string, string> {
  const files = new Map<string, string>();
  for (const path of paths) {
    const { name, ext } = parse(path);
    checkFile(path);
    if (!isName(name)) {
      throw inputError(
        `${path}: the ${noun} is named after its file, but ${quoted(name)} is not a valid name: rename the file; a name ${nameRule}`,
      );
    }
    if (!/^(\.\w+)?$/.test(ext))
      throw inputError(
        `${path}: its extension may have only letters, digits and _: rename the file`,
      );
    if (Object.hasOwn(builtin, name))
      throw inputError(`${path}: ${name} is a built-in ${noun}; give the file another name`);
    const other = files.get(name) ?? others.get(name);
    if (other !== undefined) checkSameFile(path, other);
    if (!isModuleFile(path)) checkExecutable(path, noun);
    files.set(name, resolve(path));
  }
  return files;
}

/** Throws GossipError `input` unless two paths with the same base name lead to the same file. */
export function checkSameFile(path: string, other: string): void {
  if (realpathSync(path) === realpathSync(other)) return;
  throw inputError(
    `${path} and ${other} have the same base name, "${parse(path).name}"; rename one of the files`,
  );
}

function checkFile(path: string): void {
  let isFile: boolean;
  try {
    isFile = statSync(path).isFile();
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const problem =
      code === 'ENOENT' ? 'there is no such file: check the path, or build the program' : message;
    throw inputError(`${path}: ${problem}`, { cause });
  }
  if (!isFile) throw inputError(`${path} is not a file: name a .wasm module or an executable`);
  recordInput(path);
}

function checkExecutable(path: string, noun: string): void {
  const head = Buffer.alloc(64, ' ');
  try {
    const descriptor = openSync(path, 'r');
    readSync(descriptor, head, 0, head.length, 0);
    closeSync(descriptor);
  } catch (cause) {
    throw inputError(`${path} cannot be read: ${(cause as Error).message}`, { cause });
  }
  const { dir, name, ext } = parse(path);
  if (head.indexOf('\0asm') === 0)
    throw inputError(`${path} is a WebAssembly module: rename it to ${name}.wasm`);
  // The system would run any other text file as a shell script.
  if (head.indexOf('#!') !== 0 && !head.includes(0)) {
    const fix = ['.ts', '.js', '.mjs'].includes(ext)
      ? msg`if it exports a ${noun}, use ${setting({ [`${noun}s`]: dir || '.' })} ${setting({ [noun]: name })}; a script that runs as a process must begin with a line such as #!/usr/bin/env node`
      : 'a script must begin with a line such as #!/usr/bin/env python3';
    throw inputError(msg`${path} is neither a .wasm module nor an executable: ${fix}`);
  }
  try {
    accessSync(path, constants.X_OK);
  } catch (cause) {
    throw inputError(`${path} may not be executed: run chmod +x ${shellWord(path)}`, { cause });
  }
}
