import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { slow } from '../../base/slow.fixture.ts';
import { loadWasmProtocol } from './index.ts';
import { moduleFromText } from './programs.fixture.ts';
import { compileProgram } from './wasm-program.ts';

const withModules = needs(test, 'Node 24');

const MEMORY = '(memory (export "memory") 1)';
const START = '(func (export "_start"))';
const wasi = (name: string, parameters: string, result = '(result i32)') =>
  `(import "wasi_snapshot_preview1" "${name}" (func $${name} (param ${parameters}) ${result}))`;
const EXIT = wasi('proc_exit', 'i32', '');

/** Returns the status with which a module exits after evaluating an expression. */
async function evaluate(imports: string, expression: string, more = ''): Promise<number> {
  const start = `(func (export "_start") (call $proc_exit ${expression}))`;
  const launch = compileProgram(
    await moduleFromText(`(module ${EXIT} ${imports} ${MEMORY} ${more} ${start})`),
  );
  const instance = launch({ random: () => 0.5, onLog() {} });
  try {
    instance.step(0);
  } catch (error) {
    const status = /exited with status (-?\d+)$/.exec(error.message);
    if (status === null) throw error;
    return Number(status[1]);
  } finally {
    instance.close();
  }
  throw new Error('the module did not exit');
}

withModules('rejects what is not a command for WASI preview 1', async () => {
  assert.throws(
    () => loadWasmProtocol(new TextEncoder().encode('#!/bin/sh')),
    /not a valid WebAssembly module .*GOOS=wasip1/,
  );
  const read = `(func (export "_start")
    (i32.store (i32.const 0) (i32.const 16)) (i32.store (i32.const 4) (i32.const 4096))
    (loop $again (drop (call $fd_read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 8))) (br $again)))`;
  for (const [fields, message] of [
    [`(import "gojs" "debug" (func)) ${MEMORY} ${START}`, /imports "gojs\.debug", which is not/],
    [`${wasi('toString', 'i32')} ${MEMORY} ${START}`, /which is not part of WASI preview 1/],
    [MEMORY, /does not export _start/],
    [START, /does not export memory/],
    [`(memory (export "memory") 1 1 shared) ${START}`, /it uses threads/],
    [`(memory (export "memory") 8192) ${START}`, /starts with 512 MiB .* at most 256 MiB/],
    [`${MEMORY} ${START}`, /node n0 failed 0 s after its start: the program exited with status 0/],
    [`${MEMORY} (func $f (export "_start") (call $f))`, /crashed \(Maximum call stack/],
    [
      `${wasi('fd_read', 'i32 i32 i32 i32')} ${MEMORY} ${read}`,
      /node n0 failed 10 s after its start: the program did not answer init with init_ok/,
    ],
  ]) {
    const bytes = await moduleFromText(`(module ${fields})`);
    assert.throws(() => loadWasmProtocol(bytes), message);
  }
});

withModules('a module sees no file, environment variable or socket of the host', async () => {
  const open = wasi('path_open', 'i32 i32 i32 i32 i32 i64 i64 i32 i32');
  const path = '(data (i32.const 16) "etc/passwd")';
  const call = `(call $path_open (i32.const 3) (i32.const 0) (i32.const 16) (i32.const 10) (i32.const 0)
    (i64.const 2) (i64.const 0) (i32.const 0) (i32.const 0))`;
  const ENOENT = 44;
  const ENOTSUP = 58;
  assert.is(await evaluate(open, call, path), ENOENT);
  const count = `(block (result i32) (i32.store (i32.const 0) (i32.const 7))
    (drop (call $environ_sizes_get (i32.const 0) (i32.const 4))) (i32.load (i32.const 0)))`;
  assert.is(await evaluate(wasi('environ_sizes_get', 'i32 i32'), count), 0);
  const accept = '(call $sock_accept (i32.const 3) (i32.const 0) (i32.const 0))';
  assert.is(await evaluate(wasi('sock_accept', 'i32 i32 i32'), accept), ENOTSUP);
});

withModules(
  'counting fuel keeps the meaning of instructions whose immediates look like a loop',
  async () => {
    // The opcode of `loop` is 3.
    const lanes = '3 '.repeat(16);
    for (const [expression, expected] of [
      ['(i32.reinterpret_f32 (f32.const 0x1.060606p-121))', 0x03030303],
      ['(i32.wrap_i64 (i64.reinterpret_f64 (f64.const 0x1.3030303030303p-975)))', 0x03030303],
      [`(i8x16.extract_lane_u 3 (v128.const i8x16 ${lanes}))`, 3],
      [
        `(i32x4.extract_lane 3 (i8x16.shuffle ${lanes} (v128.load offset=3 (i32.const 0)) (v128.const i32x4 0 0 0 0)))`,
        0x67676767,
      ],
      [
        '(i32x4.extract_lane 3 (v128.load32_lane offset=3 3 (i32.const 0) (v128.const i32x4 0 0 0 0)))',
        0x67666564,
      ],
      [
        `(block (result i32) (memory.fill (i32.const 0) (i32.const 3) (i32.const 3))
        (memory.copy (i32.const 3) (i32.const 0) (i32.const 3)) (i32.load8_u offset=3 (i32.const 2)))`,
        3,
      ],
      ['(i32.add (global.get $own) (loop (result i32) (i32.const 3)))', 8],
    ]) {
      const more =
        '(global $own (mut i32) (i32.const 5)) (data (i32.const 0) "abcdefghijklmnopqrst")';
      assert.is(await evaluate('', expression, more), expected, expression);
    }
  },
);

withModules('a start function runs before _start, and may make system calls', async () => {
  const begin = `(func $begin (drop (call $args_sizes_get (i32.const 0) (i32.const 4)))) (start $begin)`;
  assert.is(
    await evaluate(wasi('args_sizes_get', 'i32 i32'), '(i32.load (i32.const 0))', begin),
    1,
  );
});

withModules('joining data segments keeps the content of the memory', async () => {
  for (const [segments, address, expected] of [
    [
      [
        [3, 'd'],
        [0, 'a'],
      ],
      0,
      'a\0\0d',
    ],
    [
      [
        [0, 'a'],
        [3, 'd'],
        [1, 'b'],
      ],
      0,
      'ab\0d',
    ],
    [
      [
        [1, 'xx'],
        [0, 'abcd'],
      ],
      0,
      'abcd',
    ],
    [
      [
        [0, 'a'],
        [5000, 'bc'],
        [5002, 'de'],
      ],
      5000,
      'bcde',
    ],
  ]) {
    const data = segments.map(([at, text]) => `(data (i32.const ${at}) "${text}")`).join(' ');
    const word = await evaluate('', `(i32.load (i32.const ${address}))`, data);
    assert.is(word, Buffer.from(expected).readInt32LE(), data);
  }
});

slow(withModules)(
  'loops of random bytes, of empty lines and in a start function are stopped',
  async () => {
    for (const name of ['rand', 'nl', 'startloop']) {
      const file = new URL(`../../../testing/data/programs/${name}.wat`, import.meta.url);
      const bytes = await moduleFromText(readFileSync(file, 'utf8'));
      assert.throws(() => loadWasmProtocol(bytes), /without waiting/, name);
    }
  },
);

test.run();
