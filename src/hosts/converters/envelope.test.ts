import { deepStrictEqual } from 'node:assert';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MAX_LIVE_MESSAGE_BYTES } from '../../simulator/model/time/settings.ts';
import { TransportError } from '../transport/transport.ts';
import { decodeEnvelope, encodeEnvelope } from './envelope.ts';

const word = fc.integer({ min: 0, max: 2 ** 32 - 1 });
const envelopes = fc
  .tuple(
    word,
    word,
    fc.integer({ min: 0, max: 2 ** 48 - 1 }),
    fc.oneof(
      fc.double(),
      fc.tuple(fc.string({ unit: 'binary' }), fc.nat(900)).map(([text, n]) => text.repeat(n)),
    ),
  )
  .map(([from, to, left, message]) => ({ from, to, left, message }));
const isGarbage = (error: unknown) => error instanceof TransportError && error.reason === 'garbage';
const HEAD = { from: 1, to: 2, left: 3 };

test('an envelope is read as it was written, with any padding, and only by its run', () => {
  const property = fc.property(word, envelopes, fc.nat(50), (id, envelope, zeros) => {
    const bytes = encodeEnvelope(id, envelope);
    const padded = new Uint8Array(3 + bytes.length + zeros).subarray(3);
    padded.set(bytes);
    deepStrictEqual(decodeEnvelope(id, padded), envelope);
    assert.is(decodeEnvelope((id ^ 1) >>> 0, padded), null);
    assert.is(decodeEnvelope(undefined, padded), null);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test('has the layout of peer.proto', () => {
  const bytes = Buffer.from(encodeEnvelope(258, { ...HEAD, message: 7 }));
  assert.is(
    bytes.toString('hex'),
    '02010000 01000000 02000000 030000000000 01000000 37'.replaceAll(' ', ''),
  );
});

test('a cut envelope is garbage, and a changed one is read or is garbage', () => {
  const property = fc.property(envelopes, fc.nat(), fc.nat(255), (envelope, place, byte) => {
    const bytes = encodeEnvelope(1, envelope).slice();
    assert.throws(() => decodeEnvelope(1, bytes.subarray(0, place % bytes.length)), isGarbage);
    bytes[place % bytes.length] = byte;
    try {
      decodeEnvelope(1, bytes);
    } catch (error) {
      assert.ok(isGarbage(error));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test('the largest message fits, and one more byte is refused with the limit', () => {
  const message = 'a'.repeat(MAX_LIVE_MESSAGE_BYTES - 24);
  const bytes = encodeEnvelope(1, { ...HEAD, message });
  assert.is(bytes.length, MAX_LIVE_MESSAGE_BYTES);
  assert.ok(decodeEnvelope(1, bytes)!.message === message);
  const larger = { ...HEAD, message: `é${message.slice(1)}` };
  assert.throws(() => encodeEnvelope(1, larger), /takes 16777217 bytes .* at most 16777216/);
});

test.run();
