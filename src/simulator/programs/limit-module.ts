/**
 * Rewrites a WebAssembly module so that it can neither run forever nor take all memory. Each function call and loop
 * iteration uses one unit of fuel, and the module traps when the fuel is used up. Unlike a watchdog timer, fuel stops a
 * program at the same instruction on every machine, and it needs no second thread.
 */
import { Buffer } from 'node:buffer';
import { PROGRAM_LIMITS } from './program.ts';
import {
  type Cursor,
  encodeNumber,
  readNumber,
  readSections,
  readSized,
  SECTION,
  writeSections,
} from './wasm-binary.ts';

/** The name of the exported global that holds the remaining fuel. It is negative once the fuel is used up. */
export const FUEL_EXPORT = 'gossip:fuel';

/** The name under which a module's start function is exported. It no longer runs by itself, outside of any step. */
export const START_EXPORT = 'gossip:start';

const PAGE_BYTES = 2 ** 16;
const UNREACHABLE = 0x00;
const LOOP = 0x03;
const IF = 0x04;
const END = 0x0b;
const GLOBAL_GET = 0x23;
const GLOBAL_SET = 0x24;
const I32_CONST = 0x41;
const I32_LT_S = 0x48;
const I32_SUB = 0x6b;
const I32_SHR_U = 0x76;
const I32 = 0x7f;
const NO_RESULT = 0x40;
const MUTABLE = 1;
const FUNCTION_EXPORT = 0;
const GLOBAL_EXPORT = 3;

/**
 * Returns a copy of a module with a fuel counter and a memory limit. The module must be valid, must import only
 * functions, and must export its memory.
 *
 * @throws Error if the module uses a feature that is not supported
 */
export function limitModule(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const sections = readSections(bytes);
  if (!sections.some(({ id }) => id === SECTION.global)) {
    const exportsAt = sections.findIndex(({ id }) => id === SECTION.export);
    sections.splice(exportsAt, 0, { id: SECTION.global, content: Uint8Array.of(0) });
  }
  // New globals go at the end, so that the indices of the module's globals stay valid.
  const globals = sections.find(({ id }) => id === SECTION.global)!;
  const fuel = readNumber({ bytes: globals.content, at: 0 });
  const global = [I32, MUTABLE, I32_CONST, ...encodeNumber(PROGRAM_LIMITS.fuel), END];
  const encodeName = (name: string) => [name.length, ...Buffer.from(name)];
  const exports = [[...encodeName(FUEL_EXPORT), GLOBAL_EXPORT, ...encodeNumber(fuel)]];
  const start = sections.find(({ id }) => id === SECTION.start);
  if (start) exports.push([...encodeName(START_EXPORT), FUNCTION_EXPORT, ...start.content]);

  function rewrite(id: number, content: Uint8Array): Uint8Array {
    if (id === SECTION.memory) return limitMemory(content);
    if (id === SECTION.global) return append(content, [global, global]);
    if (id === SECTION.export) return append(content, exports);
    return id === SECTION.code ? meterCode(content, fuel, fuel + 1) : content;
  }

  const kept = sections.filter((section) => section !== start);
  return writeSections(kept.map(({ id, content }) => ({ id, content: rewrite(id, content) })));
}

/** Adds entries to a section that consists of a count and a list. */
function append(content: Uint8Array, entries: readonly number[][]): Uint8Array {
  const cursor = { bytes: content, at: 0 };
  const count = Uint8Array.from(encodeNumber(readNumber(cursor) + entries.length));
  return Buffer.concat([count, content.subarray(cursor.at), Uint8Array.from(entries.flat())]);
}

function limitMemory(content: Uint8Array): Uint8Array {
  const cursor = { bytes: content, at: 0 };
  const count = readNumber(cursor);
  const flags = readNumber(cursor);
  const initial = readNumber(cursor);
  if (count > 1) throw unsupported('several memories');
  if (flags > 1) throw unsupported(flags & 2 ? 'threads' : '64-bit memory');
  const limit = PROGRAM_LIMITS.memoryBytes / PAGE_BYTES;
  if (initial > limit) {
    throw new Error(
      `it starts with ${Math.ceil((initial * PAGE_BYTES) / 2 ** 20)} MiB of memory, but a node may use at most ${PROGRAM_LIMITS.memoryBytes / 2 ** 20} MiB: build it with less static data or a smaller stack`,
    );
  }
  const maximum = Math.min(limit, flags === 1 ? readNumber(cursor) : limit);
  return Uint8Array.of(1, 1, ...encodeNumber(initial), ...encodeNumber(maximum));
}

/** Inserts the fuel checks into all functions. `fuel` and `scratch` are the indices of the two added globals. */
function meterCode(content: Uint8Array, fuel: number, scratch: number): Uint8Array {
  const get = (global: number) => [GLOBAL_GET, ...encodeNumber(global)];
  const set = (global: number) => [GLOBAL_SET, ...encodeNumber(global)];
  const use = (amount: number[]) => [...get(fuel), ...amount, I32_SUB, ...set(fuel)];
  const trapIfEmpty = [...get(fuel), I32_CONST, 0, I32_LT_S, IF, NO_RESULT, UNREACHABLE, END];
  const [check, slow] = [1, SLOW_FUEL].map((amount) =>
    Uint8Array.from([...use([I32_CONST, ...encodeNumber(amount)]), ...trapIfEmpty]),
  );
  // One instruction can copy or fill megabytes, so it uses one unit per 16 bytes or table entries. Their number is
  // on top of the stack.
  const length = [...get(scratch), I32_CONST, 4, I32_SHR_U];
  const bulk = Uint8Array.from([...set(scratch), ...use(length), ...trapIfEmpty, ...get(scratch)]);

  function meterFunction(bytes: Uint8Array): Uint8Array {
    const cursor = { bytes, at: 0 };
    const parts: Uint8Array[] = [];
    let copied = 0;
    const insert = (code: Uint8Array, at: number) => {
      parts.push(bytes.subarray(copied, at), code);
      copied = at;
    };
    for (let locals = readNumber(cursor); locals > 0; locals--) {
      readNumber(cursor);
      skipType(cursor);
    }
    insert(check, cursor.at);
    while (cursor.at < bytes.length) {
      const start = cursor.at;
      const opcode = readInstruction(cursor);
      if (opcode === LOOP) insert(check, cursor.at);
      else if (WITH_LENGTH.has(opcode)) insert(bulk, start);
      else if (SLOW.has(opcode)) insert(slow, start);
    }
    return Buffer.concat([...parts, bytes.subarray(copied)]);
  }

  const cursor = { bytes: content, at: 0 };
  const count = readNumber(cursor);
  const functions = Array.from({ length: count }, () => meterFunction(readSized(cursor)));
  return Buffer.concat([
    Uint8Array.from(encodeNumber(count)),
    ...functions.flatMap((body) => [Uint8Array.from(encodeNumber(body.length)), body]),
  ]);
}

/** `init`, `copy` and `fill` of a memory or a table, and `table.grow`. */
const WITH_LENGTH = new Set([0xfc08, 0xfc0a, 0xfc0b, 0xfc0c, 0xfc0e, 0xfc0f, 0xfc11]);
/**
 * `throw`, `rethrow`, `throw_ref` and `memory.grow` take up to microseconds. At one unit each, a loop that retries a
 * failed allocation would run for many minutes.
 */
const SLOW = new Set([0x08, 0x09, 0x0a, 0x40]);
const SLOW_FUEL = 1024;

/** The instructions whose only immediate is one number: branches, calls, variables, tables and integer constants. */
const WITH_ONE_NUMBER = new Set([
  0x07, 0x08, 0x09, 0x0c, 0x0d, 0x10, 0x12, 0x14, 0x15, 0x18, 0x20, 0x21, 0x22, 0x23, 0x24, 0x25,
  0x26, 0x3f, 0x40, 0x41, 0x42, 0xd0, 0xd2, 0xd5, 0xd6,
]);
/** The number of immediates of the instructions with the prefix 0xfc, by their second opcode. */
const BULK_IMMEDIATES = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** Moves past an instruction and returns its opcode. For the prefix 0xfc, the low byte is the second opcode. */
function readInstruction(cursor: Cursor): number {
  const opcode = cursor.bytes[cursor.at++];
  if (WITH_ONE_NUMBER.has(opcode)) readNumber(cursor);
  else if (opcode >= 0x28 && opcode <= 0x3e) skipMemoryArgument(cursor);
  else if (opcode === 0x02 || opcode === LOOP || opcode === IF || opcode === 0x06) skipType(cursor);
  else if (opcode === 0x0e) skipNumbers(cursor, readNumber(cursor) + 1);
  else if (opcode === 0x11 || opcode === 0x13) skipNumbers(cursor, 2);
  else if (opcode === 0x43 || opcode === 0x44) cursor.at += opcode === 0x43 ? 4 : 8;
  else if (opcode === 0x1c) for (let left = readNumber(cursor); left > 0; left--) skipType(cursor);
  else if (opcode === 0x1f) skipTryTable(cursor);
  else if (opcode === 0xfb) throw unsupported('garbage collection');
  else if (opcode === 0xfd) skipVectorInstruction(cursor);
  else if (opcode === 0xfe) throw unsupported('threads');
  else if (opcode === 0xfc) {
    const second = readNumber(cursor);
    skipNumbers(cursor, BULK_IMMEDIATES[second] ?? 0);
    return (opcode << 8) | second;
  }
  return opcode;
}

function skipTryTable(cursor: Cursor): void {
  skipType(cursor);
  for (let catches = readNumber(cursor); catches > 0; catches--) {
    const hasTag = readNumber(cursor) < 2;
    skipNumbers(cursor, hasTag ? 2 : 1);
  }
}

function skipVectorInstruction(cursor: Cursor): void {
  const second = readNumber(cursor);
  // The results of these instructions depend on the processor.
  if (second >= 0x100) throw unsupported('relaxed SIMD');
  if (second <= 11 || (second >= 84 && second <= 93)) skipMemoryArgument(cursor);
  if (second === 12 || second === 13) cursor.at += 16;
  const hasLane = (second >= 21 && second <= 34) || (second >= 84 && second <= 91);
  if (hasLane) cursor.at++;
}

function skipMemoryArgument(cursor: Cursor): void {
  const hasMemoryIndex = (readNumber(cursor) & 0x40) !== 0;
  skipNumbers(cursor, hasMemoryIndex ? 2 : 1);
}

/** Moves past a value type or a block type. */
function skipType(cursor: Cursor): void {
  const first = cursor.bytes[cursor.at];
  const isReference = first === 0x63 || first === 0x64;
  skipNumbers(cursor, isReference ? 2 : 1);
}

function skipNumbers(cursor: Cursor, count: number): void {
  for (let left = count; left > 0; left--) readNumber(cursor);
}

function unsupported(feature: string): Error {
  return new Error(
    `it uses ${feature}, a feature of WebAssembly that Gossip does not support: build it for plain WASI preview 1, such as wasm32-wasip1`,
  );
}
