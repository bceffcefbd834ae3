/** Decides which existing files the running command may replace. */

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Command } from 'commander';
import { inputError } from '../../../base/errors/index.ts';
import { isInput, startRecordingInputs } from '../../../base/runtime/input-files.ts';
import { quoted } from '../../../base/text/index.ts';
import { findLostColumn } from './columns.ts';
import { hasMark, type Mark } from './marks.ts';

/** The flag of all commands that write files. */
export const FORCE_FLAG = [
  '--force',
  'replace existing files, except the inputs of this command',
] as const;

/** A file that a command writes. */
export interface Output {
  /** The flag that names the file or its folder. Leave it out for an argument. */
  readonly flag?: string;
  readonly path: string;
  /** Recognizes an earlier output of this kind, which is then replaced. Leave it out for files that users edit. */
  readonly mark?: Mark;
}

let isForced = false;
/** The flag of each output so far, by its real path. */
const claims = new Map<string, string | undefined>();

/** Starts the protection of files for a command that is about to run, if it writes any. */
export function protectFiles(command: Command): void {
  if (!command.options.some(({ long }) => long === FORCE_FLAG[0])) return;
  isForced = command.opts().force === true;
  claims.clear();
  startRecordingInputs();
}

/** Returns how a message names an output. */
export function nameOutput({ flag, path }: Output): string {
  return flag === undefined ? path : `${flag} ${path}`;
}

/** Reserves a real path for an output. Throws GossipError `input` if another flag names it too. */
export function claim({ flag, path }: Output, target: string): void {
  const other = claims.get(target) ?? flag;
  if (other !== flag) throw inputError(`${other} and ${flag} both name ${path}: choose two files`);
  claims.set(target, flag);
}

/** Throws GossipError `input` unless the existing file at the real path `target` may be replaced. */
export function checkReplaceable(output: Output, target: string): void {
  const name = nameOutput(output);
  if (isInput(target))
    throw inputError(`${name}: this file is an input of the command; choose another name`);
  if (isStoredRuns(target))
    throw inputError(`${name}: this file belongs to stored results; choose another name`);
  if (isForced || statSync(target).size === 0) return;
  const { mark } = output;
  if (mark !== undefined && hasMark(target, mark)) return;
  const problem = mark === undefined ? 'would be lost' : `lacks Gossip's mark of ${mark.noun}`;
  throw inputError(
    `${name}: this file exists and ${problem}; choose another name, or add --force to replace it`,
  );
}

/** Throws GossipError `input` if the file at `next` would replace a table, and lacks one of its columns. */
export function checkColumns(output: Output, target: string, next: string): void {
  const column = isForced ? undefined : findLostColumn(target, next);
  if (column === undefined) return;
  throw inputError(
    `${nameOutput(output)}: this file has ${column === '' ? 'a column without a name' : `the column ${quoted(column)}`}, which would be lost; choose another name, or add --force to replace it`,
  );
}

/** The runs.csv of a stored simulation begins with the same columns as an export. */
function isStoredRuns(file: string): boolean {
  return basename(file) === 'runs.csv' && existsSync(join(dirname(file), 'manifest.json'));
}
