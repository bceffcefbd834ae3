import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const COMPILE = 'cc -O3 -march=native';
const [CC, ...FLAGS] = COMPILE.split(' ');

/** Runs a C loop with these arguments, and returns the numbers that it prints. */
export type CLoop = (...args: string[]) => number[];

const hasCompiler = (): boolean => spawnSync(CC, ['--version']).error === undefined;

/** Returns the line that says what the column of C is, or why it is empty. */
export function describeC(what: string): string {
  return hasCompiler() ? `C: ${COMPILE}, ${what}` : 'C: not compared, because there is no cc here.';
}

/** Compiles a C loop into a folder, with these macros. Returns null if there is no compiler. */
export function compile(
  folder: string,
  name: 'rounds' | 'flood',
  macros: readonly string[] = [],
): CLoop | null {
  if (!hasCompiler()) return null;
  const source = fileURLToPath(new URL(`${name}.c`, import.meta.url));
  const program = join(folder, [name, ...macros].join('-'));
  execFileSync(CC, [
    ...FLAGS,
    ...macros.map((macro) => `-D${macro}`),
    '-o',
    program,
    source,
    '-lm',
  ]);
  return (...args) => `${execFileSync(program, args)}`.split(' ').map(Number);
}

/** Writes lists of numbers into a file, as 32-bit words. */
export function writeWords(file: string, lists: readonly ArrayLike<number>[]): void {
  const descriptor = openSync(file, 'w');
  for (const list of lists) {
    const array = new Uint32Array(list);
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    for (let at = 0; at < bytes.length; ) at += writeSync(descriptor, bytes, at);
  }
  closeSync(descriptor);
}
