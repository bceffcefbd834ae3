/** How much memory there is, and how to get some back. Browsers run this file too. */

/** The memory that a process may use, in bytes. */
export interface MemoryRoom {
  /** That of the machine or the container. */
  readonly memory: number;
  /** The part that the JavaScript objects of one thread may take. */
  readonly heap: number;
  /** The part of the heap for long-lived objects. */
  readonly oldSpace: number;
}

/** Returns the memory limit of JavaScript objects, in bytes. Browsers do not tell theirs, which is mostly higher. */
export function heapLimit(): number {
  const v8 = globalThis.process?.getBuiltinModule?.('node:v8');
  return v8?.getHeapStatistics().heap_size_limit ?? 2 ** 31;
}

/** The environment variable that passes --max-old-space-size to this runtime. */
export const HEAP_VARIABLE = 'Deno' in globalThis ? 'DENO_V8_FLAGS' : 'NODE_OPTIONS';

/**
 * Returns the limit of long-lived objects, in bytes; Infinity in browsers. V8 reports it only together with up to 192 MiB for
 * new objects, which is most of a small heap, so the flag that set it is read where possible.
 */
export function oldSpaceLimit(): number {
  const { process } = globalThis;
  if (process?.getBuiltinModule === undefined) return Infinity;
  // Deno would ask for a permission to read the environment.
  const flags =
    'Deno' in globalThis ? '' : [process.env.NODE_OPTIONS, ...process.execArgv].join(' ');
  const mebibytes = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  return Math.min(heapLimit(), Number(mebibytes) * 2 ** 20 || Infinity);
}

/** Assumed where the runtime does not tell: about what a browser allows a page. */
const UNKNOWN_MEMORY = 2 ** 32;

/** Returns the room of this process. Deno asks for a permission, so call it only if much is needed. */
export function memoryRoom(): MemoryRoom {
  const { process } = globalThis;
  let memory = UNKNOWN_MEMORY;
  try {
    memory = process.getBuiltinModule('node:os').totalmem();
    memory = Math.min(memory, process.constrainedMemory() || Infinity);
  } catch {
    // What is known so far stands.
  }
  return { memory, heap: heapLimit(), oldSpace: oldSpaceLimit() };
}

let collect: (() => void) | undefined;

/** Frees what this thread no longer uses, where the runtime allows it. V8 alone does so only after much more is taken. */
export function collectGarbage(): void {
  const { process } = globalThis;
  if (process?.getBuiltinModule === undefined) return;
  if (collect === undefined) {
    process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc');
    collect = process.getBuiltinModule('node:vm').runInNewContext('globalThis.gc') ?? (() => {});
  }
  // Arrays are freed in the background, and a second collection waits for that.
  collect!();
  collect!();
}
