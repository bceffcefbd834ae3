import { deepStrictEqual } from 'node:assert';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { copyMessage } from '../../simulator/model/time/copy-message.ts';
import { parsePlainData, stringifyPlainData } from './plain-data.ts';

const texts = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.string({
    unit: fc.constantFrom('\0', '"', '\\', '[', '}', ':', '\ud800', 'number:1', 'u0000'),
  }),
  fc.constantFrom('__proto__', 'toJSON', 'length', '['.repeat(100), `\\"${'{'.repeat(100)}`),
);
const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(texts, fc.double(), fc.bigInt(), fc.constantFrom(true, false, null, undefined, -0)),
    fc.oneof(fc.uint8Array(), fc.int32Array(), fc.float64Array(), fc.bigInt64Array()),
    fc.array(tie('data'), { maxLength: 4 }),
    fc.array(fc.tuple(texts, tie('data')), { maxLength: 4 }).map(Object.fromEntries),
  ),
}));

const again = (value: unknown) => parsePlainData(stringifyPlainData(value));
const nested = (depth: number): unknown => (depth === 0 ? Number.NaN : [nested(depth - 1)]);

test('a receiver gets what it would get in the event engine', () => {
  const property = fc.property(data, (message) => {
    const sent = Buffer.from(stringifyPlainData(copyMessage(message)));
    deepStrictEqual(parsePlainData(sent.toString()), message);
  });
  fc.assert(property, { seed: 1, numRuns: 1000 });
  deepStrictEqual(again(copyMessage(nested(32))), nested(32));
});

test('keeps each kind of typed array, also a part of a buffer', () => {
  const types = Object.getOwnPropertyNames(globalThis).filter((name) => /\d\w*Array$/.test(name));
  assert.ok(types.length >= 11);
  for (const name of types) {
    const array = new globalThis[name](Uint8Array.from(Array(32).keys()).buffer, 8, 2);
    deepStrictEqual(again({ array }), { array });
  }
  deepStrictEqual(again(Buffer.of(1, 2)), Uint8Array.of(1, 2));
});

test('data that JSON has is written as JSON', () => {
  assert.is(stringifyPlainData({ a: [1.5, 'b', null, true] }), '{"a":[1.5,"b",null,true]}');
});

test('refuses what is no plain data', () => {
  assert.throws(() => stringifyPlainData({ a: Symbol('a') }), /contains a symbol/);
  for (const text of ['Function:', 'constructor:', 'Float64Array:AA==', 'bigint:x', '']) {
    assert.throws(() => parsePlainData(JSON.stringify(`\0${text}`)));
  }
  for (const text of [JSON.stringify(nested(65)), '{"a":'.repeat(1e6), '['.repeat(2 ** 24)]) {
    assert.throws(() => parsePlainData(text), /not be nested more than 64 levels/);
  }
});

test('a field named __proto__ changes no prototype', () => {
  const read = parsePlainData('{"__proto__":{"a":"\\u0000number:NaN"}}');
  assert.is(Object.getPrototypeOf(read), Object.prototype);
  assert.equal(Object.keys(read as object), ['__proto__']);
});

test.run();
