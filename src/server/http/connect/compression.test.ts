import { Code, type ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';
import { createCompressions } from './compression.ts';

const MAX_BYTES = 2 ** 21;
const createMessage = (size: number) => Buffer.alloc(size, 'gossip');
const statusOf = (result: Promise<unknown>) =>
  result.then(
    () => 'ok',
    (error: ConnectError) => Code[error.code],
  );

for (const { name, compress, decompress } of createCompressions()) {
  test(`${name}: decompresses messages up to the limit, and no larger ones`, async () => {
    for (const size of [10, MAX_SMALL_MESSAGE_BYTES, MAX_SMALL_MESSAGE_BYTES + 1, MAX_BYTES]) {
      const message = createMessage(size);
      const bytes = await compress(message);
      assert.is(await statusOf(decompress(bytes, size - 1)), 'ResourceExhausted');
      assert.ok(message.equals(await decompress(bytes, size)));
      assert.ok(message.equals(await decompress(bytes, MAX_BYTES)));
    }
  });
}

const [gzip] = createCompressions();

test('a truncated large message is an invalid argument', async () => {
  const bytes = await gzip.compress(createMessage(MAX_BYTES));
  assert.is(await statusOf(gzip.decompress(bytes.subarray(0, -20), MAX_BYTES)), 'InvalidArgument');
});

test('refuses large messages while the queue is full, and accepts them afterward', async () => {
  // Gzip ignores trailing zeros. With them, one message fills the queue.
  const bytes = Buffer.concat([await gzip.compress(createMessage(MAX_BYTES))], MAX_BYTES);
  const send = () => statusOf(gzip.decompress(bytes, MAX_BYTES));
  const statuses = await Promise.all(Array.from({ length: 32 }, send));
  assert.equal(new Set(statuses), new Set(['ok', 'ResourceExhausted']));
  assert.is(await send(), 'ok');
});

slow(test)(
  'beyond 16 MiB, a message may grow more than a hundredfold, but not two in a row',
  async () => {
    const maxBytes = 2 ** 28;
    const bytes = await gzip.compress(createMessage(2 ** 24 + 1));
    assert.is(await statusOf(gzip.decompress(bytes, maxBytes)), 'ok');
    const error = await gzip.decompress(bytes, maxBytes).catch((error) => error);
    assert.is(error.code, Code.ResourceExhausted);
    assert.match(error.message, 'send it uncompressed');
    assert.is(await statusOf(gzip.decompress(Buffer.concat([bytes], 2 ** 18), maxBytes)), 'ok');
  },
);

test.run();
