/** Remembers which files a command has read, so that none of its outputs replaces them. */
import { existsSync, realpathSync, statSync } from 'node:fs';

/** Null until a command with outputs starts: a server would collect files forever. */
let inputs: Set<string> | null = null;

/** Forgets earlier inputs, and records those that follow. */
export function startRecordingInputs(): void {
  inputs = new Set();
}

/** Records a file as an input, if it exists. Every reader of a user's files calls this. */
export function recordInput(file: string): void {
  if (inputs !== null && existsSync(file)) inputs.add(identify(file));
}

/** Checks whether an existing file was recorded, under any of its names. */
export function isInput(file: string): boolean {
  return inputs?.has(identify(file)) ?? false;
}

function identify(file: string): string {
  const { dev, ino } = statSync(file, { bigint: true });
  // Some file systems do not number their files.
  return ino ? `${dev}:${ino}` : realpathSync(file);
}
