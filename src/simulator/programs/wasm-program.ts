/** Runs a WASI preview 1 module as a program, in virtual time and within `PROGRAM_LIMITS`. */
import { Buffer } from 'node:buffer';
import { getMemoryLimits } from '../../base/runtime/memory.ts';
import { formatCount, quoted } from '../../base/text/index.ts';
import { StuckHandler } from '../model/protocols/node-failure.ts';
import { canSuspend, createCoroutine, SUSPEND } from './coroutine.ts';
import { FUEL_EXPORT, limitModule, START_EXPORT } from './limit-module.ts';
import { mergeData } from './merge-data.ts';
import { createLineSplitter } from './output.ts';
import { type Environment, type Instance, type Launch, PROGRAM_LIMITS } from './program.ts';
import { BLOCKING_CALLS, type Blocked, createSystemCalls, type System } from './wasi.ts';

const WASI = 'wasi_snapshot_preview1';
const BUILD_HINT =
  'build it for WASI preview 1, with GOOS=wasip1 GOARCH=wasm for Go or cargo build --target wasm32-wasip1 for Rust';
/** What a program has done if one of its steps exceeds a limit. */
const EXCESSES = {
  fuel: (limit: number) => `used more than ${formatCount(limit, 'unit')} of fuel`,
  systemCalls: (limit: number) => `made more than ${formatCount(limit, 'system call')}`,
  outputBytes: (limit: number) => `wrote more than ${limit / 2 ** 20} MiB`,
  callBytes: (limit: number) => `passed more than ${limit / 2 ** 20} MiB to system calls`,
};
const DISCARDED_FILE =
  'the program writes to a file, which Gossip discards, so a node cannot read it back, even after a restart; to keep a log, write to stderr';
/** The advice for a Rust program that has panicked in `thread::spawn`. */
const NO_THREADS =
  'A module cannot start threads: use one loop, or build an executable and use gossip run --live --on processes.';

/**
 * Compiles a module, without running it.
 *
 * @throws Error if this runtime cannot run modules, or if the module is invalid or needs more than WASI preview 1
 */
export function compileProgram(bytes: Uint8Array): Launch {
  if (!canSuspend()) {
    throw new Error(
      'this runtime cannot suspend WebAssembly (JSPI): use Node 24 or later, or Deno 2.9 or later',
    );
  }
  const original = compile(bytes);
  checkInterface(original);
  const module = compile(limitModule(mergeData(bytes)));
  // Go runs all goroutines on one thread. It runs other goroutines during a read only if stdin does not block.
  const isGo = WebAssembly.Module.customSections(original, 'producers').some((section) =>
    Buffer.from(section).includes('Go cmd/compile'),
  );
  return (environment) => createInstance(module, isGo, environment);
}

function compile(bytes: Uint8Array): WebAssembly.Module {
  try {
    return new WebAssembly.Module(bytes as Uint8Array<ArrayBuffer>);
  } catch (cause) {
    const reason = (cause as Error).message.replace(/^WebAssembly\.Module\(\): /, '');
    throw new Error(`it is not a valid WebAssembly module (${reason}): ${BUILD_HINT}`, { cause });
  }
}

function checkInterface(module: WebAssembly.Module): void {
  const calls = createSystemCalls({} as System);
  for (const { module: namespace, name, kind } of WebAssembly.Module.imports(module)) {
    if (namespace === WASI && kind === 'function' && Object.hasOwn(calls, name)) continue;
    throw new Error(
      `it imports ${quoted(`${namespace}.${name}`)}, which is not part of WASI preview 1: ${BUILD_HINT}`,
    );
  }
  const exports = WebAssembly.Module.exports(module);
  for (const [name, kind] of Object.entries({ _start: 'function', memory: 'memory' })) {
    if (exports.some((exported) => exported.name === name && exported.kind === kind)) continue;
    throw new Error(
      `it does not export ${name}: build it as a command with a main function, not as a library`,
    );
  }
}

function createInstance(
  module: WebAssembly.Module,
  isNonBlocking: boolean,
  { random, onLog, warn, limitShare = 1 }: Environment,
): Instance {
  let lines: string[] = [];
  const stdout = createLineSplitter((line) => {
    if (line !== '') lines.push(line);
  });
  let hint = '';
  const stderr = createLineSplitter((line) => {
    if (line.includes('failed to spawn thread')) hint = `\n${NO_THREADS}`;
    onLog(line);
  });
  let view: DataView = new DataView(new ArrayBuffer(0));
  let buffer = new Uint8Array(0);
  let blocked: Blocked | null = null;
  let isClosed = false;
  let countedBytes = 0;
  /** What the current step has used, besides fuel. */
  const used = { systemCalls: 0, outputBytes: 0, callBytes: 0 };

  const system: System = {
    now: 0,
    input: [],
    isNonBlocking,
    random,
    charge: (bytes) => charge('callBytes', bytes),
    memory() {
      // Growing the memory detaches its buffer, and the length of `buffer` then becomes 0.
      if (buffer.length === 0) {
        buffer = new Uint8Array(memory.buffer);
        view = new DataView(memory.buffer);
      }
      return view;
    },
    write(fd, bytes) {
      charge('outputBytes', bytes.length);
      if (fd <= 2) (fd === 1 ? stdout : stderr).write(bytes);
      else warn?.(DISCARDED_FILE);
    },
  };
  const imports = Object.entries(createSystemCalls(system)).map(([name, call]) => [
    name,
    (...parameters: never[]) => {
      if (isClosed) throw new Error('the node has stopped');
      charge('systemCalls', 1);
      const result = call(...parameters);
      if (typeof result === 'number') return result;
      blocked = result;
      return SUSPEND;
    },
  ]);
  const coroutine = createCoroutine(module, WASI, Object.fromEntries(imports), BLOCKING_CALLS);
  const memory = coroutine.exports.memory as WebAssembly.Memory;
  const fuel = coroutine.exports[FUEL_EXPORT] as WebAssembly.Global;

  function charge(limit: keyof typeof used, amount: number): void {
    used[limit] += amount;
    if (used[limit] > limitShare * PROGRAM_LIMITS[limit]) throw createExcessError(limit);
  }

  function run(): void {
    const result = blocked?.retry();
    if (result === undefined) {
      (coroutine.exports[START_EXPORT] as (() => void) | undefined)?.();
      coroutine.start();
    } else if (result !== null) coroutine.resume(result);
  }

  return {
    step(now, line) {
      system.now = now;
      if (line !== undefined) system.input.push(Buffer.from(`${line}\n`));
      lines = [];
      fuel.value = limitShare * PROGRAM_LIMITS.fuel;
      used.systemCalls = used.outputBytes = used.callBytes = 0;
      try {
        run();
      } catch (cause) {
        stderr.flush();
        if (fuel.value < 0) throw createExcessError('fuel');
        if (cause instanceof StuckHandler) throw cause;
        throw new Error(describeFailure(cause as Error, memory.buffer.byteLength) + hint, {
          cause,
        });
      }
      const growth = system.memory().byteLength - countedBytes;
      countedBytes += growth;
      if (growth > 0) reserveMemory(growth);
      return { lines, deadline: blocked!.deadline, memoryBytes: countedBytes };
    },
    close() {
      if (isClosed) return;
      isClosed = true;
      reservedBytes -= countedBytes;
      coroutine.close();
    },
  };
}

function createExcessError(limit: keyof typeof EXCESSES): StuckHandler {
  return new StuckHandler(
    `the program ${EXCESSES[limit](PROGRAM_LIMITS[limit])} without waiting: virtual time passes only while a program sleeps or waits for input, so look for a busy loop`,
  );
}

function describeFailure(cause: Error, memoryBytes: number): string {
  // Traps and stack overflows have their own error classes; the errors of system calls and limits do not.
  const what = cause.name === 'Error' ? cause.message : `the program crashed (${cause.message})`;
  const [used, limit] = [memoryBytes, PROGRAM_LIMITS.memoryBytes].map((bytes) => bytes / 2 ** 20);
  // A program learns of the limit through a failed allocation, and usually exits then.
  const memory =
    used < limit / 4 ? '' : `, using ${Math.round(used)} of at most ${limit} MiB of memory`;
  return what + memory;
}

/** The memory of all open instances in this thread, in bytes. */
let reservedBytes = 0;
let maxReservedBytes: number | undefined;

/** Keeps many growing nodes, each within its own limit, from exhausting the machine's memory together. */
function reserveMemory(bytes: number): void {
  reservedBytes += bytes;
  maxReservedBytes ??= getMemoryLimits().memory / 2;
  if (reservedBytes <= maxReservedBytes) return;
  throw new Error(
    `the nodes together use more than ${Math.round(maxReservedBytes / 2 ** 20)} MiB, which is half of this machine's memory: use fewer nodes, or look for a memory leak`,
  );
}
