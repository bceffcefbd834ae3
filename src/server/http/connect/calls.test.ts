import { Code } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Health } from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { createRpcHandlers } from './calls.ts';

/** The frame of a health check of the service "a". */
const FRAME = [0, 0, 0, 0, 3, 10, 1, 97];

/** Returns the gRPC status of a health check whose body arrives in these chunks. */
async function statusOf(chunks: number[][]): Promise<number> {
  const routes = (router) => router.rpc(Health.method.check, () => ({}));
  const [[path, call]] = createRpcHandlers(routes, {});
  const { body, trailer } = await call({
    httpVersion: '2.0',
    method: 'POST',
    url: `http://127.0.0.1${path}`,
    header: new Headers({ 'content-type': 'application/grpc' }),
    body: createAsyncIterable(chunks.map((chunk) => Uint8Array.from(chunk))),
    signal: new AbortController().signal,
  });
  await Array.fromAsync(body);
  return Number(trailer.get('grpc-status'));
}

test('a frame may be split anywhere', async () => {
  for (let cut = 1; cut < FRAME.length; cut++)
    assert.is(await statusOf([FRAME.slice(0, cut), FRAME.slice(cut)]), 0);
});

test("a request that ends inside a frame is the caller's error", async () => {
  for (const cut of [1, 4, 6, 7]) {
    const part = FRAME.slice(0, cut);
    assert.is(await statusOf([part]), Code.InvalidArgument, `${cut} bytes`);
    assert.is(await statusOf([[...FRAME, ...part]]), Code.InvalidArgument, `${cut} more bytes`);
  }
});

test.run();
