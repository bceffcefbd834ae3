import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { FUEL_EXPORT, limitModule } from './limit-module.ts';

const sized = (...bytes) => [bytes.length, ...bytes];
const bytesOf = (hex) => [...Buffer.from(hex.replaceAll(' ', ''), 'hex')];
const section = (id, hex) => [id, ...sized(...bytesOf(hex))];

/**
 * Runs a function body, given in hexadecimal so that it can use every encoding, with 10,000 units of fuel. Returns the
 * fuel that it used, or Infinity if it ran out. The body is function 0; function 1 is empty.
 */
function fuelOf(body: string): number {
  const bytes = Uint8Array.from([
    ...bytesOf('0061736d 01000000'),
    ...section(1, '01 60 00 00'),
    ...section(3, '02 00 00'),
    ...section(4, '01 70 00 40'), // A table of 64 functions.
    ...section(5, '01 00 01'),
    ...section(13, '01 00 00'), // An exception tag.
    ...section(7, '01 01 66 00 00'), // The export `f`.
    ...section(9, '01 00 41000b 02 00 01'), // The table starts with both functions.
    ...section(12, '01'),
    10,
    ...sized(2, ...sized(0, ...bytesOf(body), 0x0b), ...sized(0, 0x0b)),
    ...section(11, `01 01 20 ${'03'.repeat(32)}`), // 32 passive bytes.
  ]);
  assert.ok(WebAssembly.validate(bytes));
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(limitModule(bytes)));
  const fuel = exports[FUEL_EXPORT];
  fuel.value = 10_000;
  try {
    exports.f();
  } catch (error) {
    if (fuel.value >= 0) throw error;
    return Infinity;
  }
  return 10_000 - fuel.value;
}

for (const [name, body, fuel] of [
  ['an endless loop', '0340 0c00 0b', Infinity],
  ['a loop through br_table, as in Go', '0340 0240 4100 0e01 01 00 0b 0b', Infinity],
  ['endless tail calls', '1200', Infinity],
  ['endless indirect tail calls', '4100 130000', Infinity],
  ['a loop that catches its exception', '0340 1f40 01 000000 0800 0b 0b', Infinity],
  ['call_indirect with padded numbers, as in LLVM', '4101 11 8080808000 8080808000', 2],
  ['call_ref', 'd201 1400', 2],
  ['a typed select and a saturating conversion', '4103 4303030303 fc00 4103 1c017f c0 1a', 1],
  ['memory.init', '4100 4100 4120 fc080000', 3],
  ['memory.copy', '4100 4100 4120 fc0a0000', 3],
  ['memory.fill', '4100 4100 4120 fc0b00', 3],
  ['table.copy', '4100 4100 4120 fc0e0000', 3],
  ['table.fill', '4100 d070 4120 fc1100', 3],
  ['table.grow', 'd070 4120 fc0f00 1a', 3],
  ['memory.grow', '4103 4000 1a', 1025],
  ['throw, with the older try', '0640 0800 0700 0b', 1025],
]) {
  needs(test, 'Node 24')(`the fuel of ${name} is ${fuel}`, () => assert.is(fuelOf(body), fuel));
}

test.run();
