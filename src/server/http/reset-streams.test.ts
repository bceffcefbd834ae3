import { createServer } from 'node:http2';
import { connect, createServer as createTcpServer } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../listening.ts';
import { patchDenoHttp2 } from './deno-http2.ts';
import { FLAG, FRAME, frame, GREETING, packed } from './http2-frames.fixture.ts';
import { answerUnlessReset, limitResetGarbage } from './reset-streams.ts';

/** NO_ERROR, INTERNAL_ERROR and CANCEL, each of which ends a stream in another way. */
const RESET_CODES = [0, 2, 8];

function call(stream: number, path: string): Buffer {
  const headers = { ':method': 'GET', ':scheme': 'http', ':path': path, ':authority': 'localhost' };
  return frame(FRAME.headers, FLAG.endHeaders, stream, packed(headers));
}

for (const isBuffered of [true, false]) {
  test(`counts and skips reset calls that arrive ${isBuffered ? 'before' : 'after'} the session starts`, async () => {
    patchDenoHttp2();
    const server = createServer();
    const answered = Promise.withResolvers();
    let resets = 0;
    answerUnlessReset(
      server,
      ({ url }) => answered.resolve(url),
      () => resets++,
    );
    const listener = createTcpServer((socket) => {
      if (isBuffered) socket.once('readable', () => server.emit('connection', socket));
      else server.emit('connection', socket);
    });
    const port = await listenOn(listener, { host: '127.0.0.1', port: 0 }, '--port');
    const socket = connect(port, '127.0.0.1').resume();
    const canceled = RESET_CODES.flatMap((code, index) => [
      call(2 * index + 1, '/reset'),
      frame(FRAME.reset, 0, 2 * index + 1, Buffer.of(0, 0, 0, code)),
    ]);
    socket.write(Buffer.concat([GREETING, ...canceled, call(99, '/kept')]));
    try {
      assert.is(await answered.promise, '/kept');
      assert.is(resets, RESET_CODES.length);
    } finally {
      socket.destroy();
      listener.close();
    }
  });
}

test('collects after 4,096 resets, and less often in a large heap', async () => {
  let collections = 0;
  let heapBytes = 0;
  const onReset = limitResetGarbage(
    () => collections++,
    () => heapBytes,
  );
  const reset = async (count: number) => {
    for (let index = 0; index < count; index++) onReset();
    await nextTurn();
    return collections;
  };
  assert.is(await reset(4095), 0);
  assert.is(await reset(1), 1);
  heapBytes = 3 * 2 ** 30;
  assert.is(await reset(10_000), 2, 'once in a turn');
  assert.is(await reset(2 ** 18 - 1), 2);
  assert.is(await reset(1), 3);
});

test.run();
