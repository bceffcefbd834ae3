/** An instance of a WebAssembly module from kernel/, with its own memory. */
export interface Kernel<Functions> {
  readonly functions: Functions;
  /** Sets exported globals. */
  set(variables: Readonly<Record<string, number>>): void;
  /**
   * Divides the memory into named areas of the given sizes in bytes, and sets the global with each area's name to the
   * area's address, or to 0 if the area is empty. The memory is not cleared. Returns null if the memory cannot grow
   * enough.
   */
  divide<Area extends string>(
    sizes: Readonly<Record<Area, number>>,
  ): { readonly buffer: ArrayBuffer; readonly at: Readonly<Record<Area, number>> } | null;
  /**
   * Allocates an area for each array as `divide` does, copies the arrays into them, and returns the copies. Returns
   * null if the memory cannot grow enough. Each copy is followed by padding, which is zero in a new kernel.
   */
  place<Arrays extends Record<string, ArrayBufferView>>(arrays: Arrays): Arrays | null;
}

const PAGE_BYTES = 2 ** 16;
/** The maximum size of the memory in pages, chosen so that the end address of every area fits in 32 bits. */
const MAX_PAGES = 2 ** 16 - 1;
/** Areas are aligned to cache lines, so that a small record never straddles two lines. */
const CACHE_LINE_BYTES = 64;
/** The modules are compiled on the assumption that no area begins below this address. */
const RESERVED_BYTES = 1024;

/**
 * Matches the bytecode of a call to the import `constant`: an `i32.const` that holds an index and a tag, followed by
 * the `call` instruction.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches the bytes of a module
const CONSTANT = /\x41([\x80-\xff])\x80\xb4\xf7\x05\x10\0/g;
/** Compiled modules, cached by source and by constants. Instances of the same module share its optimized code. */
const modules = new Map<string, Map<string, WebAssembly.Module>>();

/**
 * Loads a module from src/base/gen/kernel.ts. Returns null if GOSSIP_KERNEL is `js`, or if the runtime cannot load the
 * module because it lacks WebAssembly, SIMD or address space, or forbids compilation. Callers then fall back to
 * equivalent JavaScript.
 *
 * @param constants integers from 0 to 2^28 - 1, which replace the module's calls to `constant` before it is compiled
 */
export function loadKernel<Functions>(
  base64: string,
  constants: readonly number[] = [],
): Kernel<Functions> | null {
  try {
    if (globalThis.process?.env.GOSSIP_KERNEL === 'js') return null;
    const compiled = modules.get(base64) ?? new Map<string, WebAssembly.Module>();
    const module = compiled.get(`${constants}`) ?? compile(base64, constants);
    modules.set(base64, compiled.set(`${constants}`, module));
    return createKernel(module);
  } catch {
    return null;
  }
}

function compile(base64: string, constants: readonly number[]): WebAssembly.Module {
  // The replacement, an `i32.const` with a five-byte operand and two `nop`s, is exactly as long as the call, so all
  // sizes encoded in the module remain valid.
  const text = atob(base64).replace(CONSTANT, (_, index: string) => {
    const number = constants[index.charCodeAt(0) - 0x80];
    const groups = [0, 7, 14, 21].map((shift) => ((number >> shift) & 0x7f) | 0x80);
    return String.fromCharCode(0x41, ...groups, 0, 1, 1);
  });
  return new WebAssembly.Module(new Uint8Array(text.length).map((_, at) => text.charCodeAt(at)));
}

function constant(): never {
  throw new Error('a constant of the kernel was not replaced');
}

function createKernel<Functions>(module: WebAssembly.Module): Kernel<Functions> {
  const memory = new WebAssembly.Memory({ initial: 1, maximum: MAX_PAGES });
  const { exports } = new WebAssembly.Instance(module, { env: { memory, constant } });

  function set(variables: Readonly<Record<string, number>>): void {
    for (const [name, value] of Object.entries(variables)) {
      (exports[name] as WebAssembly.Global).value = value;
    }
  }

  const divide: Kernel<Functions>['divide'] = (sizes) => {
    const at: Record<string, number> = {};
    let end = RESERVED_BYTES;
    for (const [area, size] of Object.entries<number>(sizes)) {
      at[area] = size === 0 ? 0 : end;
      end += Math.ceil(size / CACHE_LINE_BYTES) * CACHE_LINE_BYTES;
    }
    const missing = Math.ceil((end - memory.buffer.byteLength) / PAGE_BYTES);
    try {
      if (missing > 0) memory.grow(missing);
    } catch {
      return null;
    }
    set(at);
    return { buffer: memory.buffer as ArrayBuffer, at: at as typeof sizes };
  };

  function place<Arrays extends Record<string, ArrayBufferView>>(arrays: Arrays): Arrays | null {
    const all = Object.entries(
      arrays as Record<string, ArrayBufferView> as Record<string, Uint8Array>,
    );
    const sizes = all.map(([name, { byteLength }]) => [
      name,
      byteLength && byteLength + CACHE_LINE_BYTES,
    ]);
    const areas = divide<string>(Object.fromEntries(sizes));
    if (areas === null) return null;
    const copies = all.map(([name, array]) => {
      const copy = new (array.constructor as Uint8ArrayConstructor)(
        areas.buffer,
        areas.at[name],
        array.length,
      );
      copy.set(array);
      return [name, copy];
    });
    return Object.fromEntries(copies);
  }

  return { functions: exports as Functions, set, divide, place };
}

/** Writes the address of each node's entry to `out`, for an area that begins at `first` and has `stride` bytes per node. */
export function writeAddresses(
  nodes: Uint32Array,
  first: number,
  stride: number,
  out: Record<number, number>,
): void {
  for (let slot = 0; slot < nodes.length; slot++) out[slot] = first + stride * nodes[slot];
}
