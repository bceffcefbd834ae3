/** A WebAssembly module of kernel/ with its own memory. */
export interface Kernel<Functions> {
  readonly functions: Functions;
  /** Sets exported variables. */
  set(variables: Readonly<Record<string, number>>): void;
  /**
   * Divides the memory into areas of these sizes in bytes, and sets the variable of each area to its address; 0 if it is
   * empty. The memory is not cleared. Returns null if it cannot grow enough.
   */
  divide<Area extends string>(
    sizes: Readonly<Record<Area, number>>,
  ): { readonly buffer: ArrayBuffer; readonly at: Readonly<Record<Area, number>> } | null;
  /** Divides the memory among copies of these arrays, and returns the copies; null as for `divide`. In a new kernel, zeros follow each. */
  place<Arrays extends Record<string, ArrayBufferView>>(arrays: Arrays): Arrays | null;
}

const PAGE = 2 ** 16;
/** The maximum size of the memory in pages: the end of every area has a 32-bit address. */
const MOST_PAGES = 2 ** 16 - 1;
/** Areas begin at cache lines, so that no small record lies in two of them. */
const LINE = 64;
/** The modules are compiled on the promise that no area begins below this address. */
const UNUSED = 1024;

/** A call of the import `constant`: its argument, which is an index and a tag, and the instruction. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches the bytes of a module
const CONSTANT = /\x41([\x80-\xff])\x80\xb4\xf7\x05\x10\0/g;
/** Instances of the same module share its optimized code. The modules are kept by their source and their constants. */
const modules = new Map<string, Map<string, WebAssembly.Module>>();

/**
 * Loads a module of src/base/gen/kernel.ts. Returns null if GOSSIP_KERNEL is `js`, or if the runtime cannot load it: it may lack
 * WebAssembly, SIMD or address space, or forbid compiling. Callers then compute the same in JavaScript.
 *
 * @param constants integers from 0 to 2^28 - 1. They replace the module's calls of `constant` before it is compiled.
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
  // `i32.const` in five bytes and two `nop` are as long as the call, so all sizes in the module stay right.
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
  const memory = new WebAssembly.Memory({ initial: 1, maximum: MOST_PAGES });
  const { exports } = new WebAssembly.Instance(module, { env: { memory, constant } });

  function set(variables: Readonly<Record<string, number>>): void {
    for (const [name, value] of Object.entries(variables)) {
      (exports[name] as WebAssembly.Global).value = value;
    }
  }

  const divide: Kernel<Functions>['divide'] = (sizes) => {
    const at: Record<string, number> = {};
    let end = UNUSED;
    for (const [area, size] of Object.entries<number>(sizes)) {
      at[area] = size === 0 ? 0 : end;
      end += Math.ceil(size / LINE) * LINE;
    }
    const missing = Math.ceil((end - memory.buffer.byteLength) / PAGE);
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
    const sizes = all.map(([name, { byteLength }]) => [name, byteLength && byteLength + LINE]);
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

/** Writes the address of each node's entry in an area that begins at `first` and has `stride` bytes for each node. */
export function writeAddresses(
  nodes: Uint32Array,
  first: number,
  stride: number,
  out: Record<number, number>,
): void {
  for (let slot = 0; slot < nodes.length; slot++) out[slot] = first + stride * nodes[slot];
}
