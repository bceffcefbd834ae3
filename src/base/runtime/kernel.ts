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
}

const PAGE = 2 ** 16;
/** The maximum size of the memory in pages: the end of every area has a 32-bit address. */
const MOST_PAGES = 2 ** 16 - 1;
/** Areas begin at cache lines, so that no small record lies in two of them. */
const LINE = 64;
/** The modules are compiled on the promise that no area begins below this address. */
const UNUSED = 1024;

/** Instances of the same module share its optimized code. */
const modules = new Map<string, WebAssembly.Module>();

/**
 * Loads a module of src/base/gen/kernel.ts. Returns null if GOSSIP_KERNEL is `js`, or if the runtime cannot load it: it may lack
 * WebAssembly, SIMD or address space, or forbid compiling. Callers then compute the same in JavaScript.
 */
export function loadKernel<Functions>(base64: string): Kernel<Functions> | null {
  try {
    if (globalThis.process?.env.GOSSIP_KERNEL === 'js') return null;
    if (!modules.has(base64)) {
      const text = atob(base64);
      const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
      modules.set(base64, new WebAssembly.Module(bytes));
    }
    return createKernel(modules.get(base64)!);
  } catch {
    return null;
  }
}

function createKernel<Functions>(module: WebAssembly.Module): Kernel<Functions> {
  const memory = new WebAssembly.Memory({ initial: 1, maximum: MOST_PAGES });
  const { exports } = new WebAssembly.Instance(module, { env: { memory } });

  function set(variables: Readonly<Record<string, number>>): void {
    for (const [name, value] of Object.entries(variables)) {
      (exports[name] as WebAssembly.Global).value = value;
    }
  }

  return {
    functions: exports as Functions,
    set,
    divide(sizes) {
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
    },
  };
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
