import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { timedTest, within } from '../../server/within.fixture.ts';
import { createReliable } from './reliable.ts';
import { ending, result } from './request.fixture.ts';
import { createDirect, type DirectNetwork } from './testing/direct.ts';
import { type ExchangeResult, refused, type Transport, type TransportError } from './transport.ts';

/** Returns a reliable transport and a peer whose handler gets the number of the attempt, from 1. */
async function pair(handler: (attempt: number) => ExchangeResult | Promise<ExchangeResult>) {
  const network: DirectNetwork = new Map();
  let attempts = 0;
  const peer = await createDirect(network, 'b:1').listen(() => handler(++attempts));
  const transport: Transport = createReliable(createDirect(network, 'a:1'), {
    attempts: 3,
    pause: 1,
  });
  return { transport, peer, attempts: () => attempts };
}

timedTest('retries a retryable failure and counts it', async () => {
  const { transport, peer, attempts } = await pair((attempt) =>
    attempt < 3 ? refused('overloaded', 'wait') : { value: 5 },
  );
  assert.is(await ending(transport, peer), 5);
  assert.is(attempts(), 3);
  assert.is(transport.traffic.retries, 2);
});

timedTest('does not retry other failures', async () => {
  const { transport, peer, attempts } = await pair(() => refused('stale', 'too late'));
  assert.is(await ending(transport, peer), 'refused stale!');
  assert.is(attempts(), 1);
});

timedTest(
  'the error after the last attempt has the number of attempts and is not retryable',
  async () => {
    const { transport, peer, attempts } = await pair(() => refused('overloaded', 'wait'));
    const error = (await result(transport, peer)) as TransportError;
    assert.is(error.refusal, 'overloaded');
    assert.is(error.retryable, false);
    assert.match(error.message, /wait \(tried 3 times\)/);
    assert.is(attempts(), 3);
  },
);

timedTest('the deadline applies to each attempt', async () => {
  const { transport, peer, attempts } = await pair((attempt) =>
    attempt === 1 ? new Promise(() => {}) : { value: 5 },
  );
  assert.is(await within('second attempt', ending(transport, peer, {}, 20)), 5);
  assert.is(attempts(), 2);
});

timedTest('closing cancels a waiting retry', async () => {
  const network: DirectNetwork = new Map();
  const transport = createReliable(createDirect(network, 'a:1'), { pause: 60_000 });
  const end = ending(transport, 'nobody:1');
  await new Promise((resolve) => setTimeout(resolve, 5));
  await transport.close();
  assert.is(await within('end', end), 'closed!');
});

test.run();
