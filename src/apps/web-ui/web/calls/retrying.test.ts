import { Code, ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isUnreachable, retrying, retryNow, StreamEnded } from './retrying.ts';

const away = () => new ConnectError('down', Code.Unavailable);
const { signal } = new AbortController();

test('retries until the server responds', async () => {
  let calls = 0;
  const attempts: number[] = [];
  const value = await retrying(
    async () => {
      if (++calls < 4) throw away();
      return calls;
    },
    { signal, initialBackoffMs: 1, onUnreachable: (_, next) => attempts.push(next) },
  );
  assert.is(value, 4);
  assert.is(attempts.length, 3);
});

test('throws errors of the server at once', async () => {
  let calls = 0;
  const call = async () => {
    calls++;
    throw new ConnectError('no such simulation', Code.NotFound);
  };
  const error = await retrying(call, { signal, initialBackoffMs: 1 }).catch((error) => error);
  assert.is(error.code, Code.NotFound);
  assert.is(calls, 1);
});

test('stops when the signal aborts, even during a pause', async () => {
  const ending = new AbortController();
  const call = async () => {
    throw away();
  };
  const ended = retrying(call, { signal: ending.signal, initialBackoffMs: 1e6 }).catch(
    (error) => error,
  );
  setTimeout(() => ending.abort(new Error('enough')), 5);
  assert.is((await ended).message, 'enough');
});

test('wake ends a pause', async () => {
  let calls = 0;
  const call = async () => {
    if (++calls === 1) throw away();
    return 'back';
  };
  const answer = retrying(call, { signal, initialBackoffMs: 1e6 });
  setTimeout(retryNow, 5);
  assert.is(await answer, 'back');
});

test('pauses grow, and are reset when the server responds', async () => {
  const pauses: number[] = [];
  let calls = 0;
  await retrying(
    async (_, answered) => {
      calls++;
      if (calls === 4) answered();
      if (calls === 6) return;
      throw new StreamEnded('cut');
    },
    {
      signal,
      // So long that the time between two readings of the clock does not matter.
      initialBackoffMs: 1e7,
      onUnreachable: (_, next) => {
        pauses.push(next - Date.now());
        setTimeout(retryNow, 0);
      },
    },
  );
  const scale = pauses.map((pause) => Math.round(Math.log2(pause / 0.875e7)));
  assert.equal(scale, [0, 1, 2, 0, 1]);
});

test('distinguishes unreachable servers from refused requests', () => {
  const broken = ConnectError.from(new TypeError('Failed to fetch'));
  for (const error of [away(), broken, ConnectError.from('missing trailer'), new StreamEnded()])
    assert.ok(isUnreachable(error), String(error));
  for (const error of [
    new ConnectError('no', Code.InvalidArgument),
    new ConnectError('a bug', Code.Internal),
    new TypeError('a bug of the web UI'),
  ])
    assert.not(isUnreachable(error), String(error));
});

test.run();
