import { BinaryWriter } from '@bufbuild/protobuf/wire';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  createFrameDecoder,
  MAX_FRAME_BYTES,
  readFrame,
  toExchangeRequest,
  toRefusalError,
  writeHello,
  writeRefusal,
  writeRequest,
} from './frames.ts';
import { request } from './request.fixture.ts';
import { refused, TransportError } from './transport.ts';

/** Returns the written bytes as one frame without its length. */
function written(write: (frames: BinaryWriter) => void): Uint8Array {
  const writer = new BinaryWriter();
  write(writer);
  const frames: Uint8Array[] = [];
  createFrameDecoder((frame) => void frames.push(frame)).push(writer.finish());
  assert.is(frames.length, 1);
  return frames[0];
}

test('a request has these bytes', () => {
  const sent = request({ epoch: 2 ** 40, repetition: 2, round: 300, initiator: 7, partner: 1 });
  const bytes = written((frames) => writeRequest(frames, 5, { ...sent, value: 1.5 }));
  assert.is(
    Buffer.from(bytes).toString('hex'),
    '08051a1b09' + '0000000000010000' + '1002' + '18ac02' + '2807' + '3001' + '39000000000000f83f',
  );
});

test('requests are the same after writing and reading', () => {
  const uint32 = fc.nat(2 ** 32 - 1);
  const requests = fc.record(
    {
      epoch: fc.maxSafeNat(),
      repetition: uint32,
      round: uint32,
      turn: uint32,
      initiator: uint32,
      partner: uint32,
      lane: uint32,
      value: fc.double(),
      pickOnly: fc.boolean(),
    },
    { noNullPrototype: true },
  );
  fc.assert(
    fc.property(uint32, requests, (id, sent) => {
      const { id: readId, body } = readFrame(written((frames) => writeRequest(frames, id, sent)));
      if (body.case !== 'request') throw new Error('not a request');
      assert.is(readId, id);
      assert.equal(toExchangeRequest(body.value), sent);
    }),
    { seed: 1 },
  );
});

test('random bytes are either a valid frame or refused as garbage', () => {
  const valid = written((frames) => writeRequest(frames, 5, request({ value: 1.5 })));
  const damaged = fc
    .array(fc.tuple(fc.nat(valid.length - 1), fc.nat(255)), { minLength: 1, maxLength: 4 })
    .map((changes) => {
      const bytes = valid.slice();
      for (const [position, byte] of changes) bytes[position] = byte;
      return bytes;
    });
  fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 60 }), damaged), (bytes) => {
      try {
        const { body } = readFrame(bytes);
        if (body.case === 'request') toExchangeRequest(body.value);
      } catch (error) {
        assert.instance(error, TransportError);
        assert.is((error as TransportError).reason, 'garbage');
      }
    }),
    { seed: 2, numRuns: 5000 },
  );
});

test('refuses an epoch greater than 2^53-1', () => {
  const bytes = written((frames) => writeRequest(frames, 1, request({ epoch: 2 ** 53 })));
  const { body } = readFrame(bytes);
  assert.throws(
    () => body.case === 'request' && toExchangeRequest(body.value),
    /greater than 2\^53-1/,
  );
});

test('the longest hello and refusal are within the limit', () => {
  const token = '\u{ffff}'.repeat(1365);
  assert.ok(written((frames) => writeHello(frames, token)).length < MAX_FRAME_BYTES / 2);
  const error = refused('stale', '\u{1f600}'.repeat(100_000));
  const bytes = written((frames) => writeRefusal(frames, 1, error));
  assert.ok(bytes.length < MAX_FRAME_BYTES / 2);
  const { body } = readFrame(bytes);
  if (body.case !== 'refusal') throw new Error('not a refusal');
  const { refusal, message } = toRefusalError(body.value.reason, body.value.text);
  assert.is(refusal, 'stale');
  assert.is(message, '\u{1f600}'.repeat(512));
});

test('reads a refusal whose text was cut within a character', () => {
  const error = refused('stale', `x${'\u{1f600}'.repeat(1000)}`);
  const bytes = written((frames) => writeRefusal(frames, 1, error));
  assert.is(readFrame(bytes).body.case, 'refusal');
});

test('reads an unknown reason as unspecified', () => {
  const { refusal, retryable } = toRefusalError(99 as Parameters<typeof toRefusalError>[0], 'new');
  assert.is(refusal, 'unspecified');
  assert.is(retryable, false);
});

test.run();

function framesOf(chunks: Iterable<Uint8Array>, longest?: number): number[][] {
  const frames: number[][] = [];
  const decoder = createFrameDecoder((frame) => void frames.push([...frame]), longest);
  for (const chunk of chunks) decoder.push(chunk);
  return frames;
}

/** Splits bytes after each of these positions. */
function* cut(bytes: Uint8Array, positions: number[]): Generator<Uint8Array> {
  let begin = 0;
  for (const end of [...positions, bytes.length].sort((a, b) => a - b)) {
    if (end < begin || end > bytes.length) continue;
    yield bytes.slice(begin, end);
    begin = end;
  }
}

function delimited(frames: Iterable<Uint8Array>): Uint8Array {
  const writer = new BinaryWriter();
  for (const frame of frames) writer.bytes(frame);
  return writer.finish();
}

test('returns the same frames for any split into chunks', () => {
  const frame = fc.oneof(
    fc.uint8Array({ maxLength: 40 }),
    fc.uint8Array({ minLength: 120, maxLength: 300 }),
  );
  fc.assert(
    fc.property(
      fc.array(frame, { maxLength: 12 }),
      fc.array(fc.nat(1500), { maxLength: 30 }),
      (frames, positions) => {
        const expected = frames.map((frame) => [...frame]);
        const bytes = delimited(frames);
        assert.equal(framesOf(cut(bytes, positions)), expected);
        assert.equal(framesOf([...bytes].map((byte) => Uint8Array.of(byte))), expected);
      },
    ),
    { seed: 1, numRuns: 400 },
  );
});

test('splits random bytes into frames within the limit or refuses them', () => {
  fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 200 }), { maxLength: 10 }), (chunks) => {
      try {
        for (const frame of framesOf(chunks, 100)) assert.ok(frame.length <= 100);
      } catch (error) {
        assert.instance(error, TransportError);
        assert.is((error as TransportError).reason, 'garbage');
        assert.is((error as TransportError).retryable, false);
      }
    }),
    { seed: 2, numRuns: 2000 },
  );
});

test('accepts a frame up to the limit and refuses one more byte without waiting for it', () => {
  const longest = new Uint8Array(MAX_FRAME_BYTES).fill(7);
  assert.is(framesOf([delimited([longest])])[0].length, MAX_FRAME_BYTES);
  const announced = new BinaryWriter().uint32(MAX_FRAME_BYTES + 1).finish();
  assert.throws(() => framesOf([announced]), /longer than 16384 bytes/);
});

test('refuses a length of 4 GiB immediately', () => {
  const announced = new BinaryWriter().uint32(2 ** 32 - 1).finish();
  assert.throws(() => framesOf([announced]), /longer than 16384 bytes/);
  const bytewise = [...announced].map((byte) => Uint8Array.of(byte));
  assert.throws(() => framesOf(bytewise.slice(0, 3)), /longer than 16384 bytes/);
});

test('refuses a length that does not end', () => {
  assert.throws(() => framesOf([new Uint8Array(5).fill(0x80)]), /no valid length/);
  assert.equal(framesOf([new Uint8Array(4).fill(0x80)]), []);
});

test('waits for the rest of a frame', () => {
  const bytes = delimited([Uint8Array.of(1, 2, 3)]);
  assert.equal(framesOf([bytes.subarray(0, 3)]), []);
  assert.equal(framesOf([bytes.subarray(0, 3), bytes.subarray(3)]), [[1, 2, 3]]);
});

test('reads no frames after one that its reader refuses', () => {
  let read = 0;
  const decoder = createFrameDecoder(() => {
    read++;
    throw new Error('refused');
  });
  const bytes = delimited([Uint8Array.of(1), Uint8Array.of(2)]);
  assert.throws(() => decoder.push(bytes), /refused/);
  assert.is(read, 1);
});

test.run();
