/** Queries memory limits and triggers garbage collection. This file also runs in browsers. */

/** The memory limits of a process, in bytes. */
export interface MemoryLimits {
  /** The total memory of the machine or container. */
  readonly memory: number;
  /** The limit of one thread's JavaScript heap. */
  readonly heap: number;
  /** The part of the heap for long-lived objects. */
  readonly oldSpace: number;
}

/**
 * Returns the limit of the JavaScript heap, in bytes. Browsers do not report their limit, so 2 GiB is assumed; the real
 * limit is usually higher.
 */
export function heapLimit(): number {
  const v8 = globalThis.process?.getBuiltinModule?.('node:v8');
  return v8?.getHeapStatistics().heap_size_limit ?? 2 ** 31;
}

/** The environment variable that passes --max-old-space-size to this runtime. */
export const HEAP_VARIABLE = 'Deno' in globalThis ? 'DENO_V8_FLAGS' : 'NODE_OPTIONS';

/**
 * Returns the size limit of V8's old space (the heap for long-lived objects) in bytes, or Infinity in browsers.
 *
 * The limit is read from the --max-old-space-size flag where possible, because V8 reports only the total heap limit.
 * The total includes up to 192 MiB for new objects, so it greatly overstates the old space of a small heap.
 */
export function oldSpaceLimit(): number {
  const { process } = globalThis;
  if (process?.getBuiltinModule === undefined) return Infinity;
  // Do not read the flags on Deno, which would prompt for permission to read the environment.
  const flags =
    'Deno' in globalThis ? '' : [process.env.NODE_OPTIONS, ...process.execArgv].join(' ');
  const mebibytes = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  return Math.min(heapLimit(), Number(mebibytes) * 2 ** 20 || Infinity);
}

/** The memory to assume if the runtime does not report it: roughly what a browser allows a page. */
const UNKNOWN_MEMORY = 2 ** 32;

/**
 * Returns the memory limits of this process. On Deno, this triggers a permission prompt, so call it only before work
 * that needs a lot of memory.
 */
export function getMemoryLimits(): MemoryLimits {
  const { process } = globalThis;
  let memory = UNKNOWN_MEMORY;
  try {
    memory = process.getBuiltinModule('node:os').totalmem();
    memory = Math.min(memory, process.constrainedMemory() || Infinity);
  } catch {
    // The runtime did not report a limit, so keep the value found so far.
  }
  return { memory, heap: heapLimit(), oldSpace: oldSpaceLimit() };
}

let collect: (() => void) | undefined;

/**
 * Forces a garbage collection in this thread, where the runtime allows it. On its own, V8 would collect only after much
 * more memory has been allocated.
 */
export function collectGarbage(): void {
  const { process } = globalThis;
  if (process?.getBuiltinModule === undefined) return;
  if (collect === undefined) {
    process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc');
    collect = process.getBuiltinModule('node:vm').runInNewContext('globalThis.gc') ?? (() => {});
  }
  // Collect twice: array buffers are freed in the background, and the second collection waits for that to finish.
  collect!();
  collect!();
}
