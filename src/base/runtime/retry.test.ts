import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { timedTest } from '../../server/within.fixture.ts';
import { type RetryOptions, retry } from './retry.ts';

const HOUR = 3_600_000;
const OPTIONS: RetryOptions = {
  delayOf: () => 0,
  patience: HOUR / 2,
  initialBackoffMs: 1,
  maxBackoffMs: 2,
  onRetry() {},
};

/** Creates a function that fails the given number of times, then returns the number of calls. */
function failing(times: number): () => Promise<number> {
  let calls = 0;
  return async () => {
    if (++calls <= times) throw new Error(`failure ${calls}`);
    return calls;
  };
}

const messageOf = (promise: Promise<unknown>) =>
  promise.then(
    (value) => `gave ${value}`,
    (error) => error.message ?? error,
  );

test('retries temporary errors until the call succeeds, and reports each error', async () => {
  const reported: string[] = [];
  const onRetry = (error: unknown) => reported.push((error as Error).message);
  assert.is(await retry(failing(3), { ...OPTIONS, onRetry }), 4);
  assert.equal(reported, ['failure 1', 'failure 2', 'failure 3']);
  assert.is(await retry(failing(0), { ...OPTIONS, onRetry }), 1);
  assert.is(reported.length, 3);
});

test('throws a permanent error immediately, even after temporary errors', async () => {
  const delayOf = (error: unknown) => ((error as Error).message === 'failure 2' ? null : 0);
  assert.is(await messageOf(retry(failing(3), { ...OPTIONS, delayOf })), 'failure 2');
});

test('throws the last error when the time limit is reached', async () => {
  assert.is(await messageOf(retry(failing(1), { ...OPTIONS, patience: 0 })), 'failure 1');
  const message = await messageOf(retry(failing(1e9), { ...OPTIONS, patience: 20 }));
  assert.match(message, /^failure \d+$/);
});

test('waits for the requested delay, but not longer than the longest pause', async () => {
  // A longer wait would exceed the time limit of the test.
  assert.is(await retry(failing(2), { ...OPTIONS, delayOf: () => HOUR }), 3);
  const asked = { ...OPTIONS, delayOf: () => HOUR, maxBackoffMs: HOUR };
  assert.is(await messageOf(retry(failing(1), asked)), 'failure 1');
});

timedTest('a signal stops the wait, and its reason is thrown', async () => {
  const controller = new AbortController();
  const options = {
    ...OPTIONS,
    initialBackoffMs: HOUR,
    maxBackoffMs: HOUR,
    patience: 9 * HOUR,
    signal: controller.signal,
  };
  const waiting = messageOf(
    retry(failing(9), { ...options, onRetry: () => controller.abort('enough') }),
  );
  assert.is(await waiting, 'enough');
  assert.is(await messageOf(retry(failing(9), options)), 'enough', 'aborted before');
  assert.is(await messageOf(retry(failing(0), options)), 'gave 1', 'what works is no waiting');
});

test.run();
