import { execFile } from 'node:child_process';
import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type Key, mix } from '../src/base/random/index.ts';
import type { Host } from '../src/engine/index.ts';
import type { Graph } from '../src/graph/index.ts';

const execute = promisify(execFile);

/** Flags for compiling the C loop. */
export const COMPILE = 'cc -O3 -march=native';

/** The output of the C loop. */
export interface CRun {
  readonly seconds: number;
  readonly useful: number;
  readonly checksum: number;
}

/** Compiles a C loop into a folder. Returns the path of the program, or the reason why it is missing. */
export async function compile(
  folder: string,
  name: 'uniform' | 'flood',
): Promise<{ program: string } | { why: string }> {
  const source = fileURLToPath(new URL(`${name}.c`, import.meta.url));
  const program = join(folder, name);
  const [command, ...flags] = COMPILE.split(' ');
  try {
    await execute(command, [...flags, '-o', program, source]);
    return { program };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return { why: code === 'ENOENT' ? 'there is no cc here' : message.trim() };
  }
}

/** Writes the input of the C loop: a graph, the keys of the rounds and the start values (integers). */
export function writeInput(
  file: string,
  graph: Graph,
  keys: readonly Key[],
  values: Float64Array,
): void {
  const { nodeCount, offsets, neighbors } = graph;
  const words = [
    nodeCount,
    neighbors.length,
    keys.length,
    ...keys.flatMap(({ k0, k1 }) => [k0, k1]),
  ];
  writeWords(file, [words, offsets, neighbors, values]);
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

/** Runs the C loop on a file of `writeInput`. */
export async function runC(program: string, file: string): Promise<CRun> {
  const [seconds, useful, checksum] = await numbersOf(program, file);
  return { seconds, useful, checksum };
}

/** Runs a C loop on a file, and returns the numbers that it prints. */
export async function numbersOf(program: string, file: string): Promise<number[]> {
  const { stdout } = await execute(program, [file]);
  return stdout.split(' ').map(Number);
}

/** Returns the checksum of uniform.c for a host's participations and values. */
export async function checksumOf(host: Host): Promise<number> {
  const participations = await host.participations();
  const values = await host.values();
  let checksum = 0;
  for (let node = 0; node < values.length; node++) {
    checksum = mix(checksum ^ participations[node]);
    checksum = mix(checksum ^ values[node]);
  }
  return checksum >>> 0;
}
