import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MAX_SEALED_BYTES } from '../transport.ts';
import { formatPeerMessage, readSealed } from './messages.ts';

/** Returns the first result that is not `incomplete`, and the number of bytes that it took. */
function readInPieces(text, size) {
  const bytes = Buffer.from(text);
  const read = readSealed();
  for (let at = 0; at < bytes.length; at += size) {
    const result = read(bytes.subarray(at, at + size));
    if (result !== 'incomplete') return [result, Math.min(at + size, bytes.length)];
  }
  return ['incomplete'];
}

test('reads the largest sealed message in pieces of any size', () => {
  const message = { name: 'a'.repeat(253), sealed: 'A+/='.repeat(MAX_SEALED_BYTES / 4 - 100) };
  for (const framing of ['keep-alive', 'close']) {
    const text = formatPeerMessage(message, framing);
    for (const size of [1, 1000, text.length])
      assert.equal(readInPieces(text, size), [{ message, framing }, text.length]);
  }
});

test('refuses anything else without waiting for more', () => {
  for (const [text, bytes] of [
    ['a:5', 3],
    ['a:\t5\n', 4],
    ['\n', 1],
    ['a:\t~\n', 5],
    ['a:\t~A A\n', 8],
    ['GET / HTTP/1.1\r\n', 16],
  ])
    assert.equal(readInPieces(text, 1), [{ message: null, framing: 'none' }, bytes]);
  assert.is(readInPieces('a:\t~AAAA\na:\t~AAAA\n', 100)[0].message, null);
  for (const start of ['a:\t~', 'a']) {
    const [{ message }, bytes] = readInPieces(start.padEnd(2 * MAX_SEALED_BYTES, 'A'), 1024);
    assert.equal([message, bytes], [null, MAX_SEALED_BYTES + 1024]);
  }
});

test.run();
