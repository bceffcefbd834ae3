import { BinaryWriter } from '@bufbuild/protobuf/wire';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createFrameDecoder, LONGEST_FRAME } from './framing.ts';
import { TransportError } from './transport-error.ts';

/** Returns the frames of a stream that arrives in these chunks. */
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
  const longest = new Uint8Array(LONGEST_FRAME).fill(7);
  assert.is(framesOf([delimited([longest])])[0].length, LONGEST_FRAME);
  const announced = new BinaryWriter().uint32(LONGEST_FRAME + 1).finish();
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
  assert.throws(() => decoder.push(bytes), 'refused');
  assert.is(read, 1);
});

test.run();
